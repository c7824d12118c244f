import { afterEach, expect, it } from 'vitest';
import FindDialog from '#renderer/dialogs/FindDialog.vue';
import LowerPanel from '#renderer/panels/lower/LowerPanel.vue';
import SettingsColumn from '#renderer/panels/settings/SettingsColumn.vue';
import StageTools from '#renderer/stage/StageTools.vue';
import { useLesson } from '#renderer/features/teaching/lesson.ts';
import { presets } from '#cluster/network/settings.ts';
import { eventually } from '#test/support/eventually.ts';
import { clear, one, play, scene, settled, show } from '../support/mounting.ts';
import { opened } from '../support/headline.ts';
import { SLOW } from '#test/support/tiers.ts';

const SECOND = 1_000_000;

afterEach(clear);

async function type(text: string): Promise<void> {
  const field = one<HTMLInputElement>('[aria-label="Find or do"][role="combobox"]');
  field.value = text;
  field.dispatchEvent(new Event('input'));
  await settled();
}

async function enter(): Promise<void> {
  one('[aria-label="Find or do"][role="combobox"]').dispatchEvent(
    new KeyboardEvent('keydown', { key: 'Enter', bubbles: true }),
  );
  await settled();
}

const first = (): string => one('[role="option"][aria-selected="true"] .title').textContent;

it('Find offers a run with separate roles', SLOW, async () => {
  const { ui } = await scene();
  show(FindDialog);
  await settled();
  await type('role');
  await enter();
  expect(ui.dialog).toEqual({ name: 'new-run', protocol: 'paxos', separatesRoles: true });
});

it('Find runs an action on a typed node, and finds views', async () => {
  const on = await scene({ seed: 3 });
  await on.run.command({ type: 'client', settings: { enabled: false } });
  await play(on, SECOND);
  show(FindDialog);
  await settled();
  await type('latency');
  expect(one('[role="option"][aria-selected="true"]').textContent).toContain('Latency');
  expect(one('[role="listbox"]').textContent).toContain('Results');
  await type('crash n3');
  expect(one('[role="option"][aria-selected="true"]').textContent).toContain('Crash n3');
  await enter();
  expect(on.run.world!.nodes.get(3)!.up).toBe(false);
  for (const [typed, title] of [
    ['diagram', 'Diagram'],
    ['how long', 'Results'],
    ['service', 'Results'],
    ['show everything', 'Events'],
    ['ballots', 'Ballots'],
    ['help', 'Manual'],
    ['tutorial', 'Tutorial'],
    ['seed', 'Copy seed 3'],
    ['zoom in', 'Zoom in'],
    ['raft', 'New run of Raft…'],
    ['partition', 'Heal the network'],
    ['mend', 'Heal the network'],
    ['legend', 'Show packets: query'],
  ]) {
    await type(typed!);
    expect(
      [...document.querySelectorAll('[role="option"] .title')].map(({ textContent }) => textContent),
      typed,
    ).toContain(title);
  }
  for (const typed of ['freeze n2', 'n2 slow disk', 'n2 clock', 'n2 fire timer', 'n2 cut deaf']) {
    await type(typed);
    expect(one('[role="option"][aria-selected="true"]').textContent, typed).toMatch(/^n2: /);
  }
  await type('diagram');
  await enter();
  expect([on.ui.lowerOpen, on.ui.lowerTab]).toEqual([true, 'diagram']);
  await type('no such thing');
  expect(document.body.textContent).toContain('No matches.');
});

it.each([
  ['copy as command', 'Copy as command'],
  ['take a picture', 'Copy picture of the stage'],
  ['full height', 'Full height for Ballots'],
  ['exponential', 'Latency'],
])('Find locates “%s” in a menu or panel', SLOW, async (typed, title) => {
  await scene({ seed: 3 });
  show(StageTools);
  show(LowerPanel);
  show(FindDialog);
  await settled();
  await type(typed);
  expect([...document.querySelectorAll('[role="option"] .title')].map(({ textContent }) => textContent)).toContain(
    title,
  );
});

it('Find applies a network preset, and focuses a field of a fault', SLOW, async () => {
  const on = await scene({ seed: 3 });
  show(SettingsColumn);
  const dialog = show(FindDialog);
  await settled();
  await type('lan preset');
  await enter();
  await eventually(() =>
    expect(on.run.world!.network).toMatchObject(presets.find(({ label }) => label === 'LAN')!.network),
  );
  await type('classroom');
  await enter();
  await type('longest');
  expect(first()).toBe('Latency: Longest');
  const entered = enter();
  // Closes the dialog, which would otherwise keep the focus.
  dialog.unmount();
  await entered;
  await eventually(() => expect(document.activeElement?.closest('.setting')?.textContent).toContain('Longest'));
});

