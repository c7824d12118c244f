/**
 * The law *Accounts*: every request is asked in exactly one row, and is answered, failed or waiting. The rows equal a
 * count from the exported events, and every way to run a scenario gives the same figures.
 */
import { parse } from 'csv-parse/sync';
import { describe, expect, it } from 'vitest';
import { runScenario } from '#entry/library/run-scenario.ts';
import { periodsJson } from '#view/results/period-json.ts';
import { wholeStory } from '#test/support/view/whole-story.ts';
import { periodColumns, periodLines } from '#view/results/period-table.ts';
import { measureRun } from '#features/experiments/compare/run/repeat.ts';
import { executing } from '#features/fuzz/execute.ts';
import { sampleFuzzRun } from '#features/fuzz/fuzz-run.ts';
import { Replayer } from '#cluster/replayer/replayer.ts';
import { mutantsOf, protocolOf, protocols } from '#protocols/kits.ts';
import { storyNames } from '#scenario/library.ts';
import { finish, replay } from '#cluster/inline/replay.ts';
import { columnsOf } from '#util/graphemes.ts';
import { createRandom, nextInteger, nextItem, shuffled } from '#util/random.ts';
import { breadth, sample } from '#test/support/breadth.ts';
import { exported } from '#test/support/view/exported.ts';
import { primaryCopy, programRun } from '#test/support/programs/memory-programs.ts';
import { reported, reportedJson } from '#test/support/reported.ts';
import { MODES, sampleRun } from '#test/support/random/sampled-run.ts';
import { libraryRun, played, runOf } from '#test/support/scenarios.ts';
import { SLOW, slowUnless } from '#test/support/tiers.ts';
import { discardsIn } from './accounts/discards.ts';
import { campaignsIn, doubtsIn, islandsAfter, requestsIn, rowOf } from './accounts/recount.ts';

const SERVERS = [1, 2, 3, 4, 5];
const LOGS = ['raft', 'zab', 'multipaxos'];
const seeds = (count: number) => Array.from({ length: count }, (_, i) => i + 2);

/** A scenario whose acts all change something, and are more than two seconds apart. */
function sampleScenario(protocol: string, seed: number) {
  const random = createRandom(seed);
  const hasClients = protocols.find(({ name }) => name === protocol)!.clients > 0;
  const [a, b, c, d, e] = shuffled(random, [...SERVERS]);
  const around = SERVERS.filter((node) => node !== c).flatMap((node) => [
    { from: c, to: node },
    { from: node, to: c },
  ]);
  const faults = [
    [
      [
        [a, b, ...(hasClients ? [16] : [])],
        [c, d, e],
      ],
      [[a, b], [c], [d, e]],
      [SERVERS],
    ].map((groups) => ({ type: 'partition', groups })),
    [
      { type: 'crash', node: d },
      { type: 'restart', node: d },
    ],
    [{ type: 'cut', links: around }, { type: 'mend' }],
    ['30 %', '0 %'].map((loss) => ({ type: 'network', settings: { loss } })),
  ];
  let at = 0;
  const acts = faults.flat().map(() => ({
    at: (at += nextInteger(random, 2_100_000, 9_000_000)),
    ...nextItem(
      random,
      faults.filter(({ length }) => length > 0),
    ).shift(),
  }));
  const proposals = seeds(hasClients ? 0 : 8).map((i) => ({
    at: nextInteger(random, 0, at),
    type: 'propose',
    node: protocol === 'paxos' ? nextItem(random, [a, b, e]) : 1,
    value: `v${i}`,
    slot: nextInteger(random, 1, 4),
  }));
  const commands = [...acts, ...proposals].sort((one, other) => one.at - other.at);
  const fields = { ...(!hasClients && { client: {} }), transport: nextItem(random, ['packets', 'tcp']) };
  return {
    acts,
    scenario: { synod: 1, title: 'Accounts', protocol, nodes: 5, seed, ...fields, commands, until: at + 9_000_000 },
  };
}

function fuzzed(protocol: string, seed: number, mutant: string | null = null) {
  const { run, end } = finish(executing(sampleFuzzRun({ protocol, mutant, plan: 'full' }, seed)));
  return replay(run, end.at);
}

