import { expect } from './fixtures.ts';
import type { Person } from './person.ts';

async function textIn({ page }: Person): Promise<string> {
  return page.evaluate(() => {
    const said = [...document.querySelectorAll('[aria-label], [data-explain], [title]')].flatMap((one) =>
      ['aria-label', 'data-explain', 'title'].map((name) => one.getAttribute(name) ?? ''),
    );
    return [document.body.innerText, ...said].join('\n');
  });
}

/** Opens every view, and expects no line with a word of other protocols. */
export async function expectOwnWords(person: Person, foreign: RegExp): Promise<void> {
  await person.openSettings();
  await person.inEveryView(async (name) => expect((await textIn(person)).match(foreign) ?? [], name).toEqual([]));
}

/** Advances until one of `nodes` leads and is not outdated. Returns that node. */
export async function leaderAmong({ app }: Person, nodes: readonly number[]): Promise<number> {
  let found = 0;
  await app.advanceUntil(async () => {
    for (const node of nodes)
      if (/, leading in (?:term|epoch) \d+(?!.*outdated)/.test((await app.node(node).getAttribute('aria-label')) ?? ''))
        found = node;
    return found > 0;
  });
  return found;
}