it('Find seeks to a sentence of the story, and to a typed time', SLOW, async () => {
  const on = await opened('adopted-value');
  await play(on, 8 * SECOND);
  show(FindDialog);
  await settled();
  await type('must propose red');
  await enter();
  await eventually(() => expect(on.run.rows.at(on.run.past!.seq - 1)!.event).toMatchObject({ type: 'send', node: 5 }));
  for (const typed of ['3', '3.000 s', '00:03', '00:03.000', '0:3', '3,0', '0 min 3 s', '0:03.0']) {
    await type(typed);
    expect(first()).toBe('Go to 0:03.0');
  }
  await enter();
  await eventually(() =>
    expect([-1, 0].map((by) => on.run.liveRows().at(on.run.past!.seq + by)!.event.at <= 3 * SECOND)).toEqual([
      true,
      false,
    ]),
  );
  await type('1:30');
  expect(one('[role="option"]').title).toBe('The run has not reached this time yet.');
});

it('seeking by time works before the oldest retained row', SLOW, async () => {
  const on = await scene({ seed: 3, us: 90 * SECOND });
  const rows = on.run.liveRows();
  const events = Array.from({ length: rows.length }, (_, i) => rows.at(i)!.event).filter(
    ({ at }) => at <= 60 * SECOND,
  ).length;
  expect(events).toBeGreaterThan(1000);
  rows.clear();
  await on.timeline.seekTime(60 * SECOND);
  await eventually(() => expect(on.run.past?.seq).toBe(events));
});

it('Find matches decisions and story headings, and ranks adjacent words higher', SLOW, async () => {
  const on = await scene();
  await on.run.switchRun('New', on.bridge.request('session:new', { protocol: 'raft', nodes: 5, seed: 7 }));
  await play(on, 12 * SECOND);
  show(FindDialog);
  await settled();
  const expected = {
    'put x7': /put x7/,
    'entry 2': /entry 2/i,
    'n3 becomes': /^n3 becomes leader/,
    'show everything': /^Events$/,
    gossip: /^Show packets/,
  };
  for (const [typed, title] of Object.entries(expected)) {
    await type(typed);
    expect(first()).toMatch(title);
  }
});

it('Find defines words in its list, and opens the glossary on Enter', async () => {
  const { ui } = await scene();
  show(FindDialog);
  await settled();
  for (const [typed, text] of [
    ['glossary', /^Ballot.*3\.1 is round 3 of n1/],
    ['what is a ballot', /^Ballot.*3\.1 is round 3 of n1/],
    ['proposal number', /^Ballot.*proposal number/],
    ['consensus', /^Consensus.*agree on one value/],
    ['client', /^Client.*user of the servers/],
    ['down', /^Down.*until it restarts/],
    ['split brain', /^Split brain.*decide alone/],
    ['promised', /^Promise.*refuses all lower ballots/],
  ] as const) {
    await type(typed);
    expect(document.querySelector('.defines:nth-child(-n + 2)')?.textContent, typed).toMatch(text);
  }
  await type('what is a ballot');
  await enter();
  expect(ui.dialog).toEqual({
    name: 'manual',
    page: expect.stringMatching(/^glossary.md#a-numbered-attempt/),
  });
});

it.each([
  ['n3', 'Show n3'],
  ['adopt', 'Adopt'],
  ['promise', 'Promise'],
  ['ballots', 'Ballots'],
  ['4x', '4× speed'],
  ['inspector', 'Node'],
  ['how to read', 'Legend'],
])('the first match for “%s” is “%s”', async (typed, title) => {
  await scene();
  show(FindDialog);
  await settled();
  await type(typed);
  expect(first()).toBe(title);
});

it.each([
  ['diagram', { presenting: false, lowerOpen: true }],
  ['latency', { presenting: false, settingsOpen: true }],
  ['checks', { presenting: false, sideOpen: true, tab: 'checks' }],
  ['instance', { presenting: false, lowerTab: 'rows', columnOpen: true }],
  ['messages', { presenting: false, legendOpen: true }],
  ['n3', { presenting: true }],
])('Find ends a presentation only to show a panel: %s', SLOW, async (typed, then) => {
  const { ui } = await scene();
  ui.present(true);
  show(FindDialog);
  await settled();
  await type(typed);
  await enter();
  expect(ui).toMatchObject(then);
});

it('Find lists lessons, challenges and practice, and opens a lesson by its number', async () => {
  await scene();
  show(FindDialog);
  await settled();
  for (const [typed, title] of [
    ['What a majority is for', /^Lesson 1: /],
    ['lesson 1', /^Lesson 1: /],
    ['fewest cuts', /^Stop the cluster$/],
    ['practise raft', /^Practise Raft$/],
    ['lesson 2', /^Lesson 2: /],
  ] as const) {
    await type(typed);
    expect(first()).toMatch(title);
  }
  await enter();
  await eventually(() => expect(useLesson().view?.id).toBe('lesson-2'));
});
