/**
 * Checks the window's statements (claims) in library stories and fuzzed runs. Claims about votes are compared with a
 * naive reference (claims/), claims of finality with random continuations, and offered outcomes are replayed.
 */
import { describe, expect, it } from 'vitest';
import { chosenEntry } from '#view/model/entries.ts';
import type { RunEvent } from '#cluster/events/events.ts';
import { createHeader, type RunHeader } from '#cluster/setup/run.ts';
import type { World } from '#cluster/world/world.ts';
import { sampleFuzzRun } from '#features/fuzz/fuzz-run.ts';
import { jobOf } from '#features/fuzz/plan.ts';
import { deliverablePackets } from '#features/search/explore/replay-path.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { completeNetwork } from '#cluster/network/settings.ts';
import { createRandom, nextItem, type Random } from '#util/random.ts';
import { formatRank } from '#protocols/kit/votes/rank.ts';
import { protocols } from '#protocols/kits.ts';
import { library } from '#scenario/library.ts';
import { breadth, LONG } from '#test/support/breadth.ts';
import { eventsOf } from '#test/support/events.ts';
import { answerAt, learnedIn, momentOf, opened, randomFuture } from '#test/support/futures.ts';
import { count, runJobInline } from '#test/support/jobs.ts';
import { tracePrefixes } from '#test/support/random/random-trace.ts';
import { libraryRun, runOf } from '#test/support/scenarios.ts';
import { replayed } from '#test/support/traced.ts';
import { audit, type Audit } from './claims/audit.ts';
import { requiredKinds } from './claims/kinds.ts';
import { auditedRuns, type AuditedRun } from './claims/runs.ts';
import { AuditScene } from './claims/scene.ts';
import { tellsConflict } from './claims/summary.ts';
import { SLOW, slowUnless } from '#test/support/tiers.ts';

const SEEDS = Array.from({ length: breadth(1, 6) }, (_, i) => i + 1);
/** Number of moments per run at which the possible outcomes are queried. */
const QUESTIONS = breadth(1, 2);
const FUTURES = breadth(2, 3);
const STATES_MAX = breadth(100, 400);
const EVENTS_MAX = breadth(1000, 2000);
/** One or two of each protocol. */
const QUICK_STORIES = [
  'adopted-value',
  'amnesia',
  'two-leaders',
  'figure-8',
  'zab-minority',
  'coordinator-gone',
  'paxos, a beaten ballot',
  'paxos, accepts outlive their proposer',
  'paxos, trace 1',
  'raft, trace 1',
];

interface RunAtMoment {
  readonly header: RunHeader;
  readonly at: number;
  readonly cluster: InlineCluster;
  readonly world: World;
  readonly events: readonly RunEvent[];
}

function sceneAt(header: RunHeader, at: number): RunAtMoment {
  const cluster = new InlineCluster(header, { observe: true });
  cluster.runUntil(at + 1);
  return { header, at, cluster, world: replayed(header, cluster).world, events: eventsOf(cluster.scheduler.log) };
}

/** Asserts that no node learns another value, in the rest of the run or in random continuations. */
function checkFinal(
  { cluster, at }: RunAtMoment,
  rest: readonly RunEvent[],
  slot: number,
  value: string,
  random: Random,
): void {
  const learned = [
    ...learnedIn(rest, slot),
    ...Array.from({ length: FUTURES }, () => randomFuture(cluster, slot, random)).flat(),
  ];
  expect(
    learned.filter((other) => other !== value),
    `slot ${slot} is final at ${at}`,
  ).toEqual([]);
}

function checkAnswer(
  scene: RunAtMoment,
  rest: readonly RunEvent[],
  slot: number,
  random: Random,
  from = momentOf(scene.header, scene.at),
): void {
  const { header, at } = scene;
  const { canChange, outcomes, futures, proof, argument, bounds } = answerAt(from, slot, STATES_MAX);
  const where = `answer for slot ${slot}, at ${at}, step ${scene.world.steps.length}`;
  expect(proof !== null || (argument !== null && !canChange), where).toBe(canChange === false);
  if (canChange === false) checkFinal(scene, rest, slot, outcomes[0]!.value, random);
  if (canChange === null) expect(bounds!.schedules, where).toBeGreaterThan(0);
  const offered = outcomes.filter(({ id }) => id !== null);
  expect([futures.length, new Set(offered.map(({ id }) => id)).size], where).toEqual([offered.length, offered.length]);
  for (const [i, { value, entry, elected }] of offered.entries()) {
    const { world } = replayed(header, opened(futures[i]!));
    const chosen = world.chosen.get(slot);
    expect(chosen?.conflict?.value ?? chosen?.value, where).toBe(value);
    if (entry !== null) expect(chosenEntry(world, slot), where).toEqual(entry);
    if (elected !== null) expect(formatRank(world.terms.at(-1)!.rank), where).toBe(formatRank(elected));
  }
}

