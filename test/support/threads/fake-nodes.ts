/**
 * A router server and fake nodes in the test's thread. The test controls the clock and can make nodes slow, silent or
 * dead.
 */
import { MessageChannel, type MessagePort } from 'node:worker_threads';
import { onTestFinished } from 'vitest';
import type { Playback } from '#cluster/events/frames.ts';
import type { AnyProtocol, NodeId } from '#protocols/kit/protocol.ts';
import type { RunHeader } from '#cluster/setup/run.ts';
import { NodeRunner } from '#cluster/runner/runner.ts';
import type { FromNode, FromRouter, RouterRequest, RunStatus, ToNode } from '#cluster/threads/messages.ts';
import { RouterServer } from '#cluster/threads/router-server.ts';
import { puppet } from '../puppet.ts';
import { ThreadNodes } from '#cluster/threads/thread-nodes.ts';

export interface FakeNode {
  readonly node: NodeId;
  readonly incarnation: number;
  /** A silent node ignores batches and inspections, and never reports ready. */
  behaviour: 'works' | 'silent';
  say(message: FromNode): void;
}

export class FakeCluster {
  readonly clock = { ms: 0 };
  readonly routerMessages: FromRouter[] = [];
  readonly nodes = new Map<NodeId, FakeNode>();
  readonly silent = new Set<NodeId>();
  private readonly protocol: AnyProtocol;
  private readonly server: RouterServer;
  private readonly ports: MessagePort[] = [];
  private readonly waiting = new Map<number, (answer: FromRouter) => void>();
  private asked = 0;

  constructor(
    header: RunHeader,
    options: { playback?: Partial<Playback>; observe?: boolean; headStart?: number; protocol?: AnyProtocol } = {},
  ) {
    const { observe = false, headStart = 0, protocol = puppet } = options;
    this.protocol = protocol;
    const playback: Playback = { playing: false, speed: 'max', ...options.playback };
    const data = { header, run: 1, playback, observe, headStart };
    this.server = new RouterServer(
      data,
      protocol,
      ThreadNodes,
      (message) => this.onRouterMessage(message),
      () => this.clock.ms,
    );
    onTestFinished(() => {
      // Pause the server so that it sleeps after the test.
      this.server.onMessage({ type: 'request', id: 0, request: { type: 'playback', change: { playing: false } } });
      for (const port of this.ports) port.close();
    });
    void this.server.serve();
  }

  ask<T>(request: RouterRequest): Promise<T> {
    const id = ++this.asked;
    return new Promise((resolve, reject) => {
      this.waiting.set(id, (answer) => {
        if (answer.type === 'answer') resolve(answer.value as T);
        else if (answer.type === 'refusal') reject(new Error(answer.error));
        else if (answer.type === 'failed') reject(new Error(answer.failure.reason));
      });
      // Deliver asynchronously, as another thread would.
      setImmediate(() => this.server.onMessage({ type: 'request', id, request }));
    });
  }

  status(): Promise<RunStatus> {
    return this.ask({ type: 'status' });
  }

  acknowledge(frame: number): void {
    this.server.onMessage({ type: 'acknowledge', frame });
  }

  end(node: NodeId, incarnation: number, reason: string): void {
    this.server.onMessage({ type: 'ended', node, incarnation, failure: { reason, remedy: '' } });
  }

  private onRouterMessage(message: FromRouter): void {
    this.routerMessages.push(message);
    if (message.type === 'answer' || message.type === 'refusal') this.waiting.get(message.id)?.(message);
    if (message.type === 'failed') for (const settle of this.waiting.values()) settle(message);
    // The main thread replies asynchronously.
    if (message.type === 'spawn') setImmediate(() => this.spawn(message));
    if (message.type === 'terminate') setImmediate(() => this.end(message.node, message.incarnation, ''));
  }

  private spawn({ setup, incarnation }: Extract<FromRouter, { type: 'spawn' }>): void {
    const { port1, port2 } = new MessageChannel();
    this.ports.push(port1);
    const { node } = setup;
    const say = (message: FromNode): void => port2.postMessage(message);
    const fake: FakeNode = { node, incarnation, behaviour: this.silent.has(node) ? 'silent' : 'works', say };
    this.nodes.set(node, fake);
    const runner = new NodeRunner({ protocol: this.protocol, setup, stored: [], observe: false });
    port2.on('message', (message: ToNode) => {
      if (fake.behaviour === 'silent') return;
      if (message instanceof ArrayBuffer) {
        const output = message.byteLength === 0 ? runner.viewOutput() : runner.run(new Uint8Array(message)).output;
        say({ type: 'output', ...output, bytes: output.bytes.slice() });
      } else if (message.type === 'inspect')
        say({ type: 'inspection', id: message.id, inspection: runner.inspect([]) });
    });
    this.server.onMessage({ type: 'spawned', node, incarnation, port: port1 });
    if (fake.behaviour === 'works') say({ type: 'ready' });
  }
}
