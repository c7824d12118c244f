import { describe, expect, it } from 'vitest';
import { progressAt, type Packet } from '#cluster/network/packet.ts';
import { Router } from '#cluster/network/router.ts';
import { completeNetwork } from '#cluster/network/settings.ts';

const nodes = [1, 2, 3, 4];
const LATENCY = 1000;
const calm = { latency: { distribution: 'constant', min: LATENCY } };

function router(settings: object = {}): Router {
  return new Router(nodes, 42, completeNetwork({ ...calm, ...settings }));
}

const send = (net: Router, from: number, to: number, at = 0) =>
  net.send({ from, to, kind: 0, at, bytes: new Uint8Array([from, to]), start: 0, end: 2, checksum: 7 });

function drained(net: Router): Packet[] {
  const packets: Packet[] = [];
  for (let packet = net.takeNext(); packet !== undefined; packet = net.takeNext()) packets.push(packet);
  return packets;
}

describe('a packet', () => {
  it('a packet arrives after its latency, with a unique number and its body', () => {
    const net = router();
    const { packet, copy } = send(net, 1, 2, 50);
    expect(copy).toBeNull();
    expect(packet).toMatchObject({
      packet: 1,
      from: 1,
      to: 2,
      sentAt: 50,
      due: 1050,
      time: 1050,
      place: 2,
      loss: null,
    });
    expect([...packet.bytes.subarray(packet.start, packet.end)]).toEqual([1, 2]);
    expect(send(net, 1, 2, 60).packet.packet).toBe(2);
    expect(net.numberForSelf()).toBe(3);
    expect([net.inFlight, net.next()]).toEqual([2, packet]);
  });

  it('packets are dequeued in order of time, then receiver, then packet number', () => {
    const net = router();
    send(net, 1, 3);
    send(net, 2, 1);
    send(net, 3, 1);
    send(net, 1, 2, -10);
    expect(drained(net).map(({ packet }) => packet)).toEqual([4, 2, 3, 1]);
  });

  it('a packet keeps its position in the queue when it is put back', () => {
    const net = router();
    send(net, 1, 2);
    send(net, 1, 3);
    const first = net.takeNext()!;
    net.putBack(first);
    expect(drained(net).map(({ to }) => to)).toEqual([2, 3]);
  });

  it('a lost packet ends partway along its link, and reaches no node', () => {
    const net = router({ loss: { probability: 1 } });
    for (let i = 0; i < 50; i++) {
      const { packet } = send(net, 1, 2);
      expect(packet).toMatchObject({ place: 0, due: LATENCY, loss: { cause: 'loss' } });
      expect(packet.time).toBe(packet.loss!.at);
      expect(packet.time).toBeGreaterThan(0);
      expect(packet.time).toBeLessThan(LATENCY);
    }
  });

  it('a packet that is duplicated has a copy with its own number, latency and loss', () => {
    const net = router({
      loss: { probability: 0.5 },
      duplication: { probability: 1 },
      latency: { distribution: 'uniform', min: 0, max: 1e6 },
    });
    const both = Array.from({ length: 200 }, () => send(net, 1, 2));
    expect(both.every(({ packet, copy }) => copy?.packet === packet.packet + 1)).toBe(true);
    const fates = new Set(both.map(({ packet, copy }) => `${packet.loss === null} ${copy!.loss === null}`));
    expect(fates.size).toBe(4);
    expect(both.some(({ packet, copy }) => copy!.due < packet.due)).toBe(true);
    expect(net.inFlight).toBe(400);
  });

  it('a packet uses the settings in force when it is sent', () => {
    const net = router();
    expect(net.latencyMin).toBe(LATENCY);
    const before = send(net, 1, 2).packet;
    net.change(completeNetwork({ latency: { min: 5 } }, net.settings));
    expect(net.latencyMin).toBe(5);
    expect([before.due, send(net, 1, 2).packet.due]).toEqual([LATENCY, 5]);
  });
});

