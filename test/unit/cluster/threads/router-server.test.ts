import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { createHeader, type Run } from '#cluster/setup/run.ts';
import type { FromRouter } from '#cluster/threads/messages.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { FakeCluster } from '#test/support/threads/fake-nodes.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { puppet, puppetHeader, puppetScript } from '#test/support/puppet.ts';
import { eventually } from '#test/support/eventually.ts';
import { SLOW } from '#test/support/tiers.ts';

const MS = 1000;
const header = puppetHeader(2);
const frames = (cluster: FakeCluster) =>
  cluster.routerMessages.filter((one): one is Extract<FromRouter, { type: 'frame' }> => one.type === 'frame');
const died = async (cluster: FakeCluster) => {
  const { journal } = await cluster.ask<Run>({ type: 'run' });
  return journal.flatMap(({ command }) => (command.type === 'died' ? [[command.node, command.error]] : []));
};

describe('router requests', () => {
  it('router requests are answered in order, each at its position in the run', async () => {
    const cluster = new FakeCluster(header);
    const inline = new InlineCluster(header, { protocol: puppet });
    const command = { type: 'propose', node: 1, value: puppetScript(['send', 2, [['note', 'x']]]) } as const;
    const answers = await Promise.all([
      cluster.ask({ type: 'command', command }),
      cluster.ask({ type: 'runUntil', until: 10 * MS }),
      cluster.ask({ type: 'inspect', node: 1 }),
      cluster.status(),
    ]);
    inline.command(command);
    inline.runUntil(10 * MS);
    const status = { now: 10 * MS, digest: inline.digest, events: inline.scheduler.log.seq };
    expect(answers[0]).toEqual({ at: 0, seq: 0 });
    expect(answers[1]).toMatchObject(status);
    expect(answers[2]).toEqual({ up: true, memory: { steps: 2 }, disk: {} });
    expect(answers[3]).toMatchObject(status);
  });

  it('router requests that are invalid are refused with the reason', async () => {
    const cluster = new FakeCluster(header);
    await expect(cluster.ask({ type: 'command', command: { type: 'crash', node: 9, point: 'now' } })).rejects.toThrow(
      'there is no n9',
    );
    await expect(cluster.ask({ type: 'inspect', node: 9 })).rejects.toThrow('there is no n9');
    expect(await died(cluster)).toEqual([]);
  });

  it('router requests to step pause the run, and do nothing once no event is left', async () => {
    const cluster = new FakeCluster(header, { playback: { playing: true, speed: 1 } });
    await cluster.ask({ type: 'step' });
    await cluster.ask({ type: 'step' });
    await cluster.ask({ type: 'step' });
    const after = await cluster.status();
    const finished = new InlineCluster(header, { protocol: puppet });
    finished.runUntil(1000 * MS);
    expect(after).toMatchObject({ events: finished.scheduler.log.seq, digest: finished.digest });
    await cluster.ask({ type: 'step' });
    expect(await cluster.status()).toEqual(after);
  });

  it('the router reports a refused script command, and the run continues', async () => {
    const script = [{ at: 5, command: { type: 'restart', node: 1, disk: 'kept' } }] as const;
    const cluster = new FakeCluster({ ...header, script });
    const { refused } = await cluster.ask<{ refused: unknown[] }>({ type: 'runUntil', until: 10 * MS });
    expect(refused).toEqual([{ ...script[0], error: 'n1 is up; crash it first' }]);
    expect(cluster.routerMessages.filter(({ type }) => type === 'problem')).toHaveLength(1);
  });
});

