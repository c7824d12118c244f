/** Follows docs/tutorial.md in the window that a new user gets. It opens no panel that the page does not name. */
import { readFileSync } from 'node:fs';
import { expect, test } from './fixtures.ts';

const tutorial = readFileSync(new URL('../../docs/tutorial.md', import.meta.url), 'utf8').replaceAll('\n', ' ');

async function told(words: string, follow: () => Promise<void>): Promise<void> {
  expect(tutorial).toContain(words);
  await test.step(words, follow);
}

test('the tutorial leads through a decision, partitions, a crash, a bad network and a story', async ({ person }) => {
  const { app, page } = person;
  await person.begin({ seed: 7, client: {} });
  await app.advance(5);
  await told('*Story* on the right tells each step', async () => {
    await expect(page.getByRole('list', { name: 'Story' })).toContainText('is chosen');
  });
  await told('Click the tab *Chosen*', async () => {
    await page.getByRole('tab', { name: 'Chosen' }).click();
    await expect.poll(() => app.chosen()).toMatchObject([{ slot: 1, knownTo: [1, 2, 3, 4, 5] }]);
  });
  await told('Drag a second and a third node away', async () => {
    for (const node of [3, 4, 5]) await person.pullAway(node);
    for (const nodes of [[1, 2], [3], [4], [5]]) await expect(person.island(...nodes)).toContainText(/cannot choose/i);
  });
  await told('press `Shift+J`', async () => {
    await page.keyboard.press('Shift+J');
    await app.expectIslands([[1, 2, 3, 4, 5]]);
  });
  await told('Select a node and press `C`', async () => {
    await app.node(2).locator('.disc').click();
    await page.keyboard.press('c');
    await expect
      .poll(async () => (await person.inspected()).get('acceptor.1.promised'))
      .toEqual({ memory: '', disk: expect.stringMatching(/^1\.\d$/) });
  });
  await told('Restart it with `R`', async () => {
    await page.keyboard.press('r');
    await person.expectUp(2, true);
    await expect.poll(async () => (await person.inspected()).get('acceptor.1.promised')?.memory).toMatch(/^1\.\d$/);
  });
  await told('Open *Settings* (`S`) and choose *Terrible*', async () => {
    await page.keyboard.press('s');
    await page.getByRole('button', { name: 'Terrible' }).click();
    await expect(person.slider('Loss')).toHaveAttribute('aria-valuetext', '30 %');
  });
  await told('Open *A node that forgets* and press `Space`', async () => {
    await page.keyboard.press('Control+l');
    await page
      .getByRole('dialog')
      .getByRole('button', { name: /^A node that forgets/ })
      .click();
    await expect(page.getByRole('dialog')).toHaveCount(0);
    await expect(page.getByRole('banner')).toContainText('A node that forgets');
    await page.keyboard.press('Space');
    await expect(page.getByRole('button', { name: 'Pause' })).toBeVisible();
    await app.request('transport:set', { speed: 'max' });
    await expect(page.getByRole('alert')).toContainText('PromisedNeverFalls');
  });
});