function expectRecount(cluster) {
  const { protocol, mutant } = cluster.scheduler.header;
  const { events, summary } = reportedJson(cluster);
  const facts = { events, requests: requestsIn(protocol, events), campaigns: campaignsIn(protocol, events, mutant) };
  const { periods, service } = summary;
  if (LOGS.includes(protocol)) expectDiscards(protocol, events, periods);
  for (const [index, { seq, from, to, islands }] of periods.entries()) {
    const end = periods[index + 1]?.seq ?? events.length;
    const past = events.slice(0, end);
    expect(to).toBe(events[end]?.at ?? summary.at);
    expect(
      islands
        .map(({ nodes }) => nodes)
        .filter(({ length }) => length > 0)
        .sort((a, b) => a[0] - b[0]),
    ).toEqual(islandsAfter(cluster.scheduler.header, past, from, to));
    for (const row of islands) {
      const { ballots, won, latency, longestWait, ...counts } = rowOf(
        facts,
        [...row.nodes, ...row.clients],
        seq,
        end,
        to,
      );
      const isByHand = past.findLast(({ type }) => type === 'byHand')?.on;
      expect(row).toMatchObject({
        ...counts,
        ...(isByHand ? { latency: null, longestWait: null } : { latency, longestWait }),
      });
      expect(row.won ?? 0).toBe(won);
      // A mutant may lower its ballot.
      if (mutant === undefined) expect(row.ballots ?? 0).toBe(ballots);
      expect(row.asked).toBe(row.answered + row.waiting + row.failed);
    }
  }
  const everybody = [...new Set(events.map(({ node }) => node))];
  const {
    ballots,
    won,
    latency,
    longestWait,
    earlier: _,
    ...counts
  } = rowOf(facts, everybody, 0, events.length, summary.at);
  const { wholeRun } = summary;
  if (wholeRun !== null) {
    expect(wholeRun).toMatchObject({
      ...counts,
      ...(!events.some(({ type }) => type === 'byHand') && { latency, longestWait }),
    });
    expect(wholeRun.won ?? 0).toBe(won);
    if (mutant === undefined) expect(wholeRun.ballots ?? 0).toBe(ballots);
  }
  const sum = (of) => periods.flatMap(({ islands }) => islands).reduce((total, row) => total + of(row), 0);
  if (wholeRun !== null) expect(wholeRun.decisions).toBe(sum((row) => row.decisions));
  expect(sum((row) => row.asked)).toBe(facts.requests.length);
  expect(service.answered).toBe(sum((row) => row.answered + row.earlier.answered));
  expect(service.answered + service.unfinished + (service.aborted ?? 0)).toBe(facts.requests.length);
  if (mutant === undefined && summary.given === undefined && protocol !== 'program' && summary.violationCount === 0) {
    const known = events.filter(({ type, sort }) => type === 'chosen' && sort === 'command');
    const values = new Set(known.map(({ slot, value }) => (protocol === 'paxos' ? slot : value)));
    expect(sum((row) => row.decisions)).toBeGreaterThanOrEqual(values.size);
    if (!summary.steps) expect(sum((row) => row.decisions)).toBeLessThanOrEqual(facts.requests.length);
  }
  const [story, table] = [reported(cluster), reported(cluster, { only: [] }).split(/^(?=From )/m)[1] ?? ''];
  const lines = (summary.steps ? table : story + table).split('\n');
  expect(lines.filter((line) => columnsOf(line) > 100 || /undefined|NaN|Infinity/.test(line))).toEqual([]);
  return { events, summary };
}

