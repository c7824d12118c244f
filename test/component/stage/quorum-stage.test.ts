import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { useActions } from '#renderer/actions/actions.ts';
import { marksOf, quorumFacts, quorumsShown } from '#renderer/stage/islands/quorums.ts';
import { createHeader } from '#cluster/setup/run.ts';
import { createWorld, type ChosenWorld, type World } from '#cluster/world/world.ts';
import { directionKey } from '#cluster/network/topology.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { one, settled } from '../support/mounting.ts';
import { clearStage, stubStageLayout, node, stage } from './stage-scene.ts';
import { SLOW } from '../../support/tiers.ts';

const FIRST = { 1: 0, 2: 0 };

function worldOf(nodes: number, quorum: unknown, down: readonly NodeId[] = []): World {
  const world = createWorld(createHeader(protocolNamed('paxos'), { nodes, seed: 1, config: { quorum } }));
  for (const each of world.nodes.values()) each.up = !down.includes(each.node);
  return world;
}

const shown = (world: World, node: NodeId | null = null, slot: number | null = null, steps = FIRST) =>
  quorumsShown(quorumFacts(world, node, slot), steps);

function chosen(world: World, quorum: readonly NodeId[]): void {
  const facts = {
    slot: 3,
    value: 'plum',
    rank: { round: 1, node: 1 },
    quorum,
    at: 9,
    seq: 9,
    learnedFirst: null,
    knownTo: new Map(),
    conflict: null,
  };
  world.chosen.set(3, { ...facts, sort: 'command' } as ChosenWorld);
}

const fourAndTwo = { type: 'counted', phase1: 4, phase2: 2 };

describe('the quorums drawn', () => {
  it('the first quorum pair drawn has minimal overlap, with its counts and shared nodes', () => {
    const { phases, meeting, unsafe } = shown(worldOf(5, fourAndTwo));
    expect(phases[0]).toMatchObject({ rule: 'any 4 of 5', quorum: [1, 2, 3, 4], index: 1, count: 5, missing: [] });
    expect(phases[1]).toMatchObject({ rule: 'any 2 of 5', quorum: [1, 5], index: 1, count: 10, missing: [] });
    expect([meeting, unsafe]).toEqual(['They overlap in n1.', false]);
  });

  it.each([3, 5, 9, 15])('the first quorums drawn are two majorities of %i that share a single node', (nodes) => {
    expect(shown(worldOf(nodes, { type: 'majority' })).meeting).toBe('They overlap in n1.');
  });

  it('stepping through the drawn quorums wraps around', () => {
    const world = worldOf(5, fourAndTwo);
    const quorum = (step: number) => shown(world, null, null, { 1: 0, 2: step }).phases[1].quorum;
    expect([quorum(1), quorum(9), quorum(10), quorum(-1)]).toEqual([
      [2, 5],
      [3, 4],
      [1, 5],
      [3, 4],
    ]);
  });

  it('the drawn quorums contain only nodes that the selected node can reach', () => {
    const world = worldOf(6, { type: 'grid', rows: 2, columns: 3 }, [1]);
    expect(shown(world, 6).phases.map(({ quorum }) => quorum)).toEqual([
      [4, 5, 6],
      [2, 5],
    ]);
    world.cuts.add(directionKey(5, 6));
    expect(shown(world, 6).phases[0]).toMatchObject({
      quorum: [1, 2, 3],
      missing: [1],
      note: 'out of reach: 1 more needed',
    });
    // A vote counts even if the proposer does not receive it.
    expect(shown(world, 6).phases[1]).toMatchObject({ quorum: [2, 5], missing: [] });
  });

  it('when no quorum is reachable, the nearest ones are drawn with their missing nodes', () => {
    const world = worldOf(5, fourAndTwo);
    world.groups = [
      [1, 5],
      [2, 3, 4],
    ];
    const { title, phases, meeting } = shown(world, 5);
    expect(title).toBe('Quorums in reach of n5');
    expect(phases[0]).toMatchObject({ quorum: [1, 2, 3, 5], missing: [2, 3], note: 'out of reach: 2 more needed' });
    expect(phases[1]).toMatchObject({ quorum: [1, 5], missing: [] });
    expect(meeting).toBe('');
    expect([...marksOf(shown(world, 5))]).toEqual([
      [1, '2'],
      [5, '2'],
    ]);
  });

  it('without a selected node, quorums are drawn on the island with the most acceptors', () => {
    const world = worldOf(5, { type: 'majority' });
    world.groups = [
      [1, 5],
      [2, 3, 4],
    ];
    expect(shown(world).phases[0]).toMatchObject({ quorum: [2, 3, 4], missing: [] });
  });

  it('an unsafe quorum system is drawn as a disjoint pair', () => {
    const { phases, meeting, unsafe } = shown(worldOf(4, { type: 'counted', phase1: 2, phase2: 2 }));
    expect(phases.map(({ quorum }) => quorum)).toEqual([
      [1, 2],
      [3, 4],
    ]);
    expect([meeting, unsafe]).toEqual(['They do not overlap: two values can be chosen.', true]);
  });

  it('a chosen value is drawn with its voters and a phase-1 quorum that intersects them', () => {
    const world = worldOf(5, fourAndTwo);
    chosen(world, [2, 5]);
    const { title, phases, meeting } = shown(world, null, 3);
    expect(title).toBe('Why “plum” stays chosen');
    expect(phases[0]).toMatchObject({ quorum: [1, 2, 3, 4], count: 5 });
    expect(phases[1]).toMatchObject({ quorum: [2, 5], note: 'accepted it', count: 1 });
    expect(meeting).toBe('Anyone asking these learns it from n2.');
  });

  it('unsafe quorums are drawn to show how a chosen value can be lost', () => {
    const world = worldOf(4, { type: 'counted', phase1: 2, phase2: 2 });
    chosen(world, [1, 3]);
    const { phases, unsafe } = shown(world, null, 3);
    expect(phases[0].quorum).toEqual([2, 4]);
    expect(unsafe).toBe(true);
  });

  it('quorums are counted only up to a limit', () => {
    expect(shown(worldOf(15, { type: 'majority' })).phases[0]).toMatchObject({ count: 100, more: true });
  });
});

