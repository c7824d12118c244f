/**
 * An oracle for what the window asserts, at moments of every library story and of fuzzed runs. Claims about holders
 * and votes are held against the disks, claims of finality against real futures, and offered futures are replayed.
 */
import { describe, expect, it } from 'vitest';
import { votersFor } from '../../renderer/model/chosen.ts';
import { chosenEntry } from '../../renderer/model/entries.ts';
import { islandStatus } from '../../renderer/model/islands.ts';
import { serverRows } from '../../renderer/model/server-rows.ts';
import { readable } from '../../renderer/model/words.ts';
import { factsOf } from '../../renderer/panels/slots/slot-facts.ts';
import type { RunEvent } from '../../src/cluster/events.ts';
import { createHeader, type RunHeader } from '../../src/cluster/run.ts';
import { readerOf } from '../../src/cluster/votes.ts';
import type { World } from '../../src/cluster/world.ts';
import { drawFuzzRun } from '../../src/explore/fuzz/fuzz-run.ts';
import { jobOf } from '../../src/explore/plan.ts';
import { arrivingIn } from '../../src/explore/search/replay-path.ts';
import { InlineCluster } from '../../src/host/inline.ts';
import { completeNetwork } from '../../src/network/settings.ts';
import type { NodeId, Saved } from '../../src/protocol/protocol.ts';
import { isQuorum } from '../../src/protocol/quorum.ts';
import { createRandom, nextItem, type Random } from '../../src/protocol/random.ts';
import { formatRank, sameRank, type Rank } from '../../src/protocol/rank.ts';
import { faceOf, protocols } from '../../src/protocols/kits.ts';
import { library } from '../../src/scenario/library.ts';
import { breadth } from '../support/breadth.ts';
import { eventsOf } from '../support/events.ts';
import { answerAt, learnedIn, momentOf, opened, randomFuture } from '../support/futures.ts';
import { count, done } from '../support/jobs.ts';
import { libraryRun } from '../support/scenarios.ts';
import { replayed } from '../support/traced.ts';

const SEEDS = Array.from({ length: breadth(3, 10) }, (_, i) => i + 1);
/** Per run: moments at which disks are read, and at which futures are asked for. */
const READINGS = breadth(5, 16);
const QUESTIONS = breadth(1, 3);
const FUTURES = breadth(2, 5);
const STATES_MAX = breadth(100, 400);
const EVENTS_MAX = breadth(1000, 2000);

interface Scene {
  readonly header: RunHeader;
  readonly at: number;
  readonly cluster: InlineCluster;
  readonly world: World;
  readonly events: readonly RunEvent[];
}

interface Vote {
  readonly node: NodeId;
  readonly slot: number;
  readonly rank: Rank;
  readonly value: string;
  /** False for an entry that a later leader passed on. */
  readonly counts: boolean;
}

function sceneAt(header: RunHeader, at: number): Scene {
  const cluster = new InlineCluster(header, { observe: true });
  cluster.runUntil(at + 1);
  return { header, at, cluster, world: replayed(header, cluster).world, events: eventsOf(cluster.scheduler.log) };
}

/** Only the decoding of a record is the product's; nothing of its counting is used. */
function votesIn({ protocol }: RunHeader, node: NodeId, records: readonly Saved[]): Vote[] {
  const reader = readerOf(protocol)!;
  return records.flatMap((record) => {
    const slot = reader.slotOf(record);
    const vote = slot === 0 || record.value === null ? null : reader.voteOf(record);
    return vote === null
      ? []
      : { node, slot, rank: vote.rank, value: reader.valueOf(vote.command), counts: vote.counts ?? true };
  });
}

function onDisks({ header, cluster }: Scene): Vote[] {
  return cluster.scheduler.servers.flatMap((node) => votesIn(header, node, cluster.stored(node)));
}

const isSame = (a: Vote, b: Vote): boolean => a.slot === b.slot && a.value === b.value && sameRank(a.rank, b.rank);
const nodesOf = (votes: readonly Vote[]): NodeId[] => votes.map(({ node }) => node);

