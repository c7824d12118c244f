/** The window under a lesson's `show`. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import App from '#renderer/App.vue';
import { useLesson } from '#renderer/features/teaching/lesson.ts';
import { Announcer } from '#renderer/stage/announcements.ts';
import { pillLabels } from '#renderer/stage/packets/packet-text.ts';
import { showables, type Showable } from '#scenario/teaching/step-show.ts';
import { sample } from '#test/support/breadth.ts';
import { SLOW } from '#test/support/tiers.ts';
import { advanceClock, one, play, press, scene, settled, show, type TestScene } from '../../support/mounting.ts';
import { clearStage, node, stubStageLayout } from '../../stage/stage-scene.ts';

const TEXT_ATTRIBUTES = ['aria-label', 'aria-description', 'title', 'data-explain'];
const JARGON =
  /\b(?:ballot|term|epoch|zxid|phase|prepare|promise|accept|proposer|learner|lead|follow|candidate|coordinator|participant|quorum|violat)\w*|\b\d\.\d\b/gi;
const PROPOSAL = '{ type: propose, node: n1, value: red }';

beforeEach(stubStageLayout);
afterEach(clearStage);

const has = (selector: string): boolean => document.querySelector(selector) !== null;
const texts = (selector: string) => [...document.querySelectorAll(selector)].map((one) => one.textContent.trim());

/** Everything that the window writes or tells a screen reader, apart from the lesson's own card. */
function said(): string {
  return [...document.querySelectorAll('body *')]
    .filter((element) => !element.closest('.lesson-panel'))
    .flatMap((element) => [
      ...[...element.childNodes].flatMap((child) => (child.nodeType === Node.TEXT_NODE ? child.textContent : [])),
      ...TEXT_ATTRIBUTES.map((name) => element.getAttribute(name) ?? ''),
    ])
    .join('\n');
}

async function open(steps: readonly string[], fields = 'protocol: paxos', before?: (on: TestScene) => void) {
  const on = await scene();
  before?.(on);
  show(App);
  writeFileSync(
    join(on.bridge.folder, (on.bridge.picked = 'own.yaml')),
    `{ synod: 1, title: Own, nodes: 3, network: { latency: 100 ms }, ${fields},
       steps: [${steps.map((step) => `{ say: Look., ${step} }`).join(', ')}] }`,
  );
  await on.files.open();
  await advanceClock(700);
  return on;
}

async function go(step: number): Promise<void> {
  await useLesson().act({ type: 'go', step });
  await advanceClock(700);
}

async function openMenu(id: number): Promise<string[]> {
  node(id).dispatchEvent(new MouseEvent('contextmenu', { bubbles: true }));
  await settled();
  return texts('[role="menuitem"]');
}

const drawn: Partial<Record<Showable, string>> = {
  toolbar: '.window > .bar',
  headline: '.headline',
  table: '#lower',
  timeline: '.window > .time',
  legend: '#stage .legend',
  tools: '.footer .right',
  learned: '[data-disc="filled"]',
  chosen: '.decision',
  islands: '.caption',
  heal: '.heal',
  slots: '.decision > span',
  ribbons: '.ribbon',
};

it('each name of “show” takes out its own part, and no other', SLOW, async () => {
  const names = Object.keys(drawn) as Showable[];
  const next = '{ type: propose, node: n2, value: blue, slot: 2 }';
  const parted = `commands: [{ type: partition, groups: [[n1, n2], [n3]] }, ${PROPOSAL}, ${next}], skip: 1 s`;
  const left = (name: Showable) => (name === 'slots' || name === 'chosen' ? ['slots', name] : [name]);
  await open([parted, ...names.map((name) => `show: [all, no ${name}]`)]);
  const missing = () => names.filter((name) => !has(drawn[name]!));
  expect(missing()).toEqual([]);
  for (const [i, name] of names.entries()) {
    await go(i + 1);
    expect(new Set(missing())).toEqual(new Set(left(name)));
  }
});

it.each(sample(['paxos', 'raft', 'multipaxos', 'zab', 'twophase'], 0, 1))(
  'no word of %s is written or spoken before it is shown',
  SLOW,
  async (protocol) => {
    const asks = protocol === 'paxos' || protocol === 'twophase' ? `commands: [${PROPOSAL}], ` : '';
    const on = await open(
      [
        `show: [votes, learned, chosen, proposals, islands, heal], ${asks}skip: 250 ms`,
        'skip: 8 s',
        `commands: [{ type: partition, groups: [[n1], [n2, n3]] }], skip: 1 s`,
        'show: all',
      ],
      `protocol: ${protocol}`,
    );
    const announcer = new Announcer();
    for (const step of [0, 1, 2]) {
      await go(step);
      node(1).dispatchEvent(new FocusEvent('focusin', { bubbles: true }));
      await advanceClock(700);
      const { hidden } = useLesson().view!;
      const { world, face, protocol: machine } = on.run;
      const news = announcer.changes(world!, machine.slotName, false, hidden);
      const labels = [...world!.packets.values()].map(pillLabels(machine, face, () => 1, hidden).labelOf);
      expect([said(), ...news, ...labels].join('\n').match(JARGON)).toBeNull();
    }
    await openMenu(2);
    expect(said().match(JARGON)).toBeNull();
    await go(3);
    expect(said()).toMatch(JARGON);
  },
);

