/** An act keeps its meaning in other seeds, sizes and protocols. The facts come from each run's events. */
import { describe, expect, it } from 'vitest';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { replay } from '#cluster/inline/replay.ts';
import { periodsOf } from '#cluster/results/account.ts';
import { parseRunFile, runFileText } from '#cluster/run-file/run-file.ts';
import { aimPeriod, movePeriod } from '#features/experiments/repeat/edits.ts';
import { experimentOfRun } from '#features/experiments/repeat/from-run.ts';
import { unrunCommands } from '#scenario/waiting.ts';
import { isClient } from '#protocols/kit/protocol.ts';
import { SLOW } from '../../../support/tiers.ts';
import { breadth, sample } from '../../../support/breadth.ts';
import {
  DEMO,
  eventsOf,
  leaderAt,
  ofFile,
  outlineOf,
  playSeed,
  S,
  User,
  varied,
} from '../../../support/experiments.ts';

const SEEDS = Array.from({ length: breadth(4, 40) }, (_, i) => i + 1);
const LOGS = ['raft', 'multipaxos', 'zab'];
const servers = (nodes: readonly number[]) => nodes.filter((node) => !isClient(node));
const smallest = (groups: readonly (readonly number[])[]) =>
  groups.map(servers).sort((a, b) => a.length - b.length)[0]!;

function leaderDragged(protocol = 'raft', fields = ''): User {
  const user = new User(`protocol: ${protocol}\n${fields}`).at(20);
  return user.drag([user.leader]).at(35).heal().at(45);
}

it.each(sample(LOGS, 0))(
  '%s: the server that is cut off leads at that moment, and its island is the second',
  (protocol) => {
    const experiment = leaderDragged(protocol).repeat();
    expect(outlineOf(experiment)).toEqual([
      '0 All five together: all',
      '20 The leader cut off: the others | the leader',
      '35 Healed: all',
    ]);
    for (const seed of SEEDS) {
      const { events, periods } = playSeed(experiment, seed);
      const [split] = eventsOf(events, 'partition');
      expect(smallest(split!.groups)).toEqual([leaderAt(events, split!)]);
      expect(periods[1]!.islands[1]!.nodes).toEqual(smallest(split!.groups));
    }
  },
);

