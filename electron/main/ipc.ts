/**
 * IPC between the window and the main process. Each request's sender and argument are validated first; a refused
 * request changes nothing and returns a readable message.
 */
import { windowRequests, type WindowChannel } from '#entry/window/contract.ts';
import { handleRequest, refused, type RequestHandlers } from '#entry/window/handle-request.ts';
import { isAppUrl } from './security/asset.ts';

type Listener = (event: RequestEvent, ...args: unknown[]) => unknown;

interface IpcRegistry {
  handle(channel: string, listener: Listener): void;
}

export interface RequestEvent {
  readonly senderFrame: { readonly url: string; readonly parent: unknown } | null;
  readonly sender: { readonly id: number };
}

/**
 * Registers and returns one listener per channel of the contract.
 * @param isWindow whether a web contents ID is the app's window
 * @param report logs errors other than refusals
 */
export function registerRequestHandlers(
  ipc: IpcRegistry,
  handlers: RequestHandlers,
  isWindow: (contents: number) => boolean,
  report: (error: unknown) => void,
): Readonly<Record<WindowChannel, Listener>> {
  const channels = Object.keys(windowRequests) as WindowChannel[];
  const listeners = channels.map((channel): [WindowChannel, Listener] => [
    channel,
    (event, ...args) => {
      if (!isWindow(event.sender.id) || !isOwnPage(event)) return refused('only the window of Synod may ask this');
      if (args.length > 1) return refused('one argument was expected');
      return handleRequest(handlers, channel, args[0], report);
    },
  ]);
  for (const [channel, listener] of listeners) ipc.handle(channel, listener);
  return Object.fromEntries(listeners) as Record<WindowChannel, Listener>;
}

function isOwnPage(event: RequestEvent): boolean {
  return event.senderFrame !== null && event.senderFrame.parent === null && isAppUrl(event.senderFrame.url);
}