/** The tooltip of a cell names the vote on that server's disk, and its holders. */
function checkTooltips(scene: Scene): void {
  const { world, at } = scene;
  const face = faceOf({ name: world.protocol });
  const rows = serverRows(world);
  const votes = onDisks(scene);
  // A slow disk can be a save ahead of what its node shows.
  const isSteady = (node: NodeId): boolean => !world.saves.waiting.has(node);
  const shows = ({ node, slot }: Vote): boolean => rows.some((row) => row.node === node && row.slots.has(slot));
  for (const own of votes.filter((vote) => isSteady(vote.node) && shows(vote))) {
    const { node, slot, value } = own;
    const row = rows.find((one) => one.node === node)!;
    // The cell of a learner shows what it has learned, whatever it had voted for.
    if (face.entries === undefined && (row.slots.get(slot)!.chosen?.value ?? value) !== value) continue;
    const facts = factsOf(world, rows, slot, row);
    const where = `tooltip of n${node}, slot ${slot}, at ${at}`;
    expect(facts.value, where).toBe(face.entries === undefined ? value : readable(face, value));
    if (face.entries !== undefined) expect(facts.own, where).toEqual(face.rank(own.rank));
    const inAnyRank = facts.chosen && face.entries === undefined;
    const holders = votes.filter((vote) =>
      inAnyRank ? vote.slot === slot && vote.value === value : isSame(vote, own),
    );
    const compacted = facts.chosen ? rows.filter(({ snapshot }) => snapshot >= slot).map((one) => one.node) : [];
    expect([...nodesOf(holders), ...compacted], where).toEqual(expect.arrayContaining(facts.voters.filter(isSteady)));
    expect(facts.voters, where).toEqual(expect.arrayContaining(nodesOf(holders.filter(shows)).filter(isSteady)));
  }
}

/** Every credited server has saved that very entry, and a quorum of equal votes on the disks is shown as chosen. */
function checkChosen(scene: Scene): void {
  const { header, world, events, at } = scene;
  const reader = readerOf(header.protocol)!;
  const saved = events.flatMap((event) => (event.type === 'save' ? votesIn(header, event.node, event.records) : []));
  const isFixed =
    events.every((event) =>
      event.type === 'start' ? event.disk !== 'erased' : !['added', 'removed', 'configure'].includes(event.type),
    ) && saved.every(({ value }) => !value.startsWith('members '));
  const suffice = (nodes: readonly NodeId[]): boolean =>
    isQuorum(reader.quorums(header.config), 2, reader.voters(header.config, header.nodes), nodes);
  for (const chosen of world.chosen.values()) {
    const { slot, value, quorum } = chosen;
    const entry = chosenEntry(world, slot);
    const votes = saved.filter(
      (vote) => vote.slot === slot && vote.value === value && sameRank(vote.rank, entry ?? vote.rank),
    );
    const where = `voters of slot ${slot}, at ${at}`;
    expect(nodesOf(votes), where).toEqual(expect.arrayContaining([...votersFor(world, chosen)]));
    if (isFixed) expect(suffice(quorum), where).toBe(true);
  }
  const held = isFixed ? onDisks(scene).filter(({ counts }) => counts) : [];
  for (const own of held.filter((one) => suffice(nodesOf(held.filter((vote) => isSame(vote, one)))))) {
    const chosen = world.chosen.get(own.slot);
    expect([chosen?.value, chosen?.conflict?.value], `slot ${own.slot}, at ${at}`).toContain(own.value);
  }
}

/** An island of a log promises decisions only if one of its servers leads. */
function checkIslands({ world, cluster, at }: Scene): void {
  if (!cluster.scheduler.protocol.leaders) return;
  for (const nodes of world.groups) {
    if (nodes.some((node) => world.nodes.get(node)!.up && cluster.views.get(node)?.leading)) continue;
    if (nodes.some((node) => world.saves.waiting.has(node))) continue;
    expect(islandStatus(world, nodes).verdict, `island ${nodes.join()}, at ${at}`).not.toMatch(/^can (commit|choose)/);
  }
}