describe('in other seeds', SLOW, () => {
  it('by names, the same server is cut off, whoever leads', () => {
    const user = leaderDragged();
    const dragged = smallest((user.cluster.run().journal[0]!.command as { groups: number[][] }).groups);
    const experiment = aimPeriod(user.repeat(), 1, 'names');
    expect(experiment.periods[1]!.title).toBe(`n${dragged[0]} cut off`);
    const hits = SEEDS.map((seed) => {
      const { events } = playSeed(experiment, seed);
      const [split] = eventsOf(events, 'partition');
      expect(smallest(split!.groups)).toEqual(dragged);
      return leaderAt(events, split!) === dragged[0];
    });
    expect(hits).toContain(false);
  });

  it('drags one after another spare whoever leads, and are one period in every seed', () => {
    const user = new User('protocol: raft').at(20);
    const [a, b] = user.followers as [number, number];
    const experiment = user.drag([a]).at(20.01).drag([b], a).at(30).repeat();
    expect(experiment.periods).toHaveLength(2);
    // Far enough apart for the account to separate them.
    const script = experiment.header.script!.map((one, i) => ({ ...one, at: (20 + 4 * i) * S }));
    for (const seed of SEEDS) {
      const { events, records, periods, all, cluster } = playSeed(
        { ...experiment, header: { ...experiment.header, script } },
        seed,
      );
      const last = eventsOf(events, 'partition')[1]!;
      expect(smallest(last.groups)).toHaveLength(2);
      expect(smallest(last.groups)).not.toContain(leaderAt(events, last));
      expect([all.length, periodsOf(cluster.run().header, records, 30 * S).length]).toEqual([2, 3]);
      expect(periods[1]!.islands[1]!.nodes).toEqual(smallest(last.groups));
    }
  });

  it.each(sample(LOGS, 0))(
    '%s: each crash hits whoever leads, even a second time, and each restart follows it',
    (protocol) => {
      const user = new User(`protocol: ${protocol}\nnodes: 3`);
      for (const at of [20, 45, 70]) {
        const { leader } = user.at(at);
        user
          .crash(leader)
          .at(at + 15)
          .restart(leader);
      }
      const experiment = user.at(100).repeat();
      expect(experiment.periods.slice(1, 3).map(({ title }) => title)).toEqual([
        'The leader crashed',
        'The former leader restarted',
      ]);
      for (const seed of SEEDS) {
        const { events, periods } = playSeed(experiment, seed);
        const crashes = eventsOf(events, 'crash');
        expect(crashes.map(({ node }) => node)).toEqual(crashes.map((crash) => leaderAt(events, crash)));
        expect(
          eventsOf(events, 'start')
            .filter(({ at }) => at > 0)
            .map(({ node }) => node),
        ).toEqual(crashes.map(({ node }) => node));
        expect(periods).not.toContain(null);
      }
    },
  );

  it('a second drag waits for the new leader, and does not take the one that is cut off', () => {
    const user = new User('protocol: raft').at(20);
    user.drag([user.leader]).at(35);
    const experiment = movePeriod(user.drag([user.leader]).at(50).repeat(), 2, 20.5 * S);
    for (const seed of SEEDS) {
      const { events, periods } = playSeed(experiment, seed);
      const [first, second] = eventsOf(events, 'partition');
      expect(second!.at).toBe(eventsOf(events, 'lead').find(({ on, at }) => on && at > first!.at)!.at);
      expect(
        periods[2]!.islands
          .slice(1)
          .map((row) => row!.nodes[0])
          .sort(),
      ).toEqual([leaderAt(events, first!), leaderAt(events, second!)].sort());
    }
  });

  it('an act waits for a leader, later acts move with it, and the run replays from a file and from a checkpoint', () => {
    const experiment = movePeriod(leaderDragged().repeat(), 1, 0.1 * S);
    for (const seed of SEEDS) {
      const { events, cluster } = playSeed(experiment, seed);
      const [split, heal] = eventsOf(events, 'partition');
      expect(split!.at).toBe(eventsOf(events, 'lead')[0]!.at);
      expect(heal!.at - split!.at).toBe(34.9 * S);
      const end = { at: cluster.now, seq: events.length };
      const text = runFileText({
        title: 'T',
        app: '',
        run: cluster.run(),
        end,
        digest: cluster.digest,
        marks: [],
        expect: null,
      });
      const { run } = parseRunFile(text, 'repeat.synod');
      // The script itself has to heal at the right time, after a replay of the first command alone.
      const half = replay({ ...run, journal: run.journal.slice(0, 1) }, 20 * S);
      const resumed = InlineCluster.resume(half.run(), half.checkpoint());
      resumed.runUntil(experiment.until);
      expect(resumed.digest).toBe(cluster.digest);
    }
  });

  it('a later repair reaches the server that has the fault', () => {
    const user = new User('protocol: raft').at(20);
    const { leader } = user;
    const setClock = (node: number, rate: number) =>
      user.give({
        type: 'link',
        from: node,
        to: 'all',
        both: true,
        settings: rate === 0 ? null : { loss: { probability: 1 } },
      });
    setClock(leader, 1).at(35);
    user.crash(user.leader).at(45);
    const experiment = setClock(leader, 0).at(50).repeat();
    for (const seed of SEEDS) expect(playSeed(experiment, seed).cluster.scheduler.router.overriddenLinks()).toEqual([]);
  });

  it('if no leader is elected, an act aimed at the leader never runs, and neither do later acts', () => {
    const { periods, events, cluster } = playSeed(varied(leaderDragged().repeat(), 'loss', '100%'), 1);
    expect(eventsOf(events, 'partition')).toEqual([]);
    expect(periods.map((period) => period !== null)).toEqual([true, false, false]);
    expect(unrunCommands(cluster.run(), cluster.scheduler.scriptProgress(), cluster.now).timed).toEqual([
      '"partition" at 20 s never ran: it waited too long for a leader',
      '"partition" at 35 s never ran: an earlier command waited too long for a leader',
    ]);
  });

  it.each(['regions: three-continents', 'links: [{ from: n5, both: true, settings: { latency: 900 ms } }]'])(
    'with %s, a drag hits the same server',
    (fields) => {
      const experiment = leaderDragged('raft', fields).repeat();
      expect(experiment.periods[1]!.aim).toBe('names');
      const short = { ...experiment, until: 21 * S };
      const cut = SEEDS.map((seed) => smallest(eventsOf(playSeed(short, seed).events, 'partition')[0]!.groups));
      expect(new Set(cut.flat()).size).toBe(1);
    },
  );

  it('a scenario’s names are hit as written, even after the user has dragged the leader', () => {
    const experiment = leaderDragged('raft', 'commands: [{ at: 40 s, type: crash, node: n2 }]').repeat();
    for (const seed of SEEDS)
      expect(eventsOf(playSeed(experiment, seed).events, 'crash').map(({ node }) => node)).toEqual([2]);
  });

  it('the islands of a scenario’s leader and follower are matched by their roles', () => {
    const experiment = ofFile(
      'protocol: raft\ncommands: [{ at: 20 s, type: partition, groups: [[leader], [follower], [n1, n2, n3, n4, n5]] }]',
      22,
    );
    const labels = experiment.periods[1]!.islands.map(({ label }) => label);
    expect(labels.toSorted()).toEqual(['a follower', 'the leader', 'the others']);
    for (const seed of SEEDS) {
      const { events, periods } = playSeed(experiment, seed);
      expect(periods[1]!.islands[labels.indexOf('the leader')]!.nodes).toEqual([
        leaderAt(events, eventsOf(events, 'partition')[0]!),
      ]);
      expect(periods[1]!.islands[0]!.nodes).toHaveLength(3);
    }
  });

  it('the run of a repeat can be repeated again', () => {
    const experiment = leaderDragged().repeat();
    for (const seed of SEEDS) {
      const { cluster, events } = playSeed(experiment, seed);
      const again = experimentOfRun(cluster.run(), { at: cluster.now, seq: events.length });
      expect(outlineOf(again)).toEqual(outlineOf(experiment));
      expect(playSeed(again, 7).cluster.digest).toBe(playSeed(experiment, 7).cluster.digest);
    }
  });
});

