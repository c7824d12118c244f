import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { rowTexts } from '#view/stage/nodes/cards.ts';
import ExplainTip from '#renderer/components/ExplainTip.vue';
import RankTag from '#renderer/components/RankTag.vue';
import { clusterOf } from '#view/model/cluster.ts';
import { faceOf } from '#protocols/kits.ts';
import type { Proposing } from '#protocols/paxos-family/view.ts';
import { clear, one, play, scene, settled, show, advanceClock, type TestScene } from '../support/mounting.ts';

const face = faceOf({ name: 'paxos' });
let on: TestScene;
beforeEach(async () => {
  on = await scene({ us: 1_000_000 });
});
afterEach(clear);

describe('the Paxos face', () => {
  it('the Paxos view explains ballots and instances in a sentence, but not times or percentages', () => {
    const told = (text: string) =>
      face
        .explain(text)
        .flatMap(({ text: part, meaning }) => (meaning === undefined ? [] : [[part, meaning.split('.')[1]]]));
    expect(told('n2 promised 1.4 (instance 3)')).toEqual([
      ['1.4', '4: round 1 of n4'],
      ['instance 3', ''],
    ]);
    expect(told('arrives in 1.5 s, loses 0.5 %, clock ×1.5, 2.5× as fast, version 1.2.3')).toEqual([]);
    expect(
      face
        .explain('n2 promised 1.4 (instance 3)')
        .map(({ text }) => text)
        .join(''),
    ).toBe('n2 promised 1.4 (instance 3)');
  });

  it('the Paxos view reports "not shown", rather than no vote, for an instance that nodes have dropped', async () => {
    await play(on, 70_000_000);
    const node = on.run.world!.nodes.get(1)!;
    const cells = (slot: number) => face.table.columns.map(({ cell }) => cell(node, slot));
    expect(cells(1)).toEqual(['not shown', 'not shown']);
    expect(cells(1000)).toMatchObject([{ rank: null }, { rank: null }]);
  });

  it('the Paxos view spells out a ballot, but not a value that looks like one', () => {
    const rank = face.rank({ round: 1, node: 4 });
    const row = { label: 'accepted', rank: rank.text, rankParts: rank.parts!, value: '1.5' };
    expect(rowTexts({ rows: [row, { ...row, rank: '', value: '' }] }, true)).toEqual([
      'accepted 1.4 (round 1 of n4) 1.5',
    ]);
  });

  it('the Paxos view counts the replies against the quorum of each phase', async () => {
    const told = (more: Partial<Proposing>) => {
      const proposing: Proposing = {
        ballot: { round: 1, node: 4 },
        phase: 'prepare',
        wanted: 'red',
        value: null,
        promises: [],
        accepts: [],
        ...more,
      };
      return face.attempt(clusterOf(on.run.world!), {
        slot: 1,
        chosen: null,
        promised: null,
        accepted: null,
        proposing,
      } as never)!.text;
    };
    expect(told({})).toBe('has 0 of 3 promises');
    expect(told({ promises: [2] })).toBe('has 1 of 3 promises');
    expect(told({ promises: [1, 2, 3, 4] })).toBe('has 4 promises');
    expect(told({ phase: 'accept', value: 'red', accepts: [4] })).toBe('has 1 of 3 votes for "red"');
    await on.run.command({ type: 'configure', config: { quorum: { type: 'counted', phase1: 4, phase2: 2 } } });
    await settled();
    expect([told({ promises: [1] }), told({ phase: 'accept', accepts: [1] })]).toEqual([
      'has 1 of 4 promises',
      'has 1 of 2 votes for "red"',
    ]);
  });
});

describe('the tooltip', () => {
  const tip = () => document.querySelector('[role="tooltip"]')?.textContent ?? '';

  it('a tooltip explains a ballot under the pointer after a moment, and at once with the keyboard', async () => {
    show(RankTag, { rank: face.rank({ round: 1, node: 4 }) });
    show(ExplainTip);
    const ballot = one('.rank');
    ballot.dispatchEvent(new PointerEvent('pointerover', { bubbles: true }));
    await settled();
    expect(tip()).toBe('');
    await advanceClock(500);
    expect(tip()).toMatch(/^Ballot 1\.4: round 1 of n4\./);
    document.body.dispatchEvent(new PointerEvent('pointerover', { bubbles: true }));
    await settled();
    expect(tip()).toBe('');
    ballot.focus();
    await settled();
    expect(tip()).toMatch(/^Ballot 1\.4/);
    ballot.blur();
    await settled();
    expect(tip()).toBe('');
  });
});