/** No node ever learns another value: in the rest of the run, or in random futures. */
function checkFinal(
  { cluster, at }: Scene,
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

function checkAnswer(scene: Scene, rest: readonly RunEvent[], slot: number, random: Random): void {
  const { header, at } = scene;
  const { canChange, outcomes, futures, proof, bounds } = answerAt(momentOf(header, at), slot, STATES_MAX);
  const where = `answer for slot ${slot}, at ${at}`;
  expect(proof !== null, where).toBe(canChange === false);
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

/** After the mark nothing else is decided, and the other way ends otherwise. */
function checkDecision({ header, world, at, events }: Scene, slot: number, random: Random): void {
  const from = momentOf(header, at);
  if (answerAt(from, slot, 1).canChange !== false) return;
  const { value } = world.chosen.get(slot)!;
  const { result, findings } = done(
    jobOf({ type: 'decision', protocol: header.protocol, from, slot, statesMax: STATES_MAX }),
  );
  checkFinal(sceneAt(header, count(result, 'at')), events, slot, value, random);
  for (const finding of findings) {
    const other = replayed(header, opened(finding)).world;
    expect(other.chosen.get(slot)?.value).toBe(finding.violation.text);
    expect([finding.violation.text, chosenEntry(other, slot)]).not.toEqual([value, chosenEntry(world, slot)]);
  }
}

/** @param asks whether futures are checked too, which costs much more than reading disks */
function checkRun(header: RunHeader, until: number, asks: boolean): void {
  const random = createRandom(header.seed);
  const whole = new InlineCluster(header);
  while (whole.scheduler.log.seq < EVENTS_MAX && whole.window(until));
  const end = sceneAt(header, whole.now);
  const { events } = end;
  // An answer says that it assumes sound disks, so it does not bind the part of a story that damages one.
  const damage = events.findIndex((event) =>
    event.type === 'start'
      ? event.disk.startsWith('last') || (event.disk === 'erased' && !whole.scheduler.protocol.membership)
      : event.type === 'fault' && event.fault.startsWith('lying'),
  );
  const sound = damage < 0 ? events : events.slice(0, damage);
  // Mutants and lying disks make memory differ from the disk on purpose.
  const isReadable =
    readerOf(header.protocol) !== null && header.mutant === undefined && events[damage]?.type !== 'fault';
  const times = [
    ...new Set(events.filter(({ type }) => ['save', 'start', 'crash'].includes(type)).map(({ at }) => at)),
  ];
  for (let i = 0; i <= READINGS; i++) {
    const scene = i === READINGS ? end : sceneAt(header, nextItem(random, times));
    checkIslands(scene);
    if (isReadable) {
      checkTooltips(scene);
      checkChosen(scene);
    }
    if (!asks || i >= QUESTIONS) continue;
    const last = Math.max(0, ...scene.world.chosen.keys());
    for (const slot of last === 0 ? [1] : [last, last + 1]) checkAnswer(scene, sound, slot, random);
  }
  if (asks && end.world.chosen.size > 0) checkDecision(end, nextItem(random, [...end.world.chosen.keys()]), random);
}

describe('the claims about a story hold', () => {
  it.each(library().map(({ name }, i) => [name, i] as const))('%s', (name, i) => {
    const { header, until } = libraryRun(name);
    checkRun(header, until!, breadth(i % 4 === 0, true));
  });
});

describe.each(protocols.map(({ name }) => name))('the claims about a fuzzed run of %s hold', (protocol) => {
  it.each(SEEDS)('seed %i', (seed) => {
    const { header, until } = drawFuzzRun({ protocol, mutant: null }, seed);
    checkRun(header, until, breadth(seed === 1, true));
  });
});

it('a corrupted packet in flight is part of no future', () => {
  const network = completeNetwork({ corruption: { share: 1 } });
  const { cluster } = sceneAt(createHeader(protocols[0], { nodes: 3, seed: 1, network }), 1000);
  cluster.command({ type: 'propose', node: 1, value: 'red' });
  cluster.runUntil(2000);
  expect(cluster.scheduler.router.save().traffic.moving).not.toEqual([]);
  expect(arrivingIn(cluster)).toEqual([]);
});

it.each([
  ['figure-8', 13_000_000, 2, 'no-op'],
  ['coordinator-gone', 1_200_000, 1, 'commit red'],
])('random futures alone would refute a wrong no in %s', (name, at, slot, value) => {
  const { cluster } = sceneAt(libraryRun(name).header, at);
  const random = createRandom(1);
  expect(Array.from({ length: 20 }, () => randomFuture(cluster, slot, random)).flat()).toContain(value);
});