describe('in other sizes', SLOW, () => {
  const twoAway = () =>
    new User(`protocol: paxos\n${DEMO}`).at(5).drag([4]).at(5.001).drag([5], 4).at(15).heal().at(20).repeat();

  it.each([3, 4, 9])('two of %i servers are cut off, and keep their row', (size) => {
    const { events, periods } = playSeed(varied(twoAway(), 'servers', size), 1);
    const [first, second] = eventsOf(events, 'partition');
    const away = second!.groups.find((group) => group.includes(smallest(first!.groups)[0]!))!;
    expect([away.length, second!.groups.flat().length]).toEqual([2, size]);
    expect(periods[1]!.islands[1]!.nodes).toEqual(away);
    expect(periods[1]!.got).toBe(`2 of ${size} cut off`);
  });

  it('a size that leaves nobody behind is refused', () => {
    expect(() => varied(twoAway(), 'servers', 2)).toThrow('the acts single out 2 servers');
  });

  it.each([3, 7])('the leader of %i servers is cut off', (size) => {
    const experiment = varied(leaderDragged().repeat(), 'servers', size);
    for (const seed of SEEDS) {
      const { events, periods } = playSeed(experiment, seed);
      const [split] = eventsOf(events, 'partition');
      expect(periods[1]!.islands[1]!.nodes).toEqual([leaderAt(events, split!)]);
    }
  });

  it('cuts that make an island make one of that size, whatever the number of servers', () => {
    const links = [4, 5].flatMap((a) =>
      [1, 2, 3].flatMap((b) => [
        { from: a, to: b },
        { from: b, to: a },
      ]),
    );
    const experiment = new User(`protocol: paxos\n${DEMO}`).at(5).give({ type: 'cut', links }).at(10).repeat();
    for (const size of [3, 8]) {
      const { islands } = playSeed(varied(experiment, 'servers', size), 1).periods[1]!;
      expect(islands.map((row) => row!.nodes.length)).toEqual([size - 2, 2]);
    }
  });

  it.each([3, 7])('a region that is cut off keeps its row among %i servers', (size) => {
    const fields =
      'protocol: raft\nregions: three-continents\ncommands: [{ at: 8 s, type: cut-off-region, region: Europe }]';
    const { periods, cluster } = playSeed(varied(ofFile(fields, 9), 'servers', size), 1);
    const europe = cluster.run().header.regions!.find(({ name }) => name === 'Europe')!;
    expect(periods[1]!.islands[1]!.nodes).toEqual(servers(europe.nodes));
  });

  it('a dragged non-voting member is one at every size', () => {
    const experiment = new User('protocol: raft\nnodes: 4\nnonVoting: [n4]').at(15).drag([4]).at(17).repeat();
    const { events, cluster } = playSeed(varied(experiment, 'servers', 6), 1);
    expect(smallest(eventsOf(events, 'partition')[0]!.groups)).toEqual(cluster.run().header.nonVoting);
  });
});

