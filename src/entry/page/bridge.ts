/** `window.synod` of the live page. Like Electron's IPC, it passes copies, later, and in order. */
import { handleRequest, refused, type RequestHandlers } from '../window/handle-request.ts';
import type { MainChannel, SynodBridge } from '../window/contract.ts';
import { turn } from '#util/system/turn.ts';

const messages = new EventTarget();

export function sendToWindow(channel: MainChannel, message: unknown): void {
  // A frame is a worker's copy already.
  const detail = channel === 'frame' || channel === 'compared-frames' ? message : structuredClone(message);
  void turn().then(() => messages.dispatchEvent(new CustomEvent(channel, { detail })));
}

export function exposeBridge(handlers: RequestHandlers): void {
  const synod: SynodBridge = {
    async request(channel, argument) {
      try {
        // At once, because a browser shows its file dialog only in response to a click or a key.
        const reply = structuredClone(await handleRequest(handlers, channel, structuredClone(argument), reportError));
        await turn();
        return reply;
      } catch (error) {
        return refused(String(error));
      }
    },
    on(channel, listener) {
      const forward = (event: Event): void => listener((event as CustomEvent).detail);
      messages.addEventListener(channel, forward);
      return () => messages.removeEventListener(channel, forward);
    },
  };
  Object.assign(window, { synod });
}