/**
 * Asserts that the chosen value is final from the decision point on, and that each alternative run has a different
 * outcome.
 */
function checkDecision({ header, world, at, events }: RunAtMoment, slot: number, random: Random): void {
  const from = momentOf(header, at);
  if (answerAt(from, slot, 1).canChange !== false) return;
  const { value } = world.chosen.get(slot)!;
  const { result, findings } = runJobInline(
    jobOf({ type: 'decision', protocol: header.protocol, from, slot, statesMax: STATES_MAX }),
  );
  checkFinal(sceneAt(header, count(result, 'at')), events, slot, value, random);
  for (const finding of findings) {
    const other = replayed(header, opened(finding)).world;
    expect(other.chosen.get(slot)?.value).toBe(finding.violation.text);
    expect([finding.violation.text, chosenEntry(other, slot)]).not.toEqual([value, chosenEntry(world, slot)]);
  }
}

/** The answers assume that disks keep their data, so this leaves out the events after a disk is damaged. */
function soundEvents({ events, cluster }: RunAtMoment): readonly RunEvent[] {
  const damage = events.findIndex((event) =>
    event.type === 'start'
      ? event.disk.startsWith('last') || (event.disk === 'erased' && !cluster.scheduler.protocol.membership)
      : event.type === 'fault' && event.fault.startsWith('lying'),
  );
  return damage < 0 ? events : events.slice(0, damage);
}

/** Asks at each step of a whole trace. The later steps are one of the futures. */
function checkSteps(header: RunHeader): void {
  const random = createRandom(header.seed);
  const [end, whole] = [sceneAt(header, 0), momentOf(header, 0)];
  expect(end.world.steps).not.toEqual([]);
  for (const prefix of tracePrefixes(header)) {
    const scene = { ...sceneAt(prefix, 0), header };
    const { seq, chosen } = scene.world;
    const from = { ...whole, journal: whole.journal.filter((entry) => entry.seq < seq), end: { at: 0, seq } };
    const last = Math.max(0, ...chosen.keys());
    const slot = end.cluster.scheduler.protocol.leaders ? nextItem(random, [last || 1, last + 1]) : 1;
    checkAnswer(scene, soundEvents(end), slot, random, from);
  }
}

function checkFutures(header: RunHeader, until: number): void {
  const random = createRandom(header.seed);
  const whole = new InlineCluster(header);
  while (whole.scheduler.log.seq < EVENTS_MAX && whole.runNextSlice(until));
  const end = sceneAt(header, whole.now);
  const { events } = end;
  const sound = soundEvents(end);
  const times = [
    ...new Set(events.filter(({ type }) => ['save', 'start', 'crash'].includes(type)).map(({ at }) => at)),
  ];
  for (let i = 0; i < QUESTIONS; i++) {
    const scene = sceneAt(header, nextItem(random, times));
    const last = Math.max(0, ...scene.world.chosen.keys());
    for (const slot of last === 0 ? [1] : [last, last + 1]) checkAnswer(scene, sound, slot, random);
  }
  // Slots decided in the initial state have no decision point.
  const slots = [...end.world.chosen.values()].flatMap(({ slot, isGiven }) => (isGiven ? [] : slot));
  if (slots.length > 0) checkDecision(end, nextItem(random, slots), random);
}

