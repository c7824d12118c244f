/** In random traces of the replicated logs, every cell and every sentence agrees with what the nodes saved and sent. */
import { describe, expect, it } from 'vitest';
import { handViewIn } from '#cluster/by-hand/cluster-view.ts';
import { canJoin } from '#cluster/world/by-hand/join.ts';
import { stepText } from '#cluster/step-syntax/step-text.ts';
import { stepForPacket, whyNotStep } from '#cluster/world/by-hand/world-view.ts';
import { sampleLogStep } from '#features/fuzz/full/by-hand.ts';
import { mutantsOf } from '#protocols/kits.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { finish, replayTo } from '#cluster/inline/replay.ts';
import { createRandom, nextFloat, nextItem } from '#util/random.ts';
import { getPaged } from '#util/paged.ts';
import { breadth } from '#test/support/breadth.ts';
import { eventsOf } from '#test/support/events.ts';
import { drawGivenHeader } from '#test/support/given.ts';
import { SLOW } from '#test/support/tiers.ts';
import { headerWith, Played } from '#test/support/trace.ts';
import { disksOf, sentIn } from './log-steps/disks.ts';
import { refute } from './log-steps/sentences.ts';

const STEPS = 40;
const seeds = (count: number): number[] => Array.from({ length: count }, (_, at) => at + 1);

const COMMON = [
  {},
  { nodes: 5 },
  { transport: 'tcp' },
  { config: { snapshotEvery: 3, snapshotKeep: 1 } },
  'members',
  { nodes: 4, nonVoting: [2] },
];
const ELECTING = [
  ...COMMON,
  { nodes: 5, config: { preVote: false, checkQuorum: false } },
  { config: { reads: 'lease' } },
  'given',
];
const SETTINGS = {
  raft: [...ELECTING, { config: { maxInflight: 4, reads: 'quorum' } }],
  multipaxos: [...ELECTING, { config: { window: 2, reads: 'quorum' } }],
  zab: [...COMMON, { nodes: 5, config: { election: 'zookeeper' } }, { config: { reads: 'quorum' } }],
};
const CLAIMS = {
  raft: ['append', 'replace', 'commit', 'vote', 'pre-vote', 'refuse', 'uncommitted', 'no term began'],
  multipaxos: ['accept', 'replace', 'learn', 'promise', 'pre-vote', 'refuse', 'uncommitted', 'no term began'],
  zab: ['append', 'delete', 'commit', 'vote', 'follow', 'not elected'],
};

function nextStep(random, { cluster: { scheduler }, world }: Played, changesMembers: boolean) {
  const draw = nextFloat(random);
  const node = nextItem(random, scheduler.servers);
  const down = scheduler.servers.find((one) => !world.nodes.get(one).up);
  const waiting = [...world.packets.values()].filter(({ held }) => held).slice(-8);
  if (down !== undefined && draw < 0.25)
    return { type: 'restart', nodes: [down], ...(changesMembers && draw < 0.04 && { erased: true }) };
  if (draw < 0.06) return { type: 'crash', nodes: [node] };
  if (draw < 0.14) return world.groups.length > 1 ? { type: 'heal' } : { type: 'cut-off', nodes: [node] };
  if (draw < 0.2) return nextItem(random, [{ type: 'drop-all' }, { type: 'talk' }, { type: 'timeout', node }]);
  if (draw < 0.28 && waiting.length > 0) return stepForPacket(world, nextItem(random, waiting), 'deliver');
  const step = sampleLogStep(random, handViewIn(scheduler));
  if (step.type === 'ask-votes' && draw > 0.7) return { ...step, type: 'elect' };
  if (step.type !== 'operate' || !changesMembers || draw < 0.7) return step;
  const type = nextItem(random, ['add', 'remove', 'transfer']);
  return { type, node: step.node, member: type === 'add' ? scheduler.servers.length + 1 : node };
}

function headerOf(protocol: string, seed: number, fields = {}) {
  const setting = SETTINGS[protocol][seed % SETTINGS[protocol].length];
  if (setting === 'given') return { setting, header: { ...drawGivenHeader(protocol, createRandom(seed)), ...fields } };
  return { setting, header: headerWith({ protocol, seed, ...(setting !== 'members' && setting), ...fields }) };
}

/** Returns the followers in reach that a replication has left without the leader's entries. */
function leftBehind({ step, before, after }, table, { router, servers }) {
  const leader = after.get(step.node);
  if (step.type !== 'replicate' || !leader.leads || [...after.values()].some(({ round }) => round > leader.round))
    return [];
  const cellsOf = (node) => table.find((one) => one.node === node).entries;
  const wanted = cellsOf(step.node).filter(({ slot }) => slot === (step.index ?? slot));
  return (step.to ?? servers).filter((node) => {
    const { memory, snapshot } = after.get(node);
    if (memory === null || !router.isOpen(step.node, node)) return false;
    // In ZAB, a server finds its leader only through a majority that follows it.
    const followers = servers.filter(
      (one) =>
        after.get(one).memory?.leader === step.node && !memory.nonVoting.includes(one) && router.isOpen(one, node),
    );
    if (memory.mode === 'looking' && 2 * followers.length <= memory.founders.length) return false;
    // In Multi-Paxos, a non-voting member gets only what was chosen before its turn.
    const due = wanted.filter(
      ({ slot }) => slot > snapshot && (slot <= before.get(step.node).commit || !memory.nonVoting.includes(node)),
    );
    return due.some(({ slot, value }) => !cellsOf(node).some((cell) => cell.slot === slot && cell.value === value));
  });
}

