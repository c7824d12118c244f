import { describe, expect, it, onTestFinished } from 'vitest';
import { CommandError } from '#cluster/commands/commands.ts';
import { readEvents } from '#cluster/events/event-log.ts';
import { createHeader, type RunPlace, type Run } from '#cluster/setup/run.ts';
import type { TimelineUpdate } from '#cluster/replay/timeline.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { finish, replay, replayTo } from '#cluster/inline/replay.ts';
import { ReplayerClient, ReplayerRequestError, type ReplayerOptions } from '#cluster/replayer/replayer-client.ts';
import type { ThreadCluster } from '#cluster/threads/thread-cluster.ts';
import { createRandom, nextInteger } from '#util/random.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { nondeterministicPaxos } from '#test/support/threads/nondeterministic-paxos.ts';
import { startCluster } from '#test/support/threads/thread-cluster.ts';
import { watch } from '#test/support/threads/watcher.ts';
import { wildCommand, wildRun } from '#test/support/random/wild-run.ts';
import { replayerWorker, realWorkers, testEntry } from '#test/support/threads/workers.ts';
import { SLOW } from '#test/support/tiers.ts';
import { spawnReplayer } from '#cluster/threads/spawn.ts';

const START: RunPlace = { at: 0, seq: 0 };

interface Followed {
  readonly replayer: ReplayerClient;
  readonly marks: TimelineUpdate['marks'][number][];
  news(wanted: (news: TimelineUpdate) => boolean): Promise<TimelineUpdate>;
}

function startReplayer(options: Partial<ReplayerOptions & { worker: string; heapMb: number }> = {}): Followed {
  const replayer = ReplayerClient.start({
    spawn: () => spawnReplayer(options.worker ?? replayerWorker, options.heapMb),
    ...options,
  });
  onTestFinished(() => replayer.close());
  const marks: Followed['marks'] = [];
  const heard: TimelineUpdate[] = [];
  let hear = (): void => {};
  replayer.onNews = (news) => {
    if (news.reset) marks.length = 0;
    marks.push(...news.marks);
    heard.push(news);
    hear();
  };
  const news: Followed['news'] = async (wanted) => {
    for (;;) {
      const latest = heard.at(-1);
      if (latest !== undefined && wanted(latest)) return latest;
      await new Promise<void>((resume) => (hear = resume));
    }
  };
  return { replayer, marks, news };
}

async function giveRandomCommands(
  cluster: ThreadCluster,
  seed: number,
  header: Run['header'],
  times: number,
): Promise<void> {
  const random = createRandom(seed, 40);
  for (let i = 0; i < times; i++) {
    await cluster.runUntil((await cluster.status()).now + nextInteger(random, 0, 500_000));
    if (i % 3 === 0) await cluster.step();
    await cluster
      .command(wildCommand(random, header))
      .catch((error: unknown) => expect(error).toBeInstanceOf(CommandError));
  }
}

