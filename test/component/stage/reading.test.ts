import { afterEach, describe, expect, it } from 'vitest';
import { isHollow } from '#view/picture/signs.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { useShownLesson } from '#renderer/stores/shown-lesson.ts';
import StageLegend from '#renderer/stage/packets/StageLegend.vue';
import { eventually } from '../../support/eventually.ts';
import { clear, one, play, scene, show } from '../support/mounting.ts';
import { SLOW } from '../../support/tiers.ts';

afterEach(clear);

async function openLegend(): Promise<void> {
  one('.legend button').click();
  await eventually(() => one('.words'));
}

describe('the legend', () => {
  it('the legend counts the packets of each kind', SLOW, async () => {
    const on = await scene({ seed: 3 });
    await on.run.command({ type: 'client', settings: { enabled: false } });
    show(StageLegend, { stageWidth: 900 });
    await openLegend();
    await on.run.command({ type: 'propose', node: 1, value: 'red', slot: 1 });
    await play(on, 4_000_000);
    const counts = () =>
      [...document.querySelectorAll('.counts th + td')].slice(0, 5).map(({ textContent }) => textContent);
    await eventually(() => expect(counts()).toEqual(['5', '5', '5', '25', '0']));
  });

  it.each([
    [
      'paxos',
      /^The number on a node is a ballot\..*3\.1 is round 3 of n1.*enough promises.*Proposer.*Acceptor.*Learner.*Instance/,
    ],
    ['multipaxos', /^The number on a node is its ballot\..*It leads.*Slot/],
    ['raft', /^The number on a node is its term\..*It leads.*Committed/],
    ['zab', /^The number on a node is its epoch\..*Zxid/],
    ['twophase', /^A node with a ring has voted.*all servers carry out.*Coordinator.*Participant/],
  ])(
    'the legend of %s has its marks, its words, a line for each message, and the counts last',
    async (protocol, words) => {
      const { run } = await scene({ protocol });
      show(StageLegend, { stageWidth: 900 });
      expect(one('.legend').textContent.trim()).toBe('Legend');
      await openLegend();
      const textsOf = (selector: string) =>
        [...document.querySelectorAll(selector)].map(({ textContent }) => textContent);
      expect(textsOf('.marks p, .words').join(' ')).toMatch(words);
      expect(textsOf('.kinds .meaning').sort()).toEqual(
        run.protocol.messages.map(({ name, meaning }) => `${name} ${meaning}`).sort(),
      );
      expect(textsOf('.legend-card h2')).toEqual(['Words', 'Messages', 'Counts']);
      expect(one('.legend-card').textContent).not.toMatch(/on purpose|shore|amber/);
    },
  );

  it('the legend of a mutant says that it describes the correct protocol, and what the run breaks', async () => {
    await scene({ mutant: 'node-number-first' });
    show(StageLegend, { stageWidth: 900 });
    await openLegend();
    expect(one('.mutant-note').textContent).toMatch(/describes the correct protocol.*breaks it.*begin with the node’s/);
  });

  it('during a question, the legend does not tell what a mutant breaks', async () => {
    const { run } = await scene({ mutant: 'node-number-first' });
    Object.defineProperty(run, 'withholds', { value: true });
    show(StageLegend, { stageWidth: 900 });
    await openLegend();
    expect(one('.mutant-note').textContent).toMatch(/on purpose\.$/);
  });

  it.each(['one-phase-final-votes', 'one-phase-changing-votes'])('the counts of %s have no phase 1', async (mutant) => {
    await scene({ mutant });
    show(StageLegend, { stageWidth: 900 });
    await openLegend();
    await eventually(() => expect(one('.costs').textContent).toContain('only one phase'));
    expect(one('.costs').textContent + one('.totals').outerHTML).not.toMatch(/phase [12]/i);
  });

  it('in a lesson, the legend lists only what the step shows', async () => {
    await scene();
    const hidden = ['ranks', 'phases', 'slots', 'leaders', 'messages'] as const;
    useShownLesson().follow(() => ({
      index: 0,
      kind: 'read',
      phase: 'task',
      point: [],
      hidden,
      slot: null,
      changesMembers: false,
      practice: null,
    }));
    show(StageLegend, { stageWidth: 900 });
    await openLegend();
    expect(one('.legend-card').textContent).toMatch(/has voted for that value.*An island.*Majority/);
    expect(one('.legend-card').textContent).not.toMatch(/ballot|promis|phase|instance|crown|Counts/i);
  });
});

it('the panels on the right keep any width that is set, until the layout is reset', async () => {
  const { ui } = await scene();
  const own = ui.rightWidth;
  ui.rightWidth = 360;
  expect(localStorage.getItem('synod.size.right')).toBe('360');
  ui.resetLayout();
  expect(ui.rightWidth).toBe(own);
});

it.each([
  ['paxos', ['prepare', 'promise']],
  ['twophase', ['prepare']],
])('prepares and promises are drawn hollow in %s, and votes are not', (protocol, hollow) => {
  expect(
    protocolNamed(protocol)
      .messages.filter(isHollow)
      .map(({ name }) => name),
  ).toEqual(hollow);
});
