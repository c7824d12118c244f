import { afterEach, describe, expect, it } from 'vitest';
import { isHollow } from '#view/picture/signs.ts';
import { protocolNamed } from '#protocols/kits.ts';
import StageLegend from '#renderer/stage/packets/StageLegend.vue';
import { eventually } from '../../support/eventually.ts';
import { clear, one, play, scene, settled, show } from '../support/mounting.ts';
import { SLOW } from '../../support/tiers.ts';

afterEach(clear);

describe('the legend', () => {
  it('the legend counts the packets of each kind', SLOW, async () => {
    const on = await scene({ seed: 3 });
    await on.run.command({ type: 'client', settings: { enabled: false } });
    show(StageLegend, { stageWidth: 900 });
    one('.legend button').click();
    await on.run.command({ type: 'propose', node: 1, value: 'red', slot: 1 });
    await play(on, 4_000_000);
    const counts = () =>
      [...document.querySelectorAll('.counts th + td')].slice(0, 5).map(({ textContent }) => textContent);
    await eventually(() => expect(counts()).toEqual(['5', '5', '5', '25', '0']));
  });

  it.each([
    ['paxos', /Proposer.*Acceptor.*Learner.*enough promises.*its round, a dot and its proposer.*Each instance/],
    ['raft', /^\s*The node leads.*a new term.*committed/],
    ['twophase', /Coordinator.*Participant[^\d]*All servers commit a transaction/],
  ])('the legend opens on request, with the packets and the vocabulary of %s', async (protocol, words) => {
    const { run } = await scene({ protocol });
    show(StageLegend, { stageWidth: 900 });
    expect(one('.legend').textContent.trim()).toBe('Legend');
    one('.legend button').click();
    await settled();
    const names = [...document.querySelectorAll('.kinds .name')].map((name) => name.textContent);
    expect(names.sort()).toEqual(run.protocol.messages.map((kind) => kind.name).sort());
    expect(one('.primer').textContent).toMatch(words);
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
