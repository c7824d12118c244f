/**
 * The law Patience. If all requests are made at one moment and none fails, running the same seeds for longer
 * contradicts no stated time to answer, and moves no star for it to another cluster. Whenever requests are made, the
 * median that they turn out to have is not below one that was stated as *over*.
 */
import { expect, test } from 'vitest';
import type { Estimate } from '#cluster/results/latencies.ts';
import { latencyIn } from '#cluster/results/summary.ts';
import { columnNamed } from '#features/experiments/compare/columns.ts';
import { QUARTILES, type Quartiles } from '#features/experiments/compare/ranking.ts';
import { ComparedCluster } from '#features/experiments/compare/run/cluster.ts';
import { WINNER_SEEDS_MIN } from '#features/experiments/compare/spread.ts';
import { summariseRepeats } from '#features/experiments/compare/summary.ts';
import { sweepIn } from '#features/experiments/sweep/read.ts';
import { SweepResults } from '#features/experiments/sweep/results.ts';
import { protocols } from '#protocols/kits.ts';
import { requestsIn } from '#test/property/cluster/results/accounts/recount.ts';
import { breadth } from '#test/support/breadth.ts';
import { reportedJson } from '#test/support/reported.ts';
import { played, runOf } from '#test/support/scenarios.ts';
import { SLOW, slowUnless } from '#test/support/tiers.ts';
import { createRandom, nextInteger } from '#util/random.ts';

const ASKED_MS = 10_000;
const WAITS_MS = [300, 1000, 2500, 5000, 9000, 20_000, 60_000];
const SCENARIOS = breadth(5, 20);

/** Two clusters get the same requests, and each a network and a fault of its own. No asker crashes. */
function scenarioOf({ name, clients }, seed: number): string {
  const random = createRandom(seed);
  const draw = (min: number, max: number) => nextInteger(random, min, max);
  // Two-phase commit aborts if a vote is lost or late, so its faults are delays, and its coordinator is patient.
  const canAbort = name === 'twophase';
  const faults = [
    [
      { type: 'link', from: 3, settings: { latency: `1-${draw(2, 6)} s` } },
      { type: 'link', from: 3, settings: { latency: '100 ms' } },
    ],
    [
      { type: 'network', settings: { loss: `${draw(20, 60)} %` } },
      { type: 'network', settings: { loss: 0 } },
    ],
    [
      { type: 'partition', groups: [[1], [2, 3]] },
      { type: 'partition', groups: [[1, 2, 3]] },
    ],
    [
      { type: 'crash', node: 3 },
      { type: 'restart', node: 3 },
    ],
  ];
  const compare = ['A', 'B'].map((title) => {
    const [fault, repair] = faults[canAbort ? 0 : draw(0, 3)];
    const latency = draw(20, 500);
    return {
      title,
      protocol: name,
      config: canAbort ? { patience: '30 s' } : clients > 0 ? { load: { sessions: 0 } } : {},
      commands: [
        { at: '0 s', type: 'network', settings: { latency: `${latency}-${2 * latency} ms` } },
        { at: `${ASKED_MS + draw(-3000, 1000)} ms`, ...fault },
        { at: `${ASKED_MS + draw(3000, 30_000)} ms`, ...repair },
      ],
    };
  });
  const commands = Array.from({ length: draw(1, 3) }, (_, i) => ({
    at: `${ASKED_MS} ms`,
    ...(clients > 0
      ? {
          type: 'request',
          node: `c${i + 1}`,
          request: { type: 'operate', operation: { type: 'put', key: 'x', value: `v${i}` } },
        }
      : { type: 'propose', node: canAbort ? 1 : draw(1, 2), value: `v${i}`, ...(canAbort && { slot: i + 1 }) }),
  }));
  return JSON.stringify({
    synod: 1,
    title: 'Patience',
    compare,
    nodes: 3,
    ...(clients > 0 && { clients: 3 }),
    commands,
  });
}

/** Plays a scenario, and returns what is stated after each wait: every time by its name, and who has the star. */
function statementsOf(text: string, seed: number) {
  const sweep = sweepIn(text, 'a.yaml', { vary: { jitter: [0] }, seeds: WINNER_SEEDS_MIN });
  const starts = sweep.cells.map(({ start }) => start);
  const seeds = Array.from({ length: sweep.seeds }, (_, i) =>
    starts.map(
      ({ title, header }) =>
        new ComparedCluster({ title, header: { ...header, seed: 100 * seed + i }, expected: null }),
    ),
  );
  return WAITS_MS.map((wait) => {
    const until = (ASKED_MS + wait) * 1000;
    const times = new Map<string, Estimate>();
    const state = (name: string, time?: Estimate | null) => time && times.set(name, time);
    const stateAll = (name: string, all: Quartiles) =>
      QUARTILES.forEach((one) => state(`${name} ${one}`, all && { us: all[one], open: all.bounds.includes(one) }));
    const swept = new SweepResults(sweep);
    for (const [i, run] of seeds.flat().entries()) {
      run.runUntil(until);
      const measured = run.measured();
      swept.addMeasured(i, measured);
      state(`run ${i} p99`, measured.p99);
      for (const figure of ['median', 'max'] as const) state(`run ${i} ${figure}`, latencyIn(measured.service, figure));
      for (const { from, islands } of run.measures.periods(until))
        for (const { nodes, latency, failed, earlier } of islands) {
          expect(failed + earlier.failed, text).toBe(0);
          for (const figure of ['median', 'worst']) state(`row ${i} ${from} ${nodes} ${figure}`, latency?.[figure]);
        }
    }
    const results = seeds.map((runs) => ({ measured: runs.map((run) => run.measured()) }));
    const { spreads, wins } = summariseRepeats(starts, results);
    spreads.forEach(({ latency }, i) => stateAll(`comparison ${i}`, latency));
    swept.report(columnNamed('latency')).points.forEach(({ statistics }, i) => stateAll(`sweep ${i}`, statistics));
    return { wait, times, star: wins.findIndex((ids) => ids.includes('latency')) };
  });
}