it('a node shows its vote, with a ballot only once that is shown', SLOW, async () => {
  await open([`show: [], commands: [${PROPOSAL}], skip: 1 s`, 'show: votes', 'show: [votes, ballots]']);
  const lines = () => texts('[data-node="2"] .disc > *');
  expect(lines()).toEqual(['n2']);
  await go(1);
  expect([lines(), node(2).dataset.disc]).toEqual([['n2', 'red'], 'ring']);
  expect(node(2).getAttribute('aria-label')).toBe('n2, up, voted for red, island of n1, n2 and n3');
  await go(2);
  expect(lines()).toEqual(['n2', 'red', expect.stringContaining('1.1')]);
});

it('a goal that is merely not reached yet gets no notice below the stage, but an obstacle does', SLOW, async () => {
  const crashes = '{ type: crash, node: n2 }, { type: crash, node: n3 }';
  const on = await open([
    `show: votes, commands: [${crashes}, ${PROPOSAL}], do: [{ type: restart, node: n2 }], done: chosen`,
  ]);
  await on.run.command({ type: 'restart', node: 2 });
  await advanceClock(700);
  expect([useLesson().view!.drift, texts('.lesson-panel .aside')]).toEqual(['partly', []]);
  await on.run.command({ type: 'crash', node: 2 });
  await play(on, 1_000_000);
  await advanceClock(700);
  expect(texts('.lesson-panel .aside')).toEqual([expect.stringContaining('No island has enough running servers.')]);
});

it('two chosen values are shown and announced in plain words, whatever is hidden', SLOW, async () => {
  const rival = '{ type: propose, node: n3, value: blue, slot: 1 }';
  const split = '{ type: partition, groups: [[n1, n2], [n3]] }';
  const on = await open(
    [`show: [], commands: [${split}, ${PROPOSAL}], skip: 1 s`, `commands: [${rival}], skip: 1 s`],
    'protocol: paxos, mutant: quorum-of-one',
  );
  const announcer = new Announcer();
  const news = () => announcer.changes(on.run.world!, 'instance', false, showables);
  expect([texts('.decision'), news()]).toEqual([[], []]);
  await go(1);
  expect([texts('.decision'), news(), news()]).toEqual([['both red and blue'], ['Chosen: both red and blue.'], []]);
  expect([has('.violated'), said().match(JARGON)]).toEqual([false, null]);
});

it('menus and keys offer only the basic moves, and leaving restores the learner’s layout', SLOW, async () => {
  const on = await open(
    ['show: []', 'do: [{ type: partition, groups: [[n1], [n2, n3]] }]'],
    'protocol: paxos',
    ({ ui }) => {
      ui.showBelow('diagram');
      ui.tab = 'checks';
    },
  );
  expect(texts('.lesson-bar h1')).toEqual(['Own']);
  for (const key of ['2', 'l', 'w', 's', 'v', 'k', 'h', 'q', 'i', 'y', 'p', ',', 'F5', 'Escape']) press(key);
  await play(on, 0);
  expect([on.ui.dialog, on.ui.presenting, on.run.past, on.run.world!.byHand]).toEqual([null, false, null, false]);
  expect(on.ui.toasts.map(({ detail }) => detail)).toEqual([expect.stringContaining('Leave the lesson')]);
  node(2).click();
  await settled();
  expect(texts('.node-action')).toEqual(['Crash', 'Menu']);
  await go(1);
  node(2).click();
  await settled();
  expect(texts('.node-action')).toEqual(['Crash', 'Isolate', 'Menu']);
  expect((await openMenu(2)).map((item) => item.split(' ')[0])).toEqual(['Crash', 'Isolate']);

  one('.lesson-bar button', 'Leave').click();
  await advanceClock(700);
  expect([has('.lesson-bar'), has('.window > .bar'), has('.headline'), has('#lower')]).toEqual([
    false,
    true,
    true,
    true,
  ]);
  expect([on.ui.lowerTab, on.ui.tab, has('[data-panel="checks"]')]).toEqual(['diagram', 'checks', true]);
});