/** Checks the quorums, and the figures that only sentences give. */
function expectTrueStory(protocol, periods, events) {
  const doubts = doubtsIn(events);
  for (const [index, period] of periods.entries()) {
    const own = events.slice(period.seq, periods[index + 1]?.seq);
    const before = events.slice(0, period.actEnd);
    const isUp = (node) =>
      before.findLast((one) => one.node === node && ['crash', 'start'].includes(one.type))?.type !== 'crash';
    for (const { nodes, quorum, catchUps, losers } of period.islands) {
      expect(quorum).toBe(nodes.filter(isUp).length >= (protocol.name === 'twophase' ? 5 : 3));
      for (const { value, winner } of losers.some)
        expect(own.some(({ node, reply }) => nodes.includes(node) && reply?.value === winner && winner !== value)).toBe(
          true,
        );
      for (const { node, learned, left, us } of catchUps) {
        const known = (some, who) => new Set(some.filter((one) => who.includes(one.node)).flatMap(slotsLearnedIn));
        const had = known(before, [node]);
        const missed = [...known(before, SERVERS)].filter((slot) => !had.has(slot));
        const gained = [
          ...known(
            own.filter(({ at }) => at <= period.from + us),
            [node],
          ),
        ].filter((slot) => !had.has(slot));
        // A value can be chosen before anybody knows it, so the events give only bounds.
        expect(learned + left).toBeGreaterThanOrEqual(missed.length);
        expect(learned).toBeLessThanOrEqual(gained.length);
        if (left === 0) expect(gained).toEqual(expect.arrayContaining(missed));
        else {
          const past = events.slice(0, period.seq + own.length);
          expect(left).toBeGreaterThanOrEqual(known(past, SERVERS).size - known(past, [node]).size);
        }
      }
    }
    for (const row of period.islands) {
      const end = period.seq + own.length;
      const here = doubts.filter(({ node, seq }) => row.nodes.includes(node) && seq < end);
      const open = here.filter((one) => isUp(one.node) && !(one.end?.seq < end));
      const isAlone = !row.nodes.includes(1) || !isUp(1);
      expectBlocked(
        row.blocked,
        open.filter(({ asked }) => isAlone || asked < end),
        () => period.to,
      );
      const over = here.filter((one) => one.asked !== undefined && one.end?.seq >= period.seq && one.end.seq < end);
      expectBlocked(row.unblocked, over, (one) => one.end.at);
    }
    for (const sentence of wholeStory(period, protocol)) {
      const named = [...sentence.matchAll(/\bn(\d)/g)].map((match) => Number(match[1]));
      expect(
        period.islands.some(({ nodes }) => named.every((node) => nodes.includes(node))),
        sentence,
      ).toBe(true);
    }
  }
}

/** The table counts each request in every period in which it ended or waited, whenever it was made. */
function expectFeltColumns(protocol, periods, events) {
  const requests = requestsIn(protocol.name, events);
  const columns = periodColumns(periods, protocol);
  for (const [index, period] of periods.entries()) {
    const [first, end] = [period.seq, periods[index + 1]?.seq ?? events.length];
    const endOf = (one) => one.end?.seq ?? Infinity;
    for (const { island, cells } of periodLines(period, '', columns, protocol)) {
      const isHere = ({ ask: { node } }) =>
        island === 'all' || island.split(' ').includes(node < 16 ? `n${node}` : `c${node - 15}`);
      const here = requests.filter((one) => isHere(one) && one.ask.seq < end && endOf(one) >= first);
      const over = here.filter((one) => endOf(one) < end);
      const answered = over.filter(({ fate }) => fate === 'won' || fate === 'lost').length;
      const shown = (name) => Number(cells[columns.findIndex(({ title }) => title === name)]?.text ?? 0);
      expect(['Answered', 'Waiting', 'Failed'].map(shown)).toEqual([
        answered,
        here.length - over.length,
        over.length - answered,
      ]);
    }
  }
}

function expectDiscards(protocol: string, events, periods) {
  const discards = discardsIn(protocol, events);
  for (const [index, { seq: first, islands }] of periods.entries()) {
    const own = discards.filter(({ seq }) => seq >= first && seq < (periods[index + 1]?.seq ?? Infinity));
    for (const { nodes, discarded } of islands) {
      const counts = nodes.map((node) => ({ node, count: own.filter((one) => one.node === node).length }));
      expect(discarded).toEqual(counts.filter(({ count }) => count > 0));
    }
  }
  return discards;
}

/** Counts only the discards again, which needs no packets. */
function recountedDiscards(cluster) {
  const { events, summary } = reportedJson(cluster, ['disk', 'decisions', 'faults']);
  return { events, discards: expectDiscards(cluster.scheduler.header.protocol, events, summary.periods) };
}

function expectBlocked({ nodes, transactions, most }, doubts, until) {
  expect(nodes).toEqual([...new Set(doubts.map(({ node }) => node))].sort((a, b) => a - b));
  expect(doubts.map(({ value }) => value)).toEqual(expect.arrayContaining(transactions.some.map(({ value }) => value)));
  expect(most).toBe(Math.max(0, ...doubts.map((one) => until(one) - one.at)));
}

function slotsLearnedIn({ type, slot, to }) {
  if (type === 'apply') return Array.from({ length: to }, (_, i) => i + 1);
  return type === 'chosen' || type === 'decided' ? [slot] : [];
}

