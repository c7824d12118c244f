import { receiveMessageOnPort, type MessagePort } from 'node:worker_threads';
import type { NodeOutput } from '../scheduler/batch.ts';
import type { Writer } from '#util/codec.ts';
import type { Inspection, NodeId } from '#protocols/kit/protocol.ts';
import type { Names } from '#util/names.ts';
import { RouterMailbox } from './mailbox.ts';
import type { FromNode, ToNode } from './messages.ts';
import { SystemFailure, type FailureText } from '#util/system-failure.ts';

export class NodeLink {
  readonly node: NodeId;
  readonly incarnation: number;
  /** Why the thread ended; `null` while it runs. */
  ended: SystemFailure | null = null;
  onEnded: (failure: SystemFailure) => void = () => {};
  private readonly port: MessagePort;
  private readonly becameReady: Promise<void>;
  private ready!: () => void;
  private notReady!: (error: SystemFailure) => void;
  private readonly mailbox: RouterMailbox;
  /** The batch's output; `undefined` while pending, `null` if the thread ended first. */
  private output: NodeOutput | null | undefined = null;
  private onOutput: ((output: NodeOutput | null) => void) | null = null;
  private readonly inspections = new Map<number, { sendBatch: (i: Inspection) => void; refuse: (e: Error) => void }>();
  private asked = 0;

  constructor(node: NodeId, incarnation: number, port: MessagePort, bell: SharedArrayBuffer) {
    this.node = node;
    this.incarnation = incarnation;
    this.port = port;
    this.becameReady = new Promise((resolve, reject) => {
      this.ready = resolve;
      this.notReady = reject;
    });
    this.becameReady.catch(() => {});
    this.mailbox = new RouterMailbox(bell);
    port.on('message', (message: FromNode) => this.onMessage(message));
    this.post({ type: 'mailbox', mailbox: this.mailbox.data });
  }

  /** Resolves when the node has read its disk. @throws SystemFailure */
  whenReady(): Promise<void> {
    return this.becameReady;
  }

  sendBatch({ bytes, length }: Pick<Writer, 'bytes' | 'length'>): void {
    if (this.ended !== null) return;
    this.output = undefined;
    if (this.mailbox.open) {
      this.mailbox.awaitOutput();
      if (this.mailbox.give(bytes.subarray(0, length))) return;
    }
    this.post(bytes.buffer, [bytes.buffer]);
  }

  /** Returns the batch's output; `undefined` while pending, `null` if the thread ended first. */
  poll(): NodeOutput | null | undefined {
    if (this.output === undefined) {
      const taken = this.mailbox.take(this.node);
      if (taken === 'posted') this.receivePosted();
      else if (taken !== null) this.output = taken;
    }
    return this.output;
  }

  /** Whether the output can arrive through the mailbox, so that polling is worthwhile. */
  get polled(): boolean {
    return this.mailbox.open;
  }

  /** Resolves with the batch's output, or `null` if the thread ends first. */
  whenDone(): Promise<NodeOutput | null> {
    const output = this.mailbox.leave() ? this.output : this.poll();
    if (output !== undefined) return Promise.resolve(output);
    return new Promise((done) => {
      this.onOutput = done;
    });
  }

  inspect(names: Names | undefined): Promise<Inspection> {
    if (this.ended !== null) return Promise.reject(this.ended);
    const id = ++this.asked;
    return new Promise((give, refuse) => {
      this.inspections.set(id, { sendBatch: give, refuse });
      this.post({ type: 'inspect', id, names });
    });
  }

  end(why: FailureText): void {
    if (this.ended !== null) return;
    const error = (this.ended = new SystemFailure(why));
    this.port.close();
    this.notReady(error);
    for (const { refuse } of this.inspections.values()) refuse(error);
    this.inspections.clear();
    this.onEnded(error);
    this.done(null);
  }

  private receivePosted(): void {
    while (this.output === undefined) {
      const received = receiveMessageOnPort(this.port);
      if (received === undefined) return;
      this.onMessage(received.message as FromNode);
    }
  }

  private onMessage(message: FromNode): void {
    switch (message.type) {
      case 'output':
        return this.done(message);
      case 'ready':
        return this.ready();
      case 'inspection':
        this.inspections.get(message.id)?.sendBatch(message.inspection);
        this.inspections.delete(message.id);
        return;
      case 'failed':
        return this.end(message.failure);
    }
  }

  private done(output: NodeOutput | null): void {
    if (this.output === undefined) this.output = output;
    const waiting = this.onOutput;
    this.onOutput = null;
    waiting?.(output);
  }

  private post(message: ToNode, transfer: ArrayBuffer[] = []): void {
    this.mailbox.sendAway();
    this.port.postMessage(message, transfer);
  }
}

export function keyOf(about: { readonly node: NodeId; readonly incarnation: number }): string {
  return `${about.node}/${about.incarnation}`;
}
