import { afterEach, expect, it } from 'vitest';
import HelpDialog from '#renderer/dialogs/manual/HelpDialog.vue';
import { renderPage } from '#renderer/dialogs/manual/pages.ts';
import { searchManual } from '#renderer/dialogs/manual/search.ts';
import { eventually } from '#test/support/eventually.ts';
import { clear, one, scene, settled, show } from '../support/mounting.ts';

afterEach(clear);

it.each([
  ['exit codes', 'commands.md#exit-codes'],
  ['LOST disk', 'logs.md#a-lost-disk'],
  ['hand out a challenge to a class', 'homework.md#write-the-challenge'],
  ['troublesh', 'install.md#troubleshooting'],
  ['SYNOD_CACHE_DIR', 'install.md#environment-variables'],
  ['--no-snapshots', 'go-lab.md#what-synod-does-with-your-code'],
  ['"zookeeper’s guarantee"', 'checks.md#zookeepers-guarantee'],
])('the best match for %s is %s, which the rendered page has', (query, place) => {
  expect(searchManual(query)[0]!.place).toBe(place);
  const [page, anchor] = place.split('#');
  expect(renderPage(page!)).toContain(`data-anchor="${anchor}"`);
});

it.each(['', '  ', 'quorum xylophone', 'oubleshooting', '(unclosed [.*\\', 'pictures/why.png', 'generated: checks'])(
  'the manual has no match for “%s”',
  (query) => expect(searchManual(query)).toEqual([]),
);

it('the help lists what a search finds, opens a section, and returns to the list', async () => {
  await scene();
  show(HelpDialog);
  await settled();
  const field = one<HTMLInputElement>('[aria-label="Search the manual"]');
  const type = async (text: string) => {
    field.value = text;
    field.dispatchEvent(new Event('input'));
    await settled();
  };
  const click = async (selector: string, text: string) => {
    one(selector, text).click();
    await settled();
  };
  await type('synod_cache');
  await eventually(() => expect(one('li mark').textContent).toBe('SYNOD_CACHE'));
  await click('li .title', 'Install › Environment variables');
  expect([one('article h3').textContent, field.value]).toEqual(['Install', '']);
  await click('button', 'Back');
  expect([one('li mark').textContent, field.value]).toEqual(['SYNOD_CACHE', 'synod_cache']);
  await type('xylophone');
  expect(one('[role="dialog"]').textContent).toContain('No section has all these words');
  await type('');
  expect(one('article h3').textContent).toBe('Synod manual');
});
