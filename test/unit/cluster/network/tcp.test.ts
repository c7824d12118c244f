import { describe, expect, it } from 'vitest';
import { isBreakNotice } from '#cluster/network/connection.ts';
import { Router } from '#cluster/network/router.ts';
import { completeNetwork } from '#cluster/network/settings.ts';
import { assertStream, createStream, WAITING_MAX } from '#cluster/network/tcp/stream.ts';
import { TcpTransport } from '#cluster/network/tcp/tcp-transport.ts';
import type { TcpRules } from '#cluster/network/tcp/rules.ts';
import { TwoChannelTransport } from '#cluster/network/tcp/two-channels.ts';
import { toScenario } from '#scenario/writing/to-scenario.ts';
import { eventsOf } from '#test/support/events.ts';
import { played, runOf } from '#test/support/scenarios.ts';
import { SLOW } from '#test/support/tiers.ts';

const MS = 1000;

/** Two nodes 10 ms apart, so the retransmission timeout is 220 ms. Times are in ms. */
function pair(own: Partial<TcpRules> = {}, secondKinds?: number[]) {
  const settings = completeNetwork({ latency: { distribution: 'constant', min: 10 * MS } });
  const rules = { wantsNotice: () => true, limits: () => ({}), ...own };
  const net = new Router([1, 2], 1, settings, (router, state) =>
    secondKinds
      ? new TwoChannelTransport(router, state, rules, { kinds: secondKinds, limits: () => ({}) })
      : new TcpTransport(router, state, rules),
  );
  for (const node of [1, 2]) net.up(node, 0);
  const lines: string[] = [];
  let now = 0;
  const flush = () => {
    for (const { type, packet, cause = '' } of net.events.splice(0))
      lines.push(`${now / MS} ${type} ${packet} ${cause}`.trim());
  };
  const self = {
    at(ms: number) {
      for (flush(); (now = Math.min(net.timerAt, net.next()?.time ?? Infinity)) < ms * MS; flush()) {
        if (net.timerAt === now) {
          net.fireTimer();
          continue;
        }
        const packet = net.takeNext()!;
        if (isBreakNotice(packet)) net.onBreakNotice(packet);
        lines.push(`${now / MS} ${isBreakNotice(packet) ? `reset n${packet.to}` : `arrived ${packet.packet}`}`);
      }
      now = ms * MS;
      return self;
    },
    do(act: (router: Router, at: number) => unknown) {
      act(net, now);
      net.onCut(now);
      return self;
    },
    send(kind = 0) {
      net.send({ from: 1, to: 2, kind, at: now, bytes: Uint8Array.of(1), start: 0, end: 1, checksum: 0 });
      return self;
    },
    cut: () => self.do(() => net.partition([[1], [2]])),
    heal: () => self.do(() => net.partition([[1, 2]])),
    drop: (packet: number) => self.do(() => net.drop(packet, now)),
    lines(pattern = /arrived|reset|lost/) {
      self.at(Infinity);
      return lines.filter((line) => pattern.test(line));
    },
  };
  return self;
}

describe('a TCP connection', () => {
  it('resends after 1, 2, 4, 8 and 16 timeouts, as a Linux socket does', () => {
    const resends = pair()
      .cut()
      .send()
      .at(2000)
      .heal()
      .lines(/resent/);
    expect(resends).toEqual([1, 2, 4, 8, 16].map((timeouts) => `${220 * timeouts} resent 1`));
  });

  it('delivers what a cut caught or queued at the first resend after the heal, and resets nothing', () => {
    const lines = pair().send().cut().at(1000).send().at(1500).heal().send().lines();
    expect(lines).toEqual(['1770 arrived 1', '1770 arrived 2', '1770 arrived 3']);
  });

  it('holds up later packets, whose acknowledgement causes a resend before the timeout', () => {
    expect(pair().send().drop(1).at(50).send().lines()).toEqual(['80 arrived 1', '80 arrived 2']);
  });

  it('stalls if only the way back is cut', () => {
    const stalled = pair()
      .do((net) => net.cut([{ from: 2, to: 1 }]))
      .send();
    expect(
      stalled
        .at(100)
        .do((net) => net.mend())
        .lines(/./),
    ).toEqual(['0 waiting 1 no-ack', '220 resent 1', '230 arrived 1']);
  });

  it('is reset after one latency when a process is killed', () => {
    expect(
      pair()
        .send()
        .at(100)
        .do((net, at) => net.down(2, at))
        .lines(/reset/),
    ).toEqual(['110 reset n1']);
  });

  it('is not reset across a cut', () => {
    expect(
      pair()
        .send()
        .at(100)
        .cut()
        .do((net, at) => net.down(2, at))
        .lines(/reset/),
    ).toEqual([]);
  });

  it('is silent after a power cut, until the restarted machine refuses a resend', () => {
    const silent = pair()
      .send()
      .at(100)
      .do((net) => net.cutPower(2))
      .do((net, at) => net.down(2, at))
      .send();
    const lines = silent
      .at(700)
      .do((net, at) => net.up(2, at))
      .at(2000)
      .send()
      .lines();
    expect(lines).toEqual(['10 arrived 1', '980 lost 2 broken', '1000 reset n1', '2010 arrived 3']);
  });

  it('closes after 924.6 s without success', () => {
    expect(pair().cut().send().lines()).toEqual(['924600 lost 1 broken', '924610 reset n1']);
  });

  it('closes when its queue overflows', () => {
    const full = pair().cut().send().at(500);
    for (let i = 0; i < WAITING_MAX; i++) full.send();
    expect(full.lines(/queue|reset/)).toEqual([`500 lost ${WAITING_MAX + 1} queue`, '510 reset n1']);
  });

  it('refuses to duplicate a packet, or to deliver one across a cut', () => {
    expect(() =>
      pair()
        .send()
        .do((net) => net.duplicate(1, 0)),
    ).toThrow('delivers each packet once');
    expect(() =>
      pair()
        .cut()
        .send()
        .do((net) => net.deliver(1, 0)),
    ).toThrow('the link between n1 and n2 is cut');
  });
});

