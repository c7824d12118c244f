/** An IPC bridge for one compared cluster: addresses a run's requests to that cluster, or to the comparison. */
import type { IpcResult } from '#session/contract/contract.ts';
import type { SynodBridge, WindowArgument } from '#entry/window/contract.ts';
import type { ComparedCommandResult } from '#features/experiments/compare/live.ts';
import type { Frame } from '#cluster/events/frames.ts';

interface ClusterBridgeHost {
  together(): boolean;
  acknowledge(cluster: number, frame: number): void;
  followed(followed: ComparedCommandResult): void;
  /** Subscribes to a cluster's frames. Returns the function that unsubscribes. */
  onFrame(cluster: number, listener: (frame: Frame) => void): () => void;
}

/** The topic of a refusal that opening the cluster alone would overcome. */
export const NEEDS_SINGLE_RUN = 'needs-single-run';

export function clusterBridge(main: SynodBridge, cluster: number, host: ClusterBridgeHost): SynodBridge {
  const answer = async (channel: string, argument: unknown): Promise<IpcResult<unknown>> => {
    switch (channel) {
      case 'session:command':
      case 'session:commands': {
        const [command, ...rest] = [argument].flat() as WindowArgument<'session:commands'>;
        const gesture = { command: command!, ...(rest.length > 0 && { rest }) };
        const done = await main.request('compare:command', { cluster, all: host.together(), ...gesture });
        if (done.ok) host.followed(done.value);
        return done;
      }
      case 'playback:set': {
        const done = await main.request('compare:playback', argument as WindowArgument<'playback:set'>);
        return done.ok ? { ok: true, value: done.value.find((last) => last.cluster === cluster)?.frame ?? 0 } : done;
      }
      case 'playback:step':
        return main.request('compare:step', { which: argument === undefined ? 'next' : 'due' });
      case 'frame:acknowledge':
        host.acknowledge(cluster, (argument as WindowArgument<'frame:acknowledge'>).frame);
        return { ok: true, value: null };
      case 'session:attach':
      case 'node:inspect':
      case 'stage:places':
      case 'future:ask':
      case 'future:decision':
      case 'future:adversary':
      case 'future:remedies':
      case 'future:remedies-played':
        return main.request(channel, { ...(argument as object), cluster } as WindowArgument<typeof channel>);
      case 'future:cancel':
      case 'copy':
        return main.request(channel, argument as WindowArgument<typeof channel>);
      default:
        return {
          ok: false,
          error: 'open this cluster alone to do that: use the arrow button above its stage',
          topic: NEEDS_SINGLE_RUN,
        };
    }
  };
  return {
    request: (channel, argument) => answer(channel, argument) as never,
    on: (channel, listener) =>
      channel === 'frame' ? host.onFrame(cluster, listener as (frame: Frame) => void) : () => {},
  };
}
