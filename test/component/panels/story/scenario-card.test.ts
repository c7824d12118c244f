import { afterEach, describe, expect, it } from 'vitest';
import ScenarioCard from '#renderer/panels/story/ScenarioCard.vue';
import { library } from '#scenario/library.ts';
import { eventually } from '#test/support/eventually.ts';
import { clear, one, scene, settled, show, type TestScene } from '../../support/mounting.ts';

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