describe.each(protocols.map(({ name }) => name))(
  "the window's statements about the present and past of %s are true",
  (protocol) => {
    const runs = auditedRuns.filter(({ header }) => header.protocol === protocol);
    const audits = new Map<AuditedRun, Audit>();
    const auditOf = (run: AuditedRun): Audit => audits.get(run) ?? audits.set(run, audit(run)).get(run)!;

    for (const run of runs)
      it.each([run.name])('every claim holds in %s', slowUnless(QUICK_STORIES.includes(run.name)), () => {
        expect(auditOf(run).refuted).toEqual([]);
      });

    it('the runs produce every kind of statement, so no check is vacuous', SLOW, () => {
      const checked = new Set(runs.flatMap((run) => auditOf(run).checked));
      expect(
        requiredKinds[protocol]?.filter((kind) => !checked.has(kind)),
        'see claims/kinds.ts',
      ).toEqual([]);
    });
  },
);

it.each(
  auditedRuns.filter(
    ({ header }) =>
      header.regions ?? header.nonVoting ?? header.transport ?? (LONG && 'syncMode' in Object(header.config)),
  ),
)('the predicted outcomes are correct for $name', SLOW, ({ header, until }) => checkFutures(header, until!));

it.each(
  auditedRuns.filter(({ name, header }) => (LONG ? /trace(-| [1-3]$)/ : /trace(-| 1$)/).test(name) && !header.mutant),
)('the predicted outcomes are correct after every step of $name', SLOW, ({ header }) => checkSteps(header));

describe('the predicted outcomes of a library story are correct', () => {
  for (const [i, { name }] of library()
    .filter((_, at) => LONG || at % 4 === 0)
    .entries())
    it(`in ${name}`, slowUnless(i === 0), () => {
      const { header, until } = libraryRun(name);
      checkFutures(header, until!);
    });
});

describe.each(protocols.map(({ name }) => name))(
  'the predicted outcomes of a fuzzed run of %s are correct',
  (protocol) => {
    it.each(SEEDS)('seed %i', SLOW, (seed) => {
      const { header, until } = sampleFuzzRun({ protocol, mutant: null }, seed);
      checkFutures(header, until);
    });
  },
);

it('the claims hold while the only learner is cut off, and then down', SLOW, () => {
  const run = runOf(`{ synod: 1, title: Learner, protocol: paxos, nodes: 3, until: 6 s,
    config: { roles: [[acceptor], [proposer], [learner]] }, commands: [
      { at: 1 s, type: partition, groups: [[n1, n2], [n3]] }, { at: 1 s, type: propose, node: n2, value: red },
      { at: 3 s, type: partition, groups: [[n1, n2, n3]] }, { at: 4 s, type: crash, node: n3 }] }`);
  const { checked, refuted } = audit({ ...run, name: 'learner', eventsMax: 300, strideMax: 5 });
  expect(refuted).toEqual([]);
  expect(checked).toContain('situation: no-learner');
});

it('a line about the harm stands for a conflict only with its slot and both of its values', () => {
  const { header, until } = libraryRun('quorums-that-miss');
  const scene = new AuditScene(header);
  scene.advance(Infinity, until!);
  const told = '  harm     00:02.000: Two values are chosen in instance 1: 1.1 = "left", and 1.3 = "right".';
  const wrong = [
    told.replace('instance 1', 'instance 2'),
    told.replace(' in instance 1', ''),
    told.replace('right', 'middle'),
    told.replace('right', 'left'),
    '  harm     none was found in this run',
  ];
  expect([told, ...wrong].filter((line) => tellsConflict(scene, line, 1))).toEqual([told]);
});

it('a corrupted packet in flight does not count as deliverable', () => {
  const network = completeNetwork({ corruption: { share: 1 } });
  const { cluster } = sceneAt(createHeader(protocols[0], { nodes: 3, seed: 1, network }), 1000);
  cluster.command({ type: 'propose', node: 1, value: 'red' });
  cluster.runUntil(2000);
  expect(cluster.scheduler.router.save().traffic.moving).not.toEqual([]);
  expect(deliverablePackets(cluster)).toEqual([]);
});

it.each([
  ['figure-8', 13_000_000, 2, 'no-op'],
  ['coordinator-gone', 1_200_000, 1, 'commit red'],
])('random continuations detect a value that is wrongly called final in %s', SLOW, (name, at, slot, value) => {
  const { cluster } = sceneAt(libraryRun(name).header, at);
  const random = createRandom(1);
  expect(Array.from({ length: 20 }, () => randomFuture(cluster, slot, random)).flat()).toContain(value);
});
