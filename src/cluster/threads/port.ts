/** What Node's threads and a browser's workers have in common. */

/** A `MessagePort` of either kind. */
export interface Port {
  postMessage(message: unknown): void;
  postMessage(message: unknown, transfer: ArrayBuffer[]): void;
  addEventListener(type: 'message', listener: (event: Event) => void): void;
  start?(): void;
  close(): void;
  /** Only Node has this. */
  on?<Message>(event: 'message' | 'close', listener: (message: Message) => void): unknown;
}

/** A started thread, as Node's `Worker` presents it. */
export interface Thread {
  postMessage(message: unknown, transfer?: readonly unknown[]): void;
  on<Given>(event: 'message' | 'error' | 'exit', listener: (given: Given) => void): unknown;
  terminate(): Promise<unknown>;
}

export function listen<Message>(port: Port, listener: (message: Message) => void): void {
  // Node's own way creates no event objects.
  if (port.on !== undefined) return void port.on('message', listener);
  port.addEventListener('message', (event) => listener((event as MessageEvent).data));
  port.start?.();
}