describe('a cut', () => {
  it('a cut drops exactly the packets that cross it, in number order', () => {
    const net = router();
    for (const [from, to] of [
      [1, 2],
      [3, 1],
      [3, 4],
      [2, 4],
      [1, 3],
    ] as const)
      send(net, from, to);
    const caught = net.partition([
      [1, 2],
      [3, 4],
    ]);
    expect(caught.map(({ from, to }) => [from, to])).toEqual([
      [3, 1],
      [2, 4],
      [1, 3],
    ]);
    expect(drained(net).map(({ from, to, loss }) => [from, to, loss])).toEqual([
      [1, 2, null],
      [3, 4, null],
    ]);
  });

  it('a new partition does not drop packets on links that were already cut', () => {
    const net = router();
    net.partition([[1], [2, 3, 4]]);
    send(net, 1, 2);
    expect(net.partition([[1], [2], [3, 4]])).toEqual([]);
    expect(net.partition([[1], [2], [3, 4]])).toEqual([]);
    expect(net.inFlight).toBe(1);
  });

  it('a cut loses packets sent across it halfway, even if it heals meanwhile', () => {
    const net = router();
    net.partition([[1], [2, 3, 4]]);
    const { packet } = send(net, 1, 2, 100);
    expect(packet).toMatchObject({ loss: { cause: 'cut', at: 100 + LATENCY / 2 }, time: 600, place: 0, due: 1100 });
    expect(net.partition([nodes])).toEqual([]);
    expect(net.takeNext()).toBe(packet);
    expect(packet.loss).toMatchObject({ cause: 'cut' });
    net.partition([[1], [2, 3, 4]]);
    expect(send(net, 2, 1).packet.loss).toMatchObject({ cause: 'cut' });
    expect(send(net, 2, 3).packet.loss).toBeNull();
  });

  it('a cut drops a packet in flight even if it heals before the arrival time', () => {
    const net = router();
    const { packet } = send(net, 1, 2);
    expect(net.partition([[1], [2, 3, 4]])).toEqual([packet]);
    expect(net.partition([nodes])).toEqual([]);
    expect(net.inFlight).toBe(0);
  });

  it('a cut takes precedence over random loss without changing later draws', () => {
    const lossy = { loss: { probability: 0.5 } };
    const [cut, calmly] = [router(lossy), router(lossy)];
    cut.partition([[1], [2, 3, 4]]);
    for (let i = 0; i < 20; i++) {
      expect(send(cut, 1, 2).packet.loss).toMatchObject({ cause: 'cut' });
      send(calmly, 1, 2);
    }
    cut.partition([nodes]);
    for (let i = 0; i < 20; i++) expect(send(cut, 1, 2).packet.loss).toEqual(send(calmly, 1, 2).packet.loss);
  });
});

describe('directed cuts', () => {
  const pairs = (list: readonly { from: number; to: number }[]) => list.map(({ from, to }) => `${from}${to}`).join(' ');
  const of = (text: string) => text.split(' ').map((pair) => ({ from: Number(pair[0]), to: Number(pair[1]) }));

  it('directed cuts drop current and later packets in their direction only', () => {
    const net = router();
    for (const [from, to] of [
      [1, 2],
      [2, 1],
      [1, 3],
    ] as const)
      send(net, from, to);
    const { links, caught } = net.cut(of('13 12 12'));
    expect([pairs(links), pairs(caught)]).toEqual(['12 13', '12 13']);
    expect(drained(net).map(({ from, to }) => [from, to])).toEqual([[2, 1]]);
    expect(send(net, 1, 2).packet.loss).toMatchObject({ cause: 'cut', at: LATENCY / 2 });
    expect(send(net, 2, 1).packet.loss).toBeNull();
  });

  it('directed cuts report which links were newly cut or mended', () => {
    const net = router();
    net.cut(of('12 21'));
    expect(pairs(net.cut(of('21 31')).links)).toBe('31');
    expect(net.cut(of('12')).links).toEqual([]);
    expect(pairs(net.mend(of('12 43')))).toBe('12');
    expect(pairs(net.mend())).toBe('21 31');
    expect(net.mend()).toEqual([]);
    expect(send(net, 1, 2).packet.loss).toBeNull();
  });

  it('directed cuts are independent of partitions: either one closes a link', () => {
    const net = router();
    net.partition([[1], [2, 3, 4]]);
    net.cut(of('12'));
    net.partition([nodes]);
    expect(send(net, 1, 2).packet.loss).not.toBeNull();
    net.partition([[1], [2, 3, 4]]);
    net.mend();
    expect(send(net, 1, 2).packet.loss).not.toBeNull();
    net.partition([nodes]);
    expect(send(net, 1, 2).packet.loss).toBeNull();
  });

  it('directed cuts do not drop packets that a partition has already cut off', () => {
    const net = router();
    net.partition([[1], [2, 3, 4]]);
    send(net, 1, 2);
    expect(net.cut(of('12')).caught).toEqual([]);
    expect(net.partition([nodes])).toEqual([]);
    expect(net.inFlight).toBe(1);
  });
});

