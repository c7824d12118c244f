import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, describe, expect, it } from 'vitest';
import ScenarioCard from '#renderer/panels/story/ScenarioCard.vue';
import { library } from '#scenario/library.ts';
import { eventually } from '#test/support/eventually.ts';
import { clear, flushThrottled, one, play, scene, settled, show, type TestScene } from '../../support/mounting.ts';

afterEach(clear);

describe('the text of a scenario', () => {
  const asked = (on: TestScene) => on.bridge.requests.filter(({ channel }) => channel === 'library:list');

  it('no scenario text is requested for a run without a title', async () => {
    const on = await scene();
    show(ScenarioCard);
    await settled();
    expect(asked(on)).toEqual([]);
  });

  it('a run with only a title gets its scenario text from the library', async () => {
    const on = await scene();
    show(ScenarioCard);
    await on.files.openFromLibrary(library()[0]!);
    await eventually(() => expect(one('.lesson p').textContent).toBe(library()[0]!.description));
  });

  it("a run's own scenario text wins over a library story with the same title", async () => {
    const on = await scene();
    await on.files.openFromLibrary(library()[0]!);
    on.bridge.emit('session', { ...on.run.session, run: on.bridge.run + 1, about: 'As I tell it.' });
    show(ScenarioCard);
    await settled();
    expect(one('.lesson p').textContent).toBe('As I tell it.');
    expect(asked(on)).toEqual([]);
  });
});

it('an expectation about one check is shown by the rule of that check, however it is spelled', async () => {
  const on = await scene();
  const expected = [
    'never Agreement violated',
    'Never agreement violated before 2 s',
    'Agreement violated within 1 s after n1 crashes',
    'red chosen',
  ];
  const scenario = { synod: 1, title: 'T', about: 'A', protocol: 'paxos', until: '3 s', expect: expected };
  writeFileSync(join(on.bridge.folder, 'rules.json'), JSON.stringify(scenario));
  on.bridge.picked = 'rules.json';
  await on.files.open();
  await settled();
  show(ScenarioCard);
  await play(on, 1_000_000);
  on.bridge.flushTimeline();
  await flushThrottled();
  const { meaning } = on.run.session!.proven.checks.find(({ name }) => name === 'Agreement')!;
  expect([...document.querySelectorAll('.lesson li')].map(({ textContent }) => textContent.trim())).toEqual([
    `open: this rule holds: ${meaning}`,
    `open: this rule holds for 2 s: ${meaning}`,
    `open: this rule is broken within 1 s after “n1 crashes”: ${meaning}`,
    'open: red chosen',
  ]);

  await play(on, 3_000_000);
  on.bridge.flushTimeline();
  await flushThrottled();
  expect(on.timeline.expectations.at(-1)!.why).toBe('it had not happened by 0:03.0');
});
