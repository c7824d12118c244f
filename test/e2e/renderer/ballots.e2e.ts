/** The table of ballots in the real window: its text fits, and the pointer and the keyboard reach its cells. */
import { sample } from '#test/support/breadth.ts';
import { expectAccessibleInThemes } from '../accessible.ts';
import { expect, test } from '../fixtures.ts';
import { expectReadable, expectReadableAtAnySize, FRAME } from '../readable/index.ts';

for (const nodes of sample([3, 5, 9, 15], 2)) {
  test(`the ballots of a duel among ${nodes} nodes can be read at any size, and opened @slow`, async ({ person }) => {
    const { app, page } = person;
    await person.begin({ seed: 7, nodes, config: { backoff: false } });
    await person.propose(1, 'red');
    await person.propose(nodes, 'a much longer value');
    await app.advance(5);
    await expect(person.rows.locator('[data-detail="short"], [data-detail="full"]').first()).toContainText('phase 1');
    await expectReadableAtAnySize(person, 'a duel');
    await expectAccessibleInThemes(person, 'a duel');

    await page.getByRole('grid').focus();
    await page.keyboard.press('ArrowLeft');
    await expect(page.getByRole('gridcell')).toContainText(/^Phase 2: .* Ballot \d+\.\d+ of instance 1/);
    const small = person.rows.locator('[data-attempt][data-detail="signs"]').first();
    const name = await small.getAttribute('data-attempt');
    await small.click({ force: true, position: { x: 8, y: 8 } });
    await expect(person.rows.locator(`[data-attempt="${name}"]`)).toContainText('phase 1');
  });
}

test('By hand, a click on a cell delivers its message, and its menu drops it', async ({ person }) => {
  const { page } = person;
  const cell = (place: string) => person.rows.locator(`[data-attempt-cell="1:${place}"]`);
  const steps = page.getByRole('list', { name: 'Steps' }).locator('.text');
  const next = page.getByRole('form', { name: 'Next step' });
  async function prepare(node: string, value: string, ...places: string[]): Promise<void> {
    await next.getByRole('button', { name: node }).click();
    await page.keyboard.type(value);
    await person.takeStep(() => page.keyboard.press('Enter'));
    for (const place of places) {
      await person.takeStep(() => cell(place).click({ force: true }));
      await expect(cell(place)).toHaveAttribute('data-state', /promised|voted/);
    }
  }
  await person.begin({ nodes: 3, seed: 7 });
  await page.getByRole('button', { name: 'By hand' }).click();
  await prepare('n1', 'red', '1.1:1:1', '1.1:1:2', '1.1:2:1');
  await prepare('n3', 'blue', '2.3:1:2', '2.3:1:3', '2.3:2:3');
  await prepare('n1', '', '3.1:1:1', '3.1:1:3', '3.1:2:1');
  await expectReadable(person, 'three ballots by hand', FRAME);
  await cell('3.1:2:3').click({ button: 'right', force: true });
  await person.takeStep(() => page.getByRole('menuitem', { name: 'Drop the accept' }).click());
  await expect(steps.last()).toHaveText('drop accept 3.1 from n1 to n3');
  await page.mouse.move(0, 0);
  await page.keyboard.press('ArrowUp');
  await page.keyboard.press('Enter');
  await expect(person.rows.locator('[data-outcome="chosen"]')).toContainText('must propose blue');
});