describe('per-link settings', () => {
  it("per-link settings override the network's in one direction only", () => {
    const net = router();
    const own = net.setLinks([{ from: 1, to: 2 }], { latency: { min: 70 } })[0]!.settings!;
    expect(own).toEqual(completeNetwork({ latency: { min: 70 } }, net.settings));
    expect([send(net, 1, 2), send(net, 2, 1), send(net, 1, 3)].map(({ packet }) => packet.due)).toEqual([
      70,
      LATENCY,
      LATENCY,
    ]);
    expect(net.overriddenLinks()).toEqual([{ from: 1, to: 2, settings: own }]);
    expect(net.setLinks([{ from: 1, to: 2 }], null)[0]!.settings).toBeNull();
    expect(send(net, 1, 2).packet.due).toBe(LATENCY);
    expect(net.overriddenLinks()).toEqual([]);
  });

  it('per-link settings override only their own fields when the network changes', () => {
    const net = router();
    net.setLinks([{ from: 1, to: 2 }], { latency: { min: 70 } });
    net.setLinks([{ from: 1, to: 2 }], { jitter: { max: 0 } });
    net.change(completeNetwork({ latency: { min: 5 }, loss: { probability: 1 } }, net.settings));
    const { packet } = send(net, 1, 2);
    expect([packet.due, packet.loss?.cause]).toEqual([70, 'loss']);
    expect(net.overriddenLinks()[0]!.settings.loss).toEqual({ probability: 1 });
  });

  it('per-link settings are rejected without effect if invalid', () => {
    const net = router();
    net.setLinks([{ from: 1, to: 2 }], { latency: { min: 70 } });
    expect(() => net.setLinks([{ from: 1, to: 2 }], { latency: { min: -1 } })).toThrow('network.latency.min');
    expect(() => net.setLinks([{ from: 2, to: 1 }], { lag: {} })).toThrow('network.lag');
    expect(net.overriddenLinks()).toHaveLength(1);
    expect(send(net, 1, 2).packet.due).toBe(70);
  });

  it('the minimum latency considers per-link settings, and ignores the network default if every link overrides it', () => {
    const net = router();
    net.setLinks([{ from: 1, to: 2 }], { latency: { min: 70 } });
    expect(net.latencyMin).toBe(70);
    net.setLinks([{ from: 1, to: 2 }], { latency: { min: 7000 } });
    expect(net.latencyMin).toBe(LATENCY);
    for (const from of nodes)
      for (const to of nodes) if (from !== to) net.setLinks([{ from, to }], { latency: { min: 3000 } });
    expect(net.latencyMin).toBe(3000);
    expect(new Router([1], 1, completeNetwork(calm)).latencyMin).toBe(LATENCY);
  });
});