describe('in other protocols', SLOW, () => {
  const askedOn = (experiment: Parameters<typeof playSeed>[0]) =>
    playSeed(experiment, 1).periods[1]!.islands.map((row) => row!.asked + row!.earlier.waiting > 0);

  it.each(LOGS)('%s has a client on each island on which Paxos was asked', (protocol) => {
    const experiment = new User(`protocol: paxos\n${DEMO}`).at(20).drag([4, 5]).at(35).repeat();
    expect(askedOn(experiment)).toEqual([true, true]);
    expect(askedOn(varied(experiment, 'protocol', protocol))).toEqual([true, true]);
  });

  it.each([true, false])('Paxos asks on the dragged island only if a client was there: %s', (hasClient) => {
    const user = new User('protocol: raft').at(20);
    const experiment = user
      .drag([...user.followers.slice(0, 2), ...(hasClient ? [17] : [])])
      .at(35)
      .repeat();
    expect(askedOn(varied(experiment, 'protocol', 'paxos'))).toEqual([true, hasClient]);
  });

  it('Paxos is asked only where the coordinator of two-phase commit was', () => {
    const experiment = new User(`protocol: twophase\n${DEMO}`).at(5).drag([4, 5]).at(20).repeat();
    expect(askedOn(varied(experiment, 'protocol', 'paxos'))).toEqual([true, false]);
  });

  it('an act that the protocol lacks is refused', () => {
    const start = () => new User('protocol: raft').at(10);
    const paxosOf = (user: User) => () => varied(user.at(12).repeat(), 'protocol', 'paxos');
    expect(paxosOf(start().drag([16]))).toThrow('“c1 cut off” moves only clients');
    expect(paxosOf(start().crash(16))).toThrow('"crash" at 10 s is for c1');
    expect(paxosOf(start().give({ type: 'configure', config: { preVote: false } }))).toThrow('is for Raft only');
  });

  it('the user’s proposal is asked on its island', () => {
    const user = new User('protocol: paxos')
      .at(20)
      .drag([4, 5])
      .at(21)
      .give({ type: 'propose', node: 5, value: 'red' });
    expect(askedOn(varied(user.at(30).repeat(), 'protocol', 'raft'))).toEqual([false, true]);
  });

  it('another log’s leader is cut off, and in two-phase commit the coordinator', () => {
    const experiment = leaderDragged().repeat();
    const { events } = playSeed(varied(experiment, 'protocol', 'multipaxos'), 1);
    const [split] = eventsOf(events, 'partition');
    expect(smallest(split!.groups)).toEqual([leaderAt(events, split!)]);
    expect(playSeed(varied(experiment, 'protocol', 'Two-phase commit'), 1).periods[1]!.islands[1]!.nodes).toEqual([1]);
  });
});