function audit(protocol: string, seed: number, fields = {}): Set<string> {
  const random = createRandom(seed);
  const { setting, header } = headerOf(protocol, seed, fields);
  const played = new Played(header).command({ type: 'by-hand', on: true });
  const { cluster } = played;
  const { scheduler } = cluster;
  const [isCorrect, checked, typed] = [!('mutant' in fields), new Set<string>(), []];
  let before = disksOf(cluster);
  for (let left = STEPS; left > 0; left--) {
    const step = nextStep(random, played, setting === 'members');
    const why = whyNotStep(played.world, step);
    if (why !== null) {
      expect(() => played.command({ type: 'step', step })).toThrow(why);
      continue;
    }
    const mark = scheduler.log.mark();
    const { servers, outcome } = played.command({ type: 'step', step }).world.steps.at(-1)!;
    typed.push(stepText(step));
    const where = `${JSON.stringify([seed, setting, fields])}: ${typed.join('; ')}\n${outcome}\n`;
    const [after, events] = [disksOf(cluster), eventsOf(scheduler.log, mark)];
    for (const { node, role, rank, commit, snapshot, entries } of servers) {
      const disk = after.get(node);
      const learned = entries.flatMap(({ slot, isSaved }) => (isSaved ? [] : slot));
      const shown = entries.filter(({ isSaved }) => isSaved).map((cell) => [cell.slot, cell.rank.round, cell.value]);
      // This mutant leaves its votes on the disk, but never reads them again.
      const isForgotten = (slot) =>
        header.mutant === 'votes-lost-at-restart' && disk.memory && !getPaged(disk.memory.votes, slot);
      const saved = [...disk.entries.values()].filter(({ slot }) => !learned.includes(slot) && !isForgotten(slot));
      expect([role === 'leader', role === 'down', snapshot, shown], where).toEqual([
        disk.leads,
        disk.memory === null,
        disk.snapshot,
        saved.map(({ slot, round, value }) => [slot, round, value]),
      ]);
      if (isCorrect) expect([rank?.round ?? 0, commit], where).toEqual([disk.round, disk.commit]);
    }
    const hasPlainMajority =
      isCorrect &&
      setting !== 'members' &&
      !header.nonVoting &&
      (header.config.quorum?.type ?? 'majority') === 'majority';
    const scene = { step, before, after, events, sent: sentIn(scheduler.protocol, events), hasPlainMajority };
    expect(refute(scene, outcome, checked), where).toEqual([]);
    if (isCorrect && setting !== 'members') expect(leftBehind(scene, servers, scheduler), where).toEqual([]);
    if (isCorrect) expect([...played.world.violations, ...events.filter(({ error }) => error)], where).toEqual([]);
    before = after;
  }
  const again = new InlineCluster(header);
  expect(finish(replayTo(again, scheduler.journal, { at: 0, seq: scheduler.log.seq }))).toBeNull();
  expect(again.digest).toBe(cluster.digest);
  return checked;
}

/** @returns how many clicks joined a line */
function compareClicks(protocol: string, seed: number): number {
  const random = createRandom(seed);
  const { header } = headerOf(protocol, seed);
  const [clicked, typed] = [0, 1].map(() => new Played(header).command({ type: 'by-hand', on: true }));
  let joined = 0;
  for (let left = 20; left > 0; left--) {
    const step = nextStep(random, clicked, false);
    const isSplit = (step.type === 'ask-votes' || step.type === 'replicate') && step.to !== undefined;
    const parts = isSplit ? [...(step.type === 'ask-votes' ? [[]] : []), ...step.to.map((one) => [one])] : [];
    for (const click of isSplit ? parts.map((to) => ({ ...step, to })) : [step]) {
      if (whyNotStep(clicked.world, click) !== null) break;
      const joins = canJoin(clicked.world, click);
      joined += Number(joins);
      clicked.command({ type: 'step', step: { ...click, ...(joins && { joins }) } });
    }
  }
  for (const [at, { step, servers }] of clicked.world.steps.entries()) {
    const where = `seed ${seed}: ${clicked.world.steps
      .slice(0, at + 1)
      .map((one) => stepText(one.step))
      .join('; ')}\n`;
    expect(whyNotStep(typed.world, step), where).toBeNull();
    expect(typed.command({ type: 'step', step }).world.steps.at(-1)!.servers, where).toEqual(servers);
  }
  return joined;
}

describe.each(Object.keys(SETTINGS))('%s', (protocol) => {
  const { length } = SETTINGS[protocol];

  it('the table and the outcomes of a trace are true', () => {
    expect(audit(protocol, 10 * length)).toContain('committed');
  });

  it('they are true with every setting, and make every kind of claim', SLOW, () => {
    const checked = new Set(seeds(breadth(2, 10) * length).flatMap((seed) => [...audit(protocol, seed)]));
    const kinds = [...CLAIMS[protocol], 'lead', 'committed', 'answer', 'down', 'already has'];
    expect(kinds.filter((kind) => !checked.has(kind))).toEqual([]);
  });

  it('they are true with mutants', SLOW, () => {
    const mutants = mutantsOf(protocol).filter((_, at) => at % breadth(8, 1) === 0);
    expect(mutants.flatMap(({ name: mutant }, at) => [...audit(protocol, at * length, { mutant })])).toContain('lead');
  });

  it('single clicks equal their joined line', SLOW, () => {
    expect(Math.max(...seeds(breadth(1, 7) * length).map((seed) => compareClicks(protocol, seed)))).toBeGreaterThan(2);
  });
});