describe('a link', () => {
  it('a link that flaps loses packets in flight when it goes down, and new ones halfway', () => {
    const net = router({ flapping: { period: 10_000, down: 0.5 } });
    expect(send(net, 1, 2, 0).packet).toMatchObject({ loss: null, time: LATENCY, place: 2 });
    expect(send(net, 1, 2, 4400).packet).toMatchObject({ loss: { cause: 'cut', at: 5000 }, time: 5000, place: 0 });
    expect(send(net, 1, 2, 6000).packet.loss).toEqual({ cause: 'cut', at: 6000 + LATENCY / 2 });
    // The earlier cause wins: random loss may come before the link goes down.
    const lossy = router({ flapping: { period: 10_000, down: 0.5 }, loss: { probability: 1 } });
    const causes = Array.from({ length: 40 }, () => send(lossy, 1, 2, 4500).packet.loss!);
    expect(new Set(causes.map(({ cause }) => cause))).toEqual(new Set(['cut', 'loss']));
    for (const { cause, at } of causes) expect(cause === 'cut' ? at === 5000 : at <= 5000).toBe(true);
  });

  it('a link with a full queue drops a packet at the sender', () => {
    const net = router({ bandwidth: { rate: 1000, queue: 1 } });
    expect(send(net, 1, 2, 10).packet.due).toBe(10 + 2000 + LATENCY);
    const { packet, copy } = send(net, 1, 2, 20);
    expect([packet.loss, copy, net.inFlight]).toEqual([{ cause: 'queue', at: 20 }, null, 1]);
    expect(send(net, 2, 1, 20).packet.loss).toBeNull();
  });

  it('a link that corrupts flips exactly one bit of body or checksum, in a copy', () => {
    const net = router({ corruption: { share: 1 } });
    const seen = new Set<string>();
    for (let i = 0; i < 500; i++) {
      const bytes = new Uint8Array([9, 0, 0, 9]);
      const { packet } = net.send({ from: 1, to: 2, kind: 0, at: 0, bytes, start: 1, end: 3, checksum: 0 });
      expect([...bytes]).toEqual([9, 0, 0, 9]);
      const body = [...packet.bytes.subarray(packet.start, packet.end)];
      expect(body).toHaveLength(2);
      expect(packet.checksum).toBeGreaterThanOrEqual(0);
      const ones = [...body, packet.checksum].reduce((sum, one) => sum + one.toString(2).replaceAll('0', '').length, 0);
      expect(ones).toBe(1);
      seen.add(`${body} ${packet.checksum}`);
    }
    expect(seen.size).toBe(2 * 8 + 32);
    const { packet } = net.send({
      from: 1,
      to: 2,
      kind: 0,
      at: 0,
      bytes: new Uint8Array(0),
      start: 0,
      end: 0,
      checksum: 0,
    });
    expect(packet.checksum).not.toBe(0);
  });
});

describe('a packet put back', () => {
  it('a requeued packet is never scheduled in the past', () => {
    const net = router();
    const { packet } = send(net, 1, 2);
    const { packet: late } = send(net, 1, 3, 500);
    for (const one of drained(net)) net.putBack(one, 1200);
    expect(drained(net).map(({ time, to }) => [time, to])).toEqual([
      [1200, 2],
      [late.due, 3],
    ]);
    expect(packet.due).toBe(LATENCY);
  });
});

describe('packet progress', () => {
  it('packet progress rises linearly to 1 and is constant while the packet is held', () => {
    const packet = { gone: 0, goneAt: 100, due: 300, held: false };
    expect([50, 100, 150, 300, 400].map((at) => progressAt(packet, at))).toEqual([0, 0, 0.25, 1, 1]);
    expect([100, 200, 300].map((at) => progressAt({ ...packet, gone: 0.5 }, at))).toEqual([0.5, 0.75, 1]);
    expect(progressAt({ ...packet, gone: 0.5, held: true }, 1e9)).toBe(0.5);
    expect(progressAt({ ...packet, due: 100 }, 101)).toBe(1);
  });
});
