/** Checks the window's claims about a program against the program's own variables, which Synod never sees. */
import { expect, it } from 'vitest';
import { ServiceLog } from '#cluster/results/service-log.ts';
import { serviceOf } from '#cluster/results/summary.ts';
import { readEvents } from '#cluster/events/event-log.ts';
import { applyEvent, applyView, createWorld } from '#cluster/world/world.ts';
import type { Claim } from '#protocols/kit/face/claim.ts';
import { headlineOf } from '#view/model/headline/headline.ts';
import { leadingOf } from '#view/model/leader.ts';
import { isStuck } from '#view/model/why/stuck.ts';
import { whyUnchecked } from '#protocols/program/availability.ts';
import { readableEntry } from '#protocols/program/lin-kv.ts';
import { rowsTable } from '#view/stage/rows/table.ts';
import { logCells } from '#test/support/view/log-cells.ts';
import { cardsOf } from '#view/stage/nodes/cards.ts';
import { createRandom, nextInteger, nextItem } from '#util/random.ts';
import { programRun, proxyTo, type MemoryProgram } from '#test/support/programs/memory-programs.ts';
import { SLOW } from '#test/support/tiers.ts';

function watch({ cluster, header }: ReturnType<typeof programRun>) {
  const world = createWorld(header);
  const { log } = cluster.scheduler;
  let mark = log.mark();
  return () => {
    for (const event of readEvents(log.since(mark)!)) applyEvent(world, event);
    for (const [node, view] of cluster.views) applyView(world, node, view);
    mark = log.mark();
    return world;
  };
}

it('the headline, leader marks and logs agree with a program that reports at random', SLOW, () => {
  const running = new Map<number, { role: string; term: number; commit: number; log: string[] }>();
  /** Maps each log index to the server that committed it first. */
  const committers = new Map<number, number>();
  const erratic: MemoryProgram = (io, { dest, body }) => {
    const node = Number(dest.slice(1));
    const random = createRandom(body.lockstep.seed);
    const own = { role: '', term: 0, commit: 0, log: [] as string[] };
    running.set(node, own);
    return () => {
      own.role = nextItem(random, ['leader', 'follower', 'candidate']);
      own.term += nextInteger(random, 0, 1);
      const kept = own.commit;
      own.commit += nextInteger(random, 0, 1);
      const length = own.commit + nextInteger(random, 0, 3);
      own.log = Array.from({ length }, (_, i) => (i < own.commit ? `v${i + 1}` : `draft of ${dest}`));
      if (own.commit > 0 && !committers.has(own.commit)) committers.set(own.commit, node);
      io.send('synod', {
        ...own,
        type: 'report',
        protocol: 'paxos',
        from: kept + 1,
        log: own.log.slice(kept).map((value) => ({ value })),
      });
    };
  };
  const nodesWith = (test: (own: NonNullable<ReturnType<typeof running.get>>) => boolean): number[] =>
    [1, 2, 3].filter((node) => running.has(node) && test(running.get(node)!));
  const leaders = (): number[] => nodesWith(({ role }) => role === 'leader');

  function holds(claim: Claim): boolean {
    switch (claim.type) {
      case 'leader':
        if (claim.rank === null) return leaders().length === 0;
        return (
          leaders().includes(claim.rank.node) &&
          claim.rank.round === Math.max(...leaders().map((node) => running.get(node)!.term))
        );
      case 'status':
        return claim.nodes.every((node) => (claim.status === 'down' ? !running.has(node) : leaders().includes(node)));
      case 'progress':
        return claim.count === committers.size;
      case 'island':
        return claim.status.count === `${claim.nodes.filter((node) => running.has(node)).length} of 3 servers`;
      case 'chosen':
        return committers.has(claim.slot) && claim.value === `v${claim.slot}`;
      case 'firstKnower':
        return committers.get(claim.slot) === claim.node;
      case 'knowers':
        return String(claim.nodes) === String(nodesWith(({ commit }) => commit >= claim.slot));
      default:
        // Any other claim counts as false, because Synod cannot know a program's votes, quorums or finality.
        return false;
    }
  }

  const run = programRun('lock-step', erratic);
  const look = watch(run);
  const seen = new Set<string>();
  for (let step = 1; step <= 300; step++) {
    if (step === 100) run.cluster.command({ type: 'partition', groups: [[1], [2, 3]] });
    if (step === 150 && running.delete(2)) run.cluster.command({ type: 'crash', node: 2, point: 'now' });
    if (step === 200) run.cluster.command({ type: 'restart', node: 2, disk: 'kept' });
    run.cluster.step();
    const world = look();
    const slot = committers.size;
    const claims = [false, true].flatMap((picked) => headlineOf(world, slot, picked).claims);
    for (const { type } of claims) seen.add(type);
    expect(claims.filter((claim) => !holds(claim))).toEqual([]);
    const cards = cardsOf(world, { slot, picked: false, now: world.at, leaving: new Map() }, []);
    expect(cards.filter(({ leading }) => leading).map(({ node }) => node)).toEqual(leaders());
    for (const row of rowsTable(world, { width: 1064, height: 200 }).rows) {
      const { node, memberStatus, isUnreported } = row;
      const { log = [], commit = 0 } = running.get(node) ?? {};
      expect(memberStatus === null).toBe(!running.get(node)?.role);
      if (memberStatus === null || log.length > 0) expect(isUnreported).toBe(memberStatus === null);
      expect(logCells(world, row).map(({ value, state }) => `${value} ${state}`)).toEqual(
        log.map((value, i) => `${value} ${i < commit ? 'chosen' : 'held'}`),
      );
    }
    expect([isStuck(world), world.violations, whyUnchecked(world) === null]).toEqual([false, [], slot > 0]);
  }
  expect(seen.size).toBe(7);
});

it.each([
  ['{"client":"c2","request":{"key":1,"type":"write","value":4}}', 'write 1 = 4'],
  ['{"from":4,"key":1,"to":5,"type":"cas"}', 'cas 1: 4 → 5'],
  ['{"type":"read"}', '{"type":"read"}'],
])('the entry %s is shown as %s', (value, shown) => {
  expect(readableEntry(value)).toBe(shown);
});

it('immediate error replies count as one outage, not as answers', () => {
  const run = programRun('wall-clock', (io) => (message) => io.reply(message, { type: 'error', code: 11 }));
  run.play(2);
  const world = createWorld(run.header);
  const log = new ServiceLog(world);
  for (const event of run.events()) log.take(event, world, applyEvent(world, event));
  const from = run.eventsOf('invoke')[0]!.at;
  expect(serviceOf(log.records(), 2e6)).toMatchObject({ answered: 0, outage: { from, open: true } });
});

it('nothing is said about leaders or Agreement if the program reports nothing', () => {
  const run = programRun('wall-clock', proxyTo('lin-kv'));
  const look = watch(run);
  expect(headlineOf(look(), 0, false).rest).toBe('No node has started yet.');
  run.play(1);
  const world = look();
  expect(headlineOf(world, 0, false)).toMatchObject({ rest: 'Every server is up.', claims: [] });
  expect(leadingOf(world, 1)).toBeNull();
  expect(whyUnchecked(world)).toBe('the program has reported no committed entry');
});