describe('a live run', () => {
  it('the replayer verifies a run as exact under random commands', SLOW, async () => {
    const { replayer, news, marks } = startReplayer();
    for (const seed of [1, 2, 3, 4]) {
      const { header } = wildRun(seed, 1);
      await replayer.load({ header, journal: [] }, START, { run: seed });
      const { cluster, problems } = await startCluster(header, { replayer: replayer.port() });
      await giveRandomCommands(cluster, seed, header, 25);
      const { events } = await cluster.status();
      const last = await news(
        ({ run, exactness }) => run === seed && exactness.state === 'exact' && exactness.checked === events,
      );
      expect(last).toMatchObject({ run: seed, seq: events, exactness: { divergence: null } });
      const { run } = await cluster.snapshot();
      const commands = run.journal.filter(({ command }) => command.type === 'propose').length;
      expect(marks.filter(({ kind, text }) => kind === 'command' && text.includes('propose'))).toHaveLength(commands);
      expect(problems).toEqual([]);
      await cluster.close();
    }
  });

  it('the cluster reports every command and its position to the main thread', async () => {
    const { header } = wildRun(5, 1);
    const { cluster } = await startCluster(header);
    const told: Run['journal'][number][] = [];
    let end: RunPlace = START;
    cluster.onJournal = (entries, mark) => {
      told.push(...entries);
      end = mark.end;
    };
    for (let i = 1; i <= 5; i++) {
      const place = await cluster.command({ type: 'propose', node: 1 });
      expect(told.at(-1)).toEqual({ ...place, command: { type: 'propose', node: 1 } });
      await cluster.runUntil(i * 100_000);
    }
    expect(told).toEqual((await cluster.run()).journal);
    await cluster.setPlayback({ playing: true, speed: 'max' });
    while (end.at <= 5_000_000) await new Promise((resume) => setTimeout(resume, 10));
  });

  it('a run can be inspected, forked onto new threads and compared with its original', SLOW, async () => {
    const { replayer, news } = startReplayer();
    const { header } = wildRun(6, 1);
    await replayer.load({ header, journal: [] }, START, { run: 1 });
    const first = await startCluster(header, { replayer: replayer.port() });
    await giveRandomCommands(first.cluster, 6, header, 20);
    const was = await first.cluster.snapshot();
    await news(({ exactness }) => exactness.state === 'exact' && exactness.checked === was.end.seq);
    await first.cluster.close();

    const seq = Math.floor(was.end.seq / 2);
    const moment = await replayer.seek(seq, 20, 20);
    expect([moment.run, moment.events.count, moment.ahead.count]).toEqual([1, 20, 20]);
    expect([...readEvents(moment.events)].at(-1)!.seq).toBe(seq - 1);
    const stepped = new InlineCluster(header);
    finish(
      replayTo(
        stepped,
        was.run.journal.filter((entry) => entry.seq < seq),
        { at: moment.at, seq },
      ),
    );
    expect(await replayer.inspect(seq, 1)).toEqual(stepped.inspect(1));

    const fork = await replayer.checkpointAt(seq);
    const loaded = await replayer.load(fork.run, fork.end, { run: 2 });
    expect(loaded).toMatchObject({ ...fork.end, divergence: null });
    const { cluster } = await startCluster(header, { run: 2, resume: fork, replayer: replayer.port(), observe: true });
    expect(await (await watch(cluster, header)).world()).toEqual(fork.world);
    await cluster.command({ type: 'network', settings: { loss: { probability: 0.4 } } });
    await giveRandomCommands(cluster, 7, header, 15);
    const now = await cluster.snapshot();
    const last = await news(
      ({ run, exactness }) => run === 2 && exactness.state === 'exact' && exactness.checked === now.end.seq,
    );
    expect(last.exactness.divergence).toBeNull();
    expect(replay(now.run, now.end.at).digest.length).toBe(now.digest.length);

    const shares: number[] = [];
    const options = { onProgress: (share: number) => shares.push(share) };
    const branches = [
      { id: 1, run: was.run, end: was.end },
      { id: 2, run: now.run, end: now.end },
    ] as const;
    const compared = await replayer.compare(...branches, options);
    expect(compared).toMatchObject({ a: 1, b: 2 });
    expect(compared.results.b.periods).toEqual(await replayer.periods(now.end, 0));
    expect(compared.results.a.periods).not.toEqual(compared.results.b.periods);

    expect(await replayer.load(was.run, was.end, { run: 3 })).toMatchObject({ ...was.end, digest: was.digest });
  });

  it('a replayer that loaded another run can follow the live run again', SLOW, async () => {
    const { replayer, news } = startReplayer();
    const { header } = wildRun(8, 1);
    await replayer.load({ header, journal: [] }, START, { run: 1 });
    const { cluster } = await startCluster(header, { replayer: replayer.port() });
    await giveRandomCommands(cluster, 8, header, 5);
    const before = await cluster.snapshot();
    await replayer.load({ header, journal: [] }, START, { run: 2 });
    await replayer.load(before.run, before.end, { run: 1 });
    await giveRandomCommands(cluster, 9, header, 5);
    cluster.follow(replayer.port());
    await giveRandomCommands(cluster, 10, header, 5);
    const { events } = await cluster.status();
    const last = await news(
      ({ run, exactness }) => run === 1 && exactness.checked === events && exactness.state !== 'checking',
    );
    expect(last.exactness).toEqual({ state: 'exact', checked: events, divergence: null });
  });
});