describe('the stage', () => {
  beforeEach(stubStageLayout);
  afterEach(clearStage);
  const lines = () => [...document.querySelectorAll('.hulls path')];
  const text = (selector: string) => one(selector).textContent.replace(/\s+/g, ' ').trim();
  const marksOn = (id: number) => node(id).querySelector('.quorums')?.textContent ?? '';

  it('the stage draws the quorums of the inspected node on request', async () => {
    const { selection, ui } = await stage();
    selection.selectNode(2);
    ui.tab = 'node';
    await settled();
    expect(lines()).toHaveLength(0);
    useActions().perform('quorums');
    await settled();
    expect(lines()).toHaveLength(2);
    for (const line of lines()) expect(line.getAttribute('d')).toMatch(/^M[-\d]/);
    expect(text('.card header')).toBe('Quorums in reach of n2');
    expect(text('.card .phase1')).toMatch(/^Phase 1 any 3 of 5/);
    ui.tab = 'story';
    await settled();
    expect(text('.card header')).not.toContain('n2');
  });

  it('actions show quorums on the stage, step through them, and hide them', async () => {
    await stage();
    const actions = useActions();
    actions.perform('quorums');
    await settled();
    expect(lines()).toHaveLength(2);
    expect([1, 2, 3, 4].map(marksOn)).toEqual(['12', '1', '1', '2']);
    one<HTMLButtonElement>('[aria-label="Next quorum of phase 2"]').click();
    await settled();
    expect([1, 2, 3, 4].map(marksOn)).toEqual(['1', '12', '1', '2']);
    expect(text('.card .phase2 .step')).toContain('2 of 10');
    one<HTMLButtonElement>('.card [data-action="quorums"]').click();
    await settled();
    expect(lines()).toHaveLength(0);
  });

  it('the stage draws the quorum that chose the selected value', async () => {
    const made = await stage();
    const first = [...made.run.world!.chosen.values()][0]!;
    made.selection.selectSlot(first.slot);
    await settled();
    expect(text('.card header')).toBe(`Why “${first.value}” stays chosen`);
    for (const member of first.quorum) expect(marksOn(member)).toContain('2');
  });

  it('the stage updates the quorums after a partition or reconfiguration', SLOW, async () => {
    const made = await stage();
    made.selection.selectNode(1);
    made.ui.tab = 'node';
    useActions().perform('quorums');
    await made.run.command({
      type: 'partition',
      groups: [
        [1, 2],
        [3, 4, 5],
      ],
    });
    await settled();
    expect(text('.card .phase1')).toContain('out of reach: 1 more needed');
    expect(lines().map((line) => line.classList.contains('absent'))).toEqual([true, true]);
    await made.run.command({ type: 'configure', config: { quorum: { type: 'counted', phase1: 4, phase2: 2 } } });
    await settled();
    expect(lines().map((line) => line.classList.contains('absent'))).toEqual([true, false]);
    await made.run.command({ type: 'configure', config: { quorum: { type: 'counted', phase1: 2, phase2: 2 } } });
    await settled();
    expect(text('.card .meeting')).toBe('They do not overlap: two values can be chosen.');
  });
});
