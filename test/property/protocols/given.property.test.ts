/** The rules for given states accept every reachable state and none that causes a false alarm. */
import { describe, expect, it } from 'vitest';
import { checkHistory } from '#cluster/checks/linearizability/check.ts';
import { watchHistory } from '#cluster/checks/linearizability/history-watch.ts';
import { checkGiven, givenKitOf, givenProtocols, givenReach } from '#cluster/setup/given.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { finish, replayTo } from '#cluster/inline/replay.ts';
import { createHeader } from '#cluster/setup/run.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { checkersOf } from '#protocols/proofs.ts';
import { createRandom, nextInteger, nextItem } from '#util/random.ts';
import { breadth, LONG } from '#test/support/breadth.ts';
import { eventsOf } from '#test/support/events.ts';
import { drawGivenHeader, sampleHeader, injectFaults, stateOnDisks } from '#test/support/given.ts';
import { SLOW } from '#test/support/tiers.ts';

const RUNS = breadth(60, 250);

describe.each(givenProtocols.map(({ name }) => name))('given states of %s', (protocol) => {
  it('every checker can start from a given state, and the examples are reachable', () => {
    expect(checkersOf(protocol).filter(({ seed }) => seed === undefined)).toEqual([]);
    const { examples, toRow, fromRow } = givenKitOf(protocol).form;
    for (const { state } of examples) {
      const servers = Object.values(state);
      expect(servers.map(toRow).map(fromRow)).toEqual(servers);
      const header = createHeader(protocolNamed(protocol), { nodes: servers.length, seed: 1, given: state });
      const found = givenReach(header);
      const history = found.type === 'reachable' && found.history().steps;
      expect([header.given, history]).toEqual([expect.any(Object), expect.any(Array)]);
    }
  });

  it('the disks of a real run are never refused or called unreachable', SLOW, () => {
    const seen = new Map<string, string>();
    for (let seed = 1; seed <= RUNS / 2; seed++) {
      const random = createRandom(seed);
      const header = sampleHeader(protocol, random, nextInteger(random, 2, 5));
      const cluster = new InlineCluster(header, { checks: false });
      // Lets every server make its first save. One that crashed earlier would have to rejoin, but the rules for given
      // states assume fixed members.
      cluster.runUntil(1);
      for (const _ of injectFaults(cluster, random, 14)) {
        const given = stateOnDisks(cluster);
        if (given === null) continue;
        const text = JSON.stringify([given, header.config]);
        if (seen.has(text)) continue;
        expect(() => checkGiven({ ...header, given }), text).not.toThrow();
        const { type } = givenReach({ ...header, given });
        expect(type, text).not.toBe('unreachable');
        seen.set(text, type);
      }
    }
    const reachable = [...seen.values()].filter((type) => type === 'reachable').length;
    if (LONG) console.info(`${protocol}: ${reachable} of ${seen.size} states of real runs are decided`);
    expect(reachable).toBeGreaterThan(Math.max(RUNS * 3, seen.size * 0.9));
  });

  it('the fuzzer draws no unreachable state, and its disks convert back to the same state', () => {
    const { sample: sampleState, read, fromDisks } = givenKitOf(protocol);
    // Multi-Paxos renames the commands.
    const unnamed = (state: unknown): string => JSON.stringify(state).replaceAll(/"[A-Z]+@/g, '"@');
    for (let seed = 1; seed <= RUNS; seed++) {
      const random = createRandom(seed);
      const header = sampleHeader(protocol, random, nextInteger(random, 1, 5));
      const { nodes, config } = header;
      const given = sampleState(random, nodes, config);
      expect(givenReach({ ...header, given }).type, JSON.stringify(given)).not.toBe('unreachable');
      const { complete, disks } = read(given, nodes, config);
      const back = fromDisks(new Map(nodes.map((node) => [node, disks.get(node) ?? []])), config);
      expect(unnamed(back)).toBe(unnamed(complete));
    }
  });

  it('a run from an accepted state has no violations and replays exactly', SLOW, () => {
    let deciding = 0;
    for (let seed = 1; seed <= RUNS; seed++) {
      const random = createRandom(seed);
      const header = drawGivenHeader(protocol, random);
      const cluster = new InlineCluster(header);
      const { log, violations, journal } = cluster.scheduler;
      const recorder = watchHistory(log);
      finish(injectFaults(cluster, random, 10, protocol !== 'paxos'));
      const failures = eventsOf(log).filter((event) => event.type === 'crash' && event.error !== '');
      expect([...violations, ...failures], `seed ${seed}: ${JSON.stringify(header.given)}`).toEqual([]);
      expect(checkHistory(recorder.history()).type).toBe('linearizable');
      if (cluster.scheduler.slotNext > 1) deciding++;
      if (seed % 10 !== 0) continue;
      const again = new InlineCluster(header);
      expect(finish(replayTo(again, journal, { at: cluster.now, seq: log.seq }))).toBeNull();
      expect(again.digest).toBe(cluster.digest);
    }
    expect(deciding).toBeGreaterThan(RUNS / 2);
  });
});

/**
 * Our Raft leaders send whole batches, so this test uses a model of the paper's figure 2 instead. It sends one entry at
 * a time, which the states of figure 8 require.
 */
it('every state of the paper’s Raft is accepted as a given state, and not called unreachable', SLOW, () => {
  for (let seed = 1; seed <= RUNS * 2; seed++) {
    const random = createRandom(seed);
    const nodes = [1, 2, 3, 4, 5].slice(0, nextItem(random, [3, 3, 4, 5]));
    const servers = nodes.map((node) => ({ name: `n${node}`, term: 0, vote: 'none', log: [] as number[], leads: 0 }));
    const recency = (log: readonly number[]): number => (log.at(-1) ?? 0) * 1000 + log.length;
    for (let step = 0; step < 50; step++) {
      const one = nextItem(random, servers);
      const isLeader = one.leads > 0 && one.leads === one.term;
      if (!isLeader && nextInteger(random, 0, 1) === 0) continue;
      if (!isLeader) Object.assign(one, { term: one.term + 1, vote: one.name });
      else if (nextInteger(random, 0, 1) === 0) one.log.push(one.term);
      for (const other of servers.filter(({ term }) => term <= one.term && nextInteger(random, 0, 2) > +isLeader)) {
        if (other.term < one.term) Object.assign(other, { term: one.term, vote: 'none' });
        const differs = one.log.findIndex((term, at) => other.log[at] !== term);
        if (isLeader && differs >= 0) other.log = one.log.slice(0, differs + 1);
        if (!isLeader && other.vote === 'none' && recency(one.log) >= recency(other.log)) other.vote = one.name;
      }
      const votes = servers.filter(({ term, vote }) => term === one.term && vote === one.name);
      if (votes.length * 2 > nodes.length) one.leads = one.term;
      const given = Object.fromEntries(servers.map(({ name, term, vote, log }) => [name, { term, vote, log }]));
      const header = { protocol: 'raft', nodes, config: {}, given };
      expect(() => checkGiven(header), JSON.stringify(given)).not.toThrow();
      if (step % 10 === 9) expect(givenReach(header).type, JSON.stringify(given)).not.toBe('unreachable');
    }
  }
});

it.each([
  ['paxos', 'ballot-reused-after-restart', 'BallotsUnique'],
  ['paxos', 'any-reported-value', 'ShowsSafeAt'],
  ['paxos', 'value-nobody-wanted', 'Validity'],
  ['paxos', 'accept-without-ballot-check', 'P1a'],
  ['paxos', 'promise-hides-vote', 'PromiseTruthful'],
  ['multipaxos', 'ballot-reused-after-restart', 'BallotsUnique'],
  ['multipaxos', 'reported-votes-ignored', 'ShowsSafe'],
  ['multipaxos', 'no-op-over-a-reported-slot', 'NoOpOnlyInGaps'],
  ['multipaxos', 'value-nobody-wanted', 'Validity'],
  ['multipaxos', 'promise-hides-votes', 'Phase1b'],
  ['raft', 'logs-not-compared', 'Vote'],
  ['raft', 'older-terms-committed', 'CommittedByMajority'],
  ['raft', 'own-last-entry-committed', 'StateMachineSafety'],
  ['raft', 'log-cut-in-a-new-term', 'Append'],
  ['raft', 'previous-entry-not-checked', 'LogMatching'],
])('after a given state, the %s mutant %s still violates %s', SLOW, (protocol, mutant, wanted) => {
  const isCaught = Array.from({ length: 40 }, (_, at) => createRandom(at + 1)).some((random) => {
    const cluster = new InlineCluster({ ...drawGivenHeader(protocol, random), mutant });
    finish(injectFaults(cluster, random, 6));
    return cluster.scheduler.violations.some(({ check }) => check === wanted);
  });
  expect(isCaught).toBe(true);
});

it.each([
  [{ n1: { log: [1, 3] }, n2: { log: [1, 3] }, n3: { log: [2, 4] } }, /^Note: in the fields that you left out/],
  [{ n1: { log: [1] }, n2: { log: [1] } }, /^Term 1: /],
])('a history says so if it needs other votes than the run starts with: %j', (given, last) => {
  const found = givenReach(createHeader(protocolNamed('raft'), { nodes: 3, seed: 1, given }));
  expect(found.type === 'reachable' && found.history().steps.at(-1)).toMatch(last);
});