describe('a nondeterministic protocol', () => {
  const header = createHeader(protocolNamed('paxos'), { nodes: 3, seed: 1 });

  it('the replayer reports the first event that differs, in both versions', async () => {
    const describe = ({ event }: { readonly event: { readonly type: string } }) => JSON.stringify(event);
    const { replayer, news } = startReplayer({ worker: testEntry('dicey-replayer'), describe });
    await replayer.load({ header, journal: [] }, START, { run: 1 });
    const workers = { ...realWorkers, node: testEntry('dicey-node') };
    const { cluster } = await startCluster(header, { workers, replayer: replayer.port() });
    await cluster.runUntil(20_000_000);
    const { exactness, seq } = await news(({ exactness: { state } }) => state === 'diverged');
    const { divergence, checked } = exactness;
    expect(divergence).not.toBeNull();
    expect([checked, seq]).toEqual([divergence!.seq, divergence!.seq]);
    const [happened, replayed] = [divergence!.happened, divergence!.replayed].map((text) => JSON.parse(text!));
    expect(happened).toMatchObject({ seq: divergence!.seq, type: 'note', text: expect.stringContaining('rolled') });
    expect(replayed).toMatchObject({ seq: divergence!.seq, type: 'note', text: expect.stringContaining('rolled') });
    expect(happened.text).not.toBe(replayed.text);
    await cluster.runUntil(21_000_000);
    expect((await replayer.seek(divergence!.seq, 10, 10)).ahead.count).toBe(0);
    await expect(replayer.seek(divergence!.seq + 1, 10, 10)).rejects.toThrow('has not been compared');
  });

  it('replaying a nondeterministic protocol gives a different digest', () => {
    const once = new InlineCluster(header, { protocol: nondeterministicPaxos });
    once.runUntil(20_000_000);
    expect(replay(once.run(), 20_000_000, { protocol: nondeterministicPaxos }).digest).not.toBe(once.digest);
  });
});

describe('replayer failures', () => {
  it('impossible, cancelled and late requests are rejected instead of hanging', async () => {
    const { replayer } = startReplayer();
    await expect(replayer.seek(0, 0, 0)).rejects.toThrow(ReplayerRequestError);
    const { header } = wildRun(11, 1);
    const far = { at: 3_000_000_000_000, seq: 1_000_000_000 };
    const controller = new AbortController();
    const shares: number[] = [];
    const load = replayer.load({ header, journal: [] }, far, {
      run: 1,
      signal: controller.signal,
      onProgress: (share) => {
        shares.push(share);
        controller.abort();
      },
    });
    await expect(load).rejects.toMatchObject({ cancelled: true });
    expect(shares.length).toBeGreaterThan(0);
    expect((await replayer.seek(10, 5, 5)).seq).toBe(10);
    await replayer.close();
    await expect(replayer.seek(0, 0, 0)).rejects.toThrow('closed');
  });

  it('running out of memory is reported once and rejects every pending request', SLOW, async () => {
    const { replayer } = startReplayer({ heapMb: 10 });
    const problems: string[] = [];
    replayer.onProblem = ({ detail }) => problems.push(detail);
    const header = createHeader(protocolNamed('paxos'), { nodes: 7, seed: 1, client: { interval: 1000 } });
    const load = replayer.load({ header, journal: [] }, { at: 3_000_000_000, seq: 100_000_000 }, { run: 1 });
    const seek = replayer.seek(1, 0, 0);
    await expect(load).rejects.toThrow('out of memory');
    await expect(seek).rejects.toThrow(ReplayerRequestError);
    expect(problems).toEqual([expect.stringContaining('out of memory')]);
  });
});