describe('a node', () => {
  beforeEach(() => void vi.useFakeTimers({ toFake: ['setInterval'] }));
  afterEach(() => void vi.useRealTimers());

  async function timedOut(asked: Promise<unknown>): Promise<string> {
    let reason = '';
    asked.catch((error: Error) => (reason = error.message));
    await eventually(() => {
      vi.advanceTimersByTime(20_000);
      expect(reason).not.toBe('');
    });
    return reason;
  }

  it('a node that times out on a batch fails the run at the moment before the batch', async () => {
    const cluster = new FakeCluster(header);
    await cluster.ask({ type: 'runUntil', until: MS });
    cluster.nodes.get(1)!.behaviour = 'silent';
    await cluster.ask({ type: 'command', command: { type: 'propose', node: 1, value: puppetScript(['note', 'x']) } });
    const { now, events } = await cluster.status();
    expect(await timedOut(cluster.ask({ type: 'runUntil', until: 2 * MS }))).toBe(
      'the thread of n1 did not finish a step within 20 s',
    );
    expect(cluster.routerMessages.at(-2)).toMatchObject({ entries: [], end: { at: now, seq: events } });
  });

  it('a node whose thread ends while the run is idle fails the run', async () => {
    const cluster = new FakeCluster(header);
    await cluster.ask({ type: 'runUntil', until: MS });
    const asked = cluster.status();
    cluster.end(2, 1, 'worn out');
    await expect(asked).rejects.toThrow('worn out');
  });

  it('a node that times out while starting takes back the whole gesture', async () => {
    const cluster = new FakeCluster(header);
    await cluster.ask({ type: 'runUntil', until: MS });
    cluster.silent.add(1);
    const rest = [{ type: 'restart', node: 1, disk: 'kept' }] as const;
    const asked = cluster.ask({ type: 'command', command: { type: 'crash', node: 1, point: 'now' }, rest });
    expect(await timedOut(asked)).toBe('the thread of n1 did not start within 20 s');
    expect(cluster.routerMessages.flatMap((one) => (one.type === 'journal' ? one.entries : []))).toEqual([]);
  });

  it('a node that times out on an inspection fails the run', async () => {
    const cluster = new FakeCluster(header);
    await cluster.ask({ type: 'runUntil', until: MS });
    cluster.nodes.get(1)!.behaviour = 'silent';
    expect(await timedOut(cluster.ask({ type: 'inspect', node: 1 }))).toBe(
      'the thread of n1 did not answer within 20 s',
    );
  });

  it('a node survives the late exit of its previous thread', async () => {
    const cluster = new FakeCluster(header);
    await cluster.ask({ type: 'command', command: { type: 'crash', node: 1, point: 'now' } });
    await cluster.ask({ type: 'command', command: { type: 'restart', node: 1, disk: 'kept' } });
    cluster.end(1, 1, 'long ago');
    await cluster.ask({ type: 'runUntil', until: MS });
    expect(await died(cluster)).toEqual([]);
    expect(await cluster.ask({ type: 'inspect', node: 1 })).toMatchObject({ up: true });
  });
});

describe('virtual time', () => {
  it('virtual time follows the wall clock at the set speed, and stops when paused', async () => {
    const cluster = new FakeCluster(header, { playback: { playing: true, speed: 2 } });
    await cluster.ask({ type: 'playback', change: { speed: 2 } });
    const { now } = await cluster.status();
    cluster.clock.ms += 50;
    await eventually(async () => expect((await cluster.status()).now).toBe(now + 100 * MS));
    await cluster.ask({ type: 'playback', change: { playing: false } });
    cluster.clock.ms += 50;
    await new Promise((resume) => setTimeout(resume, 20));
    expect((await cluster.status()).now).toBe(now + 100 * MS);
  });

  it('virtual time keeps its pace when all nodes are down and only the built-in client is active', SLOW, async () => {
    const busy = puppetHeader(1, { client: { enabled: true, interval: 1000 } });
    const cluster = new FakeCluster(busy, { playback: { playing: true } });
    const naps = vi.spyOn(globalThis, 'setTimeout');
    await cluster.ask({ type: 'command', command: { type: 'crash', node: 1, point: 'now' } });
    const { now } = await cluster.status();
    // After a few hundred idle turns of the client, the router sleeps between them.
    await eventually(async () => expect((await cluster.status()).now).toBeGreaterThan(now + 300 * MS));
    expect(naps.mock.calls.length).toBeGreaterThan(50);
    naps.mockRestore();
    await cluster.ask({ type: 'playback', change: { playing: false } });
  });

  it('virtual time skips ahead to the first chosen value at start, by at most 10 s', async () => {
    const script = [
      { at: 50 * MS, command: { type: 'propose', node: 1, value: puppetScript(['chosen', 1, 'red']) } },
    ] as const;
    const started = new FakeCluster({ ...header, script }, { headStart: 1 });
    expect((await started.status()).now).toBeLessThan(60 * MS);
    const given = new FakeCluster(header, { headStart: 1 });
    expect((await given.status()).now).toBe(10_000 * MS);
  });
});