describe('a real system’s connection', () => {
  const limits = () => ({ connectTimeout: 500 * MS, keepAlive: { idle: 4000 * MS, interval: 500 * MS, probes: 3 } });

  it('closes after its last keep-alive probe, unless one was answered', () => {
    const healedAt = (ms: number) =>
      pair({ limits })
        .cut()
        .send()
        .at(ms)
        .heal()
        .lines(/arrived|lost/);
    expect(healedAt(4900)).toEqual(['7050 arrived 1']);
    expect(healedAt(5100)).toEqual(['5500 lost 1 broken']);
  });

  it('has the connect timeout once it has closed, until a packet gets through', () => {
    const closed = () => pair({ limits }).cut().send().at(6000);
    expect(
      closed()
        .send()
        .lines(/lost 2/),
    ).toEqual(['6500 lost 2 broken']);
    expect(
      closed()
        .heal()
        .send()
        .at(7000)
        .cut()
        .send()
        .lines(/lost 3/),
    ).toEqual(['12500 lost 3 broken']);
  });

  it('is replaced by an opening message if it has stalled, and the receiver is told first', () => {
    expect(pair({ openingKind: 1 }).cut().send().at(1000).heal().send(1).lines()).toEqual([
      '1000 lost 1 broken',
      '1010 reset n2',
      '1010 arrived 2',
    ]);
    expect(pair({ openingKind: 1 }).send().send(1).lines()).toEqual(['10 arrived 1', '10 arrived 2']);
  });

  it('does not hold up the other connection of the same servers', () => {
    expect(pair({}, [1]).cut().send(1).at(1000).heal().send().send(1).lines()).toEqual([
      '1010 arrived 2',
      '1770 arrived 1',
      '1770 arrived 3',
    ]);
  });

  it('resends at the end of a slot of Linux’s timer wheel', () => {
    const resends = pair({ wheelPhase: 0 })
      .cut()
      .send()
      .at(4000)
      .heal()
      .lines(/resent/);
    expect(resends.map((line) => parseInt(line))).toEqual([224, 448, 896, 1792, 3584, 7168]);
  });
});

describe('a stream’s invariants', () => {
  const segment = (packet: number, isMissing = true) => ({ packet: { packet, connection: 0 }, isMissing });
  it.each([
    ['break notices', { unreadNotices: -1 }],
    ['behind a missing one', { waiting: [segment(1, false)] }],
    ['order of sending', { waiting: [segment(2), segment(1)] }],
    ['sender’s connection', { waiting: [segment(1)], generation: 1 }],
    ['can fail', { failing: [{ packet: 1, at: 0 }] }],
  ])('a broken one is named: %s', (words, fields) => {
    expect(() => assertStream({ ...createStream(1, 2, null), ...fields })).toThrow(words);
  });
});

describe('a run over TCP', () => {
  const scenario = (system: string, until: number, ...commands: string[]) =>
    runOf(`{ synod: 1, title: TCP, ${system}, nodes: 3, clients: 1, seed: 1, regions: three-zones, until: ${until} s,
      commands: [${commands.map((command) => `{ ${command} }`)}] }`);
  const secondsTo = (run, after: number, test) =>
    eventsOf(played(run).scheduler.log).find((event) => event.at > after * 1e6 && test(event))!.at / 1e6 - after;

  it.each(['crash, node: leader', 'fail-region, region: leader'])(
    'ZooKeeper notices "%s" at once, but a power cut only after its sync limit',
    SLOW,
    (fault) => {
      const failover = (power: boolean) =>
        secondsTo(
          scenario('like: zookeeper', power ? 13 : 2, `at: 1 s, type: ${fault}, power: ${power}`),
          1,
          ({ type, on }) => type === 'lead' && on,
        );
      expect(failover(false)).toSatisfy((seconds) => seconds > 0.2 && seconds < 0.35);
      expect(failover(true)).toBeCloseTo(10.2, 0);
    },
  );

  it('etcd waits for a late resend after a long cut, except in a run of engine 6', SLOW, () => {
    const commands = ['at: 3 s, type: partition, groups: [[n1], [n2], [n3], [c1]]', 'at: 21 s, type: restore-region'];
    const run = scenario('like: etcd', 36, ...commands);
    const recovery = (engine: number) =>
      secondsTo({ ...run, header: { ...run.header, engine } }, 21, ({ type, on }) => type === 'lead' && on);
    expect(recovery(6)).toBeLessThan(5);
    expect(recovery(run.header.engine)).toBeGreaterThan(7);
  });

  it('an exported scenario keeps the transport and a power cut of the leader', () => {
    const run = scenario(
      'protocol: raft, timers: etcd, transport: tcp',
      4,
      'at: 3 s, type: crash, node: leader, power: true',
    );
    const cluster = played(run);
    expect(played({ ...runOf(toScenario(cluster.run(), { title: 'Again' })), until: run.until }).digest).toBe(
      cluster.digest,
    );
  });

  it('a power cut within a step is refused when the file is read', () => {
    expect(() => scenario('like: etcd', 2, 'at: 1 s, type: crash, node: n1, power: true, point: after-save')).toThrow(
      'a power cut strikes at once',
    );
  });
});