async function expectLaw(protocol, seed: number) {
  const { acts, scenario } = sampleScenario(protocol.name, seed);
  const run = runOf(JSON.stringify(scenario));
  const cluster = played(run);
  const { events, summary } = expectRecount(cluster);
  expect(summary.periods.map(({ from }) => from)).toEqual([0, ...acts.map(({ at }) => at)]);

  const end = { at: cluster.now, seq: events.length };
  const replayer = new Replayer({ protocolOf });
  finish(replayer.load(cluster.run(), end, 1, null));
  const shown = replayer.periods(end, 0);
  expect(periodsJson(shown, protocol)).toEqual(summary.periods);
  expect(replayer.periods({ at: shown[4].from, seq: shown[4].actEnd }, 1).slice(0, -1)).toEqual(shown.slice(1, 4));
  // Loading again continues from a checkpoint, as an undo does.
  finish(replayer.load(cluster.run(), end, 2, null));
  expect(replayer.periods(end, 0)).toEqual(shown);
  expectTrueStory(protocol, shown, events);
  expectFeltColumns(protocol, shown, events);

  expect(await runScenario(scenario)).toMatchObject({
    periods: summary.periods,
    wholeRun: summary.wholeRun,
    service: summary.service,
  });
  // Comparisons and sweeps measure each of their runs with this function.
  expect(measureRun(run, seed, run.until).service).toEqual(summary.service);
  const { text } = await exported({ run: cluster.run(), end, tree: { branches: [] } }, { format: 'results-csv' });
  expect(parse(text, { columns: true, cast: true })).toMatchObject(
    summary.periods.flatMap(({ act, title, islands }) =>
      islands.map(({ asked, answered, waiting, failed, ballots, latency, longestWait, cause }) => ({
        cause: cause?.kind ?? '',
        act,
        title,
        longest_wait_s: longestWait === null ? '' : longestWait / 1e6,
        asked,
        answered,
        waiting,
        failed,
        ballots: ballots ?? '',
        median_s: latency ? latency.median.us / 1e6 : '',
      })),
    ),
  );
}

describe.each(protocols)('$name', (protocol) => {
  const { name } = protocol;

  it(
    'the rows equal a count from the events, wherever they are shown',
    slowUnless(name === 'paxos' || name === 'raft'),
    () => expectLaw(protocol, 1),
  );

  it.each(seeds(breadth(2, 40)))('the law holds with seed %i', SLOW, (seed) => expectLaw(protocol, seed));

  it.each(sample(seeds(40), 1, 11))('the rows hold under the faults of fuzz run %i', SLOW, (seed) => {
    const mutant = seed % 3 === 0 ? (nextItem(createRandom(seed), [null, ...mutantsOf(name)])?.name ?? null) : null;
    expectRecount(fuzzed(name, seed, mutant));
  });

  it.each(MODES)('the rows hold in a run that is %s', SLOW, (mode) => {
    for (const seed of seeds(breadth(1, 10))) expectRecount(played(sampleRun(createRandom(seed), name, mode)));
  });
});

it.each([
  ['raft', [3, 90], ['replaced', 'truncated', 'under a snapshot']],
  ['zab', [2, 33], ['replaced', 'truncated', 'under a snapshot']],
  ['multipaxos', [14, 100], ['outvoted', 'replaced']],
])('%s: the discards hold under the fuzzer’s faults, which cause every kind', SLOW, (name, some, kinds) => {
  const all = breadth(some, seeds(100)).flatMap((seed) => recountedDiscards(fuzzed(name, seed)).discards);
  expect(all.map(({ how }) => how)).toEqual(expect.arrayContaining(kinds));
});

