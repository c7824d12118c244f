/** A worker of the live page. Its first message gives it a role. */
import { serveJobs } from '#session/jobs/serve-jobs.ts';
import { serveReplayer } from '#cluster/replayer/replayer-server.ts';
import { InlineNodes } from '#cluster/threads/inline-nodes.ts';
import type { RouterWorkerData } from '#cluster/threads/messages.ts';
import type { Port } from '#cluster/threads/port.ts';
import { serveRouter } from '#cluster/threads/router-server.ts';
import { protocolOf } from '#protocols/kits.ts';
import { replayerHooks } from '../workers/replayer-hooks.ts';
import type { FeatureAssignment } from './features.ts';

export type Assignment =
  | { readonly role: 'router'; readonly data: RouterWorkerData }
  | FeatureAssignment
  | { readonly role: 'replayer' | 'job' };

export function serveWorker(): void {
  // The DOM's types describe the global object as a window.
  const port = self as unknown as Port;
  let hasRole = false;
  addEventListener('message', (event: MessageEvent<Assignment | 'ping'>) => {
    if (event.data !== 'ping' && hasRole) return;
    event.stopImmediatePropagation();
    if (event.data === 'ping') return port.postMessage('pong');
    hasRole = true;
    void serve(port, event.data);
  });
  // Unlike Node, a browser tells the page only of errors that are thrown.
  addEventListener('unhandledrejection', ({ reason }) => {
    throw reason;
  });
}

async function serve(port: Port, given: Assignment): Promise<void> {
  switch (given.role) {
    case 'router':
      return serveRouter(port, given.data, protocolOf(given.data.header), InlineNodes);
    case 'replayer':
      return serveReplayer(port, replayerHooks);
    case 'job':
      return serveJobs(port, (await import('../workers/features.ts')).runBuiltInPiece);
    default:
      return (await import('./features.ts')).serveFeature(port, given);
  }
}
