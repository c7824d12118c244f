import { describe, expect, it, vi } from 'vitest';
import { isBreakNotice } from '#cluster/network/connection.ts';
import { OrderedTransport } from '#cluster/network/ordered-transport.ts';
import type { Packet } from '#cluster/network/packet.ts';
import { Router } from '#cluster/network/router.ts';
import { completeNetwork } from '#cluster/network/settings.ts';
import { CLIENT_FIRST } from '#protocols/kit/protocol.ts';

const LATENCY = 1000;
const nodes = [1, 2, 3, CLIENT_FIRST];

function network(settings: object = {}): Router {
  const net = new Router(
    nodes,
    42,
    completeNetwork({ latency: { distribution: 'constant', min: LATENCY }, ...settings }),
    (router, state) => new OrderedTransport(router, state),
  );
  for (const node of nodes) net.up(node, 0);
  return net;
}

const send = (net: Router, from: number, to: number, at = 0): Packet =>
  net.send({ from, to, kind: 0, at, bytes: new Uint8Array([from, to]), start: 0, end: 2, checksum: 7 }).packet;

function drainAsLines(net: Router, until = Infinity): string[] {
  const told: string[] = [];
  for (let packet = net.next(); packet !== undefined && packet.time < until; packet = net.next()) {
    net.takeNext();
    if (isBreakNotice(packet)) {
      net.onBreakNotice(packet);
      told.push(`${packet.time} n${packet.to} hears of n${packet.from}`);
    } else if (packet.loss === null) told.push(`${packet.time} n${packet.to} gets ${packet.packet}`);
    else {
      told.push(`${packet.time} ${packet.packet} is lost: ${packet.loss.cause}`);
      net.lost(packet, packet.time);
    }
  }
  return told;
}

describe('a connection', () => {
  it('clients of a protocol with ordered channels have no connection', () => {
    const net = network({ loss: { probability: 1 } });
    send(net, CLIENT_FIRST, 1);
    expect(drainAsLines(net).map((one) => one.replace(/^\d+ /, ''))).toEqual(['1 is lost: loss']);
  });

  it('a connection keeps the order of packets that would overtake each other', () => {
    const net = network({ latency: { distribution: 'trace', trace: [5000, 100, 3000] } });
    for (const at of [0, 10, 20]) send(net, 1, 2, at);
    expect(drainAsLines(net)).toEqual(['5000 n2 gets 1', '5000 n2 gets 2', '5000 n2 gets 3']);
  });

  it('a connection retransmits occasional losses, and breaks under total loss', () => {
    const some = network({ loss: { probability: 0.3 } });
    for (let i = 0; i < 20; i++) send(some, 1, 2, i);
    expect(drainAsLines(some).map((one) => one.split(' ').slice(1).join(' '))).toEqual(
      Array.from({ length: 20 }, (_, i) => `n2 gets ${i + 1}`),
    );
    const all = network({ loss: { probability: 1 } });
    send(all, 1, 2);
    const [lost, ...heard] = drainAsLines(all);
    expect(lost).toMatch(/ 1 is lost: loss$/);
    expect(heard.map((one) => one.replace(/^\d+ /, ''))).toEqual(['n1 hears of n2', 'n2 hears of n1']);
  });

  it('a connection breaks at a cut and loses packets until both ends are notified', () => {
    const net = network();
    send(net, 1, 2);
    net.cut([{ from: 1, to: 2 }]);
    send(net, 1, 2, 10);
    send(net, 1, 2, 20);
    expect(drainAsLines(net, 600)).toEqual(['510 2 is lost: cut', '510 3 is lost: broken']);
    send(net, 2, 1, 600);
    net.mend();
    expect(drainAsLines(net)).toEqual(['600 4 is lost: broken', '10510 n1 hears of n2', '10510 n2 hears of n1']);
    send(net, 1, 2, 11_000);
    expect(drainAsLines(net)).toEqual(['12000 n2 gets 5']);
  });

  it('a connection breaks on a full queue or a disconnect fault', () => {
    const queue = network({ bandwidth: { rate: 1, queue: 1 } });
    send(queue, 1, 2);
    expect(send(queue, 1, 2).loss).toEqual({ cause: 'queue', at: 0 });
    expect(drainAsLines(queue).map((one) => one.replace(/^\d+ /, ''))).toEqual([
      'n2 gets 1',
      'n1 hears of n2',
      'n2 hears of n1',
    ]);
    const told = network({ disconnect: { share: 1 } });
    send(told, 1, 2);
    expect(drainAsLines(told)[0]).toMatch(/lost: broken$/);
  });

  it('a connection ends when a server crashes, and its packets do not reach the next incarnation', () => {
    const net = network();
    send(net, 1, 2);
    send(net, 2, 1);
    net.down(2, 100);
    net.up(2, 200);
    expect(drainAsLines(net)).toEqual(['200 1 is lost: broken', '1000 n1 gets 2', '1100 n1 hears of n2']);
    send(net, 2, 1, 2000);
    send(net, 1, 2, 2000);
    expect(drainAsLines(net)).toEqual(['3000 n1 gets 3', '3000 n2 gets 4']);
  });
});