describe.each(LOGS)('%s: a leader that is cut off with a write', (name) => {
  const protocol = protocols.find((one) => one.name === name)!;
  const [leader, other] = name === 'zab' ? [5, 4] : [1, 2];
  const rest = SERVERS.filter((node) => node !== leader && node !== other);
  const operate = { type: 'operate', operation: 'put x = red', server: leader };
  const commands = [
    ...(name === 'zab' ? [] : [{ at: '100 ms', type: 'request', node: 1, request: { type: 'campaign' } }]),
    {
      at: '15 s',
      type: 'partition',
      groups: [
        [leader, other, 16],
        [...rest, 17],
      ],
    },
    { at: '15 s', type: 'request', node: 16, request: operate },
    { at: '45 s', type: 'partition', groups: [[...SERVERS, 16, 17]] },
  ];

  function expectLoss(config: object) {
    const scenario = { synod: 1, title: 'T', protocol: name, nodes: 5, clients: 2, seed: 3, config, commands };
    const cluster = played(runOf(JSON.stringify({ ...scenario, until: '60 s' })));
    const { events } = expectRecount(cluster);
    const replayer = new Replayer({ protocolOf });
    const end = { at: cluster.now, seq: events.length };
    finish(replayer.load(cluster.run(), end, 1, null));
    const periods = replayer.periods(end, 0);
    expectTrueStory(protocol, periods, events);
    expect(wholeStory(periods[2], protocol).join(' ')).toMatch(
      new RegExp(`n${leader}[^.]*( overwrote| removed|,) \\d un\\w+ \\w+, which held [^.]*“put x = red”`),
    );
  }

  it('is told to lose it after the heal', () => expectLoss({}));

  it('also loses it to a snapshot', SLOW, () => expectLoss({ snapshotEvery: 2, load: { pause: '200 ms' } }));

  const [cutOff, write, heal] = commands.slice(-3);

  function expectCounts(fields: object) {
    const scenario = { synod: 1, title: 'T', protocol: name, nodes: 5, clients: 2, seed: 3, until: '60 s', ...fields };
    return recountedDiscards(played(runOf(JSON.stringify(scenario))));
  }

  it.each(sample([0, 50], 1))(
    'loses its writes from far behind, with a snapshot every %i entries',
    SLOW,
    (snapshotEvery) => {
      // Without this check, the leader goes on taking writes. One of ZAB always steps down.
      const config = {
        snapshotEvery,
        ...(name === 'multipaxos' && { window: 16 }),
        ...(name !== 'zab' && { checkQuorum: false }),
      };
      const load = { sessions: 8, pause: '170 ms', reads: 0, transactions: 0 };
      const { events, discards } = expectCounts({
        network: { latency: '5 ms' },
        until: '52 s',
        config: { ...config, load },
        commands: [...commands.slice(0, -1), { ...write, at: '44 s' }, heal],
      });
      const highest = events.findLast(({ type, at }) => type === 'chosen' && at < 44e6).slot;
      const own = discards.filter(({ node }) => node === leader);
      expect(own.length).toBeGreaterThan(0);
      // The world remembers 600 slots.
      expect(highest - Math.max(...own.map(({ slot }) => slot))).toBeGreaterThan(600);
    },
  );

  it.each([
    ['kept', 'slow-disk', { sync: '20 s' }, false],
    ['kept', 'lying-disk', { lies: 'yes' }, false],
    ['erased', 'lying-disk', { lies: 'no' }, false],
    ['last-lost', 'lying-disk', { lies: 'no' }, false],
    ['kept', 'lying-disk', { lies: 'no' }, true],
  ])(
    'after a restart with its disk %s and %s %o, still has the write to give up: %s',
    SLOW,
    (disk, fault, settings, has) => {
      const { discards } = expectCounts({
        config: { load: { sessions: 0 } },
        commands: [
          ...commands.slice(0, -3),
          cutOff,
          { at: '15 s', type: 'fault', node: leader, fault, settings },
          write,
          { at: '16 s', type: 'crash', node: leader },
          { at: '17 s', type: 'fault', node: leader, fault: 'slow-disk', settings: { sync: 0 } },
          { at: '17 s', type: 'restart', node: leader, disk },
          {
            at: '35 s',
            type: 'request',
            node: 17,
            request: { ...operate, operation: 'put y = blue', server: undefined },
          },
          heal,
        ],
      });
      expect(discards.some(({ node }) => node === leader)).toBe(has);
    },
  );
});

it.each(sample(storyNames, 1, 30, 50))('the rows hold in the story %s', SLOW, (name) => {
  expectRecount(played(libraryRun(name)));
});

it('the rows hold for a program whose clients give up', () => {
  const { cluster } = programRun('lock-step', primaryCopy());
  for (const groups of [[[1, 3], [2]], [[1, 2, 3]]]) {
    cluster.command({ type: 'partition', groups });
    cluster.runUntil(cluster.now + 6_000_000);
  }
  expect(expectRecount(cluster).summary.periods[0].islands[1].failed).toBeGreaterThan(0);
});