describe('frames', () => {
  it('frames are sent only to a watcher, and wait for acknowledgements', async () => {
    const cluster = new FakeCluster(puppetHeader(1), { observe: true });
    await cluster.ask({ type: 'runUntil', until: MS });
    expect(frames(cluster)).toEqual([]);
    await cluster.ask({ type: 'attach' });
    const more = async (rounds: number) => {
      for (let i = 0; i < rounds; i++) {
        cluster.clock.ms += 20;
        await cluster.ask({
          type: 'command',
          command: { type: 'propose', node: 1, value: puppetScript(['note', String(i)]) },
        });
        const { now } = await cluster.status();
        await cluster.ask({ type: 'runUntil', until: now + 1 });
      }
    };
    await more(10);
    expect(frames(cluster).map(({ frame }) => frame.frame)).toEqual([1, 2, 3, 4]);
    expect(frames(cluster)[0]!.frame.world).not.toBeNull();
    cluster.acknowledge(3);
    await more(10);
    expect(frames(cluster).map(({ frame }) => frame.frame)).toEqual([1, 2, 3, 4, 5, 6, 7]);
    const seqs = frames(cluster).map(({ frame }) => [frame.events.firstSeq, frame.events.count]);
    for (let i = 1; i < seqs.length; i++) expect(seqs[i]![0]).toBe(seqs[i - 1]![0]! + seqs[i - 1]![1]!);
  });

  it("frames carry each node's latest view, including the last view of a crashed node", async () => {
    const cluster = new FakeCluster(puppetHeader(2), { observe: true });
    const inline = new InlineCluster(puppetHeader(2), { protocol: puppet, observe: true });
    await cluster.ask({ type: 'attach' });
    const views = new Map<number, unknown>();
    for (let i = 0; i < 20; i++) {
      const node = 1 + (i % 2);
      const command =
        i === 17
          ? ({ type: 'crash', node, point: 'now' } as const)
          : ({ type: 'propose', node, value: puppetScript(['note', String(i)]) } as const);
      if (i < 18 || node === 1) {
        await cluster.ask({ type: 'command', command });
        inline.command(command);
      }
      if (i % 3 === 0 || i > 17) cluster.clock.ms += 20;
      await cluster.ask({ type: 'runUntil', until: (i + 1) * MS });
      inline.runUntil((i + 1) * MS);
      for (const { frame } of frames(cluster).slice(-1)) cluster.acknowledge(frame.frame);
    }
    cluster.clock.ms += 20;
    await eventually(async () => {
      await cluster.status();
      for (const { frame } of frames(cluster)) for (const { node, view } of frame.views) views.set(node, view);
      expect(views).toEqual(inline.views);
    });
  });

  it('frames are never sent for an unobserved run', async () => {
    const cluster = new FakeCluster(header);
    await cluster.ask({ type: 'attach' });
    cluster.acknowledge(1);
    cluster.clock.ms += 100;
    await cluster.ask({ type: 'runUntil', until: MS });
    expect(frames(cluster)).toEqual([]);
  });
});

describe('a violation', () => {
  it('a violation pauses playback but does not stop runUntil', async () => {
    const quorum = { type: 'counted', phase1: 1, phase2: 1 };
    const paxos = protocolNamed('paxos');
    const bare = createHeader(paxos, { nodes: 3, seed: 1, config: { quorum }, client: { enabled: false } });
    const proposals = [1, 2, 3].map((node) => ({
      at: 1000,
      command: { type: 'propose', node, slot: 1, value: `v${node}` } as const,
    }));
    const unsafe = { ...bare, script: proposals };
    const cluster = new FakeCluster(unsafe, {
      protocol: paxos,
      observe: true,
      playback: { playing: true, speed: 'max' },
    });
    const inline = new InlineCluster(unsafe);
    inline.runUntil(10_000 * MS);
    const [first] = inline.scheduler.violations;
    await cluster.ask({ type: 'attach' });
    const paused = (): boolean => frames(cluster).at(-1)?.frame.playback.playing === false;
    while (!paused()) {
      cluster.clock.ms += 20;
      for (const { frame } of frames(cluster)) cluster.acknowledge(frame.frame);
      await new Promise((resume) => setImmediate(resume));
    }
    const { events, now } = await cluster.status();
    expect(events).toBeGreaterThan(first!.seq);
    expect(now).toBeLessThan(10_000 * MS);
    expect(await cluster.ask({ type: 'runUntil', until: 10_000 * MS })).toMatchObject({ digest: inline.digest });
  });
});