describe('a packet on a connection', () => {
  const three = (settings: object = {}): Router => {
    const net = network(settings);
    for (const at of [0, 10, 20]) send(net, 1, 2, at);
    return net;
  };
  const movedIn = (net: Router): number[] => net.takeMoved().map(({ packet }) => packet);

  it('a packet on a connection blocks later packets while held, and releases them with it', () => {
    const net = three();
    net.hold(2, 100);
    expect(movedIn(net)).toEqual([3]);
    expect(send(net, 1, 2, 200).held).toBe(true);
    expect(drainAsLines(net)).toEqual(['1000 n2 gets 1']);
    net.release(2, 5000);
    expect(movedIn(net)).toEqual([3, 4]);
    expect(drainAsLines(net).map((one) => one.split(' ').slice(1).join(' '))).toEqual([
      'n2 gets 2',
      'n2 gets 3',
      'n2 gets 4',
    ]);
  });

  it('a packet on a connection stays in order when delivered early or delayed', () => {
    const net = three();
    net.deliver(2, 100);
    expect(movedIn(net)).toEqual([1]);
    expect(drainAsLines(net)).toEqual(['100 n2 gets 1', '100 n2 gets 2', '1020 n2 gets 3']);
    const late = three();
    late.delay(1, 5000, 100);
    expect(movedIn(late)).toEqual([2, 3]);
    expect(drainAsLines(late)).toEqual(['6000 n2 gets 1', '6000 n2 gets 2', '6000 n2 gets 3']);
  });

  it('delivering the first of many held packets does not read the last', () => {
    const net = network();
    net.setHolding(true, 0);
    const last = Array.from({ length: 100 }, () => send(net, 1, 2)).at(-1)!;
    const read = vi.spyOn(last, 'from', 'get');
    net.deliver(1, 100);
    expect(drainAsLines(net)).toEqual(['100 n2 gets 1']);
    expect(read).not.toHaveBeenCalled();
  });

  it('a new packet is due no sooner than a held one that was delayed', () => {
    const net = three();
    net.setHolding(true, 20);
    net.delay(3, 5000, 20);
    expect(send(net, 1, 2, 20).due).toBe(6020);
  });

  it('a packet on a connection breaks the connection when it is dropped, and cannot be duplicated', () => {
    const net = three();
    expect(() => net.duplicate(2, 100)).toThrow(
      'packet 2 cannot be duplicated: a connection delivers each packet once',
    );
    net.lost(net.drop(2), 100);
    expect(drainAsLines(net)).toEqual([
      '100 3 is lost: broken',
      '1000 n2 gets 1',
      '1100 n1 hears of n2',
      '1100 n2 hears of n1',
    ]);
  });

  it('a packet on a connection is released in order in hold mode, and lost if the connection breaks', () => {
    const net = three();
    expect(net.setHolding(true, 50).map(({ packet }) => packet)).toEqual([1, 2, 3]);
    expect(movedIn(net)).toEqual([]);
    net.release(2, 100);
    expect(movedIn(net)).toEqual([1]);
    expect(drainAsLines(net)).toEqual(['1050 n2 gets 1', '1060 n2 gets 2']);
    net.down(1, 2000);
    expect(drainAsLines(net)).toEqual(['2000 3 is lost: broken', '3000 n2 hears of n1']);
  });
});