/** @param seen receives the kinds of statement that were compared */
function expectConsistent(protocol, seed: number, seen: Set<string>): void {
  const text = scenarioOf(protocol, seed);
  const all = statementsOf(text, seed);
  const contradictions = all.slice(1).flatMap(({ wait, times }, i) =>
    [...all[i].times].flatMap(([name, before]) => {
      const after = times.get(name);
      seen.add(`${name.split(' ')[0]} ${before.open ? 'bound' : 'figure'}`);
      const holds = after && (before.open ? after.us >= before.us : !after.open && after.us === before.us);
      return holds ? [] : { name, wait, before, after };
    }),
  );
  expect(contradictions, text).toEqual([]);
  const stars = all.map(({ star }) => star).filter((star) => star >= 0);
  expect(new Set(stars).size, text).toBeLessThan(2);
  if (stars.length > 1) seen.add('star');
}

test('a longer run of one scenario contradicts no time to answer', () => {
  const seen = new Set<string>();
  expectConsistent(protocols[0], 1, seen);
  expect(seen.size).toBeGreaterThan(0);
});

for (const protocol of protocols)
  test(`longer runs of ${protocol.name} contradict no time to answer, and move no star`, SLOW, () => {
    const seen = new Set<string>();
    for (let seed = 1; seed <= SCENARIOS; seed++) expectConsistent(protocol, seed, seen);
    const kinds = ['run', 'row', 'comparison', 'sweep'].flatMap((kind) => [`${kind} bound`, `${kind} figure`]);
    expect(seen).toEqual(new Set([...kinds, 'star']));
  });

/** A minority is asked at random times, by proposers or clients of its own, and answers after the heal at 60 s. */
function staggeredScenario({ name, clients }, seed: number): string {
  const random = createRandom(seed);
  const asks = Array.from({ length: nextInteger(random, 2, 4) }, (_, i) => ({
    at: `${nextInteger(random, 11_000, 59_000)} ms`,
    ...(clients > 0
      ? { type: 'request', node: `c${i + 1}`, request: { type: 'operate', operation: `put x = v${i}` } }
      : { type: 'propose', node: name === 'twophase' ? 1 : nextInteger(random, 1, 2), value: `v${i}`, slot: i + 1 }),
  }));
  const askers = clients > 0 ? ['c1', 'c2', 'c3', 'c4'] : [];
  // A lost vote would abort a transaction, so there the fault is a delay.
  const [fault, repair] =
    name === 'twophase'
      ? ['55 s', '100 ms'].map((latency) => ({ type: 'link', from: 3, settings: { latency } }))
      : [
          [
            [1, 2, ...askers],
            [3, 4, 5],
          ],
          [[1, 2, 3, 4, 5, ...askers]],
        ].map((groups) => ({ type: 'partition', groups }));
  return JSON.stringify({
    synod: 1,
    title: 'Patience',
    protocol: name,
    seed,
    nodes: 5,
    ...(clients > 0 && { clients: 4, config: { load: { sessions: 0 } } }),
    ...(name === 'twophase' && { config: { patience: '60 s' } }),
    commands: [{ at: '10 s', ...fault }, ...asks, { at: '60 s', ...repair }],
    until: '120 s',
  });
}

for (const protocol of protocols)
  test(
    `in ${protocol.name}, a bound holds for requests made at different times`,
    slowUnless(protocol.name === 'paxos'),
    () => {
      let belowLongest = 0;
      for (let seed = 1; seed <= breadth(2, 40); seed++) {
        const text = staggeredScenario(protocol, seed);
        const run = runOf(text);
        const requests = requestsIn(protocol.name, reportedJson(played(run)).events);
        expect(
          requests.filter(({ fate }) => fate !== 'won'),
          text,
        ).toEqual([]);
        const cluster = new ComparedCluster({ title: '', header: run.header, expected: null });
        for (let until = 15e6; until <= 70e6; until += 5e6) {
          cluster.runUntil(until);
          const { service, median, p99 } = cluster.measured();
          const rows = cluster.measures.periods(until)[1]!.islands.flatMap(({ latency }) => latency ?? []);
          const times = requests
            .flatMap(({ ask, end }) => (ask.at <= until ? end.at - ask.at : []))
            .sort((a, b) => a - b);
          for (const [share, stated] of [
            [0.5, [median, latencyIn(service, 'median'), ...rows.map((row) => row.median)]],
            [0.99, [p99]],
            [1, [latencyIn(service, 'max'), ...rows.map((row) => row.worst)]],
          ] as const)
            for (const { us } of stated.filter((one) => one?.open))
              expect(times[Math.ceil(share * times.length) - 1], text).toBeGreaterThanOrEqual(us);
          if (median?.open && median.us < p99!.us) belowLongest++;
        }
      }
      expect(belowLongest).toBeGreaterThan(0);
    },
  );
