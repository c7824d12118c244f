import { execFileSync } from 'node:child_process';
import { join, resolve } from 'node:path';
import { expectAccessible } from '../../accessible.ts';
import { expect, test } from '../../fixtures.ts';
import type { Person } from '../../person.ts';

async function deliver(person: Person, ballot: string, phase: 1 | 2, voters: readonly number[]): Promise<void> {
  for (const voter of voters) {
    const cell = person.rows.locator(`[data-attempt-cell="1:${ballot}:${phase}:${voter}"]`);
    await person.waitForStillStage();
    await person.takeStep(() => cell.click({ force: true }));
    await expect(cell).toHaveAttribute('data-state', /promised|voted/);
  }
}

/** Saves the run and its scenario, and waits until `synod grade` gives both the card's result. */
async function expectGraded(person: Person, challenge: string, folder: string, moves: number): Promise<void> {
  const card = person.page.getByRole('region', { name: 'Challenge' });
  await expect(card).toContainText(new RegExp(`Solved.*Moves ${moves}`));
  const files = [join(folder, 'mine.yaml'), join(folder, 'mine.synod')];
  await person.app.chooseFile(files[0]!);
  await person.app.request('run:save-scenario', undefined);
  await person.app.chooseFile(files[1]!);
  await card.getByRole('button', { name: 'Save solution…' }).click();
  await expect(person.page.getByText('Saved', { exact: true })).toBeVisible();
  const rows = String(execFileSync(process.execPath, ['out/cli/cli.cjs', 'grade', challenge, ...files, '--json']));
  expect(
    rows
      .trim()
      .split('\n')
      .map((row) => JSON.parse(row)),
  ).toMatchObject(files.map(() => ({ moves, reason: '' })));
}

test('homework with timed proposals is solved By hand, and graded as its card says @slow', async ({
  person,
  folder,
}) => {
  const { app, page } = person;
  const file = resolve('test/e2e/features/teaching/homework.yaml');
  await person.begin({ seed: 1 });
  await app.chooseFile(file);
  await person.menu('open');
  await expect(page.getByRole('region', { name: 'Challenge' })).toContainText('Moves 0');
  await app.advance(1.2);
  await page.keyboard.press('h');
  await expect(page.getByRole('form', { name: 'Next step' })).toBeVisible();
  await expect(page.getByRole('button', { name: 'Prepare', exact: true })).toHaveCount(0);
  await deliver(person, '1.1', 1, [2]);
  await deliver(person, '1.1', 2, [1]);
  await expectAccessible(app, 'a challenge By hand', '.challenge');
  await page.getByRole('button', { name: /^Hold all until/ }).click();
  await expect(page.getByRole('region', { name: 'Challenge' })).toContainText('Moves 3');
  await expect(page.getByRole('button', { name: 'Let it run' })).toBeVisible();
  await deliver(person, '1.3', 1, [2]);
  await deliver(person, '1.3', 2, [2, 3]);
  await expectGraded(person, file, folder, 5);
});

test('the library’s homework By hand is clicked at par, and starts again By hand @long', async ({ person, folder }) => {
  const { app, page } = person;
  await person.begin({ seed: 1 });
  await app.request('learn:open', { name: 'accepted-by-hand' });
  const next = page.getByRole('form', { name: 'Next step' });
  for (const [proposer, value, ballot, promising, voting] of [
    ['P1', 'X', '1.P1', [1, 2, 3], [1]],
    ['P2', 'Y', '2.P2', [2, 3, 4], [2]],
    ['P1', 'X', '3.P1', [3, 4, 5], [3, 4]],
    ['P2', 'Y', '4.P2', [1, 2, 5], [1, 2, 5]],
  ] as const) {
    await next.getByRole('button', { name: proposer }).click();
    await page.keyboard.type(`${value}\n`);
    await deliver(person, ballot, 1, promising);
    await deliver(person, ballot, 2, voting);
  }
  await expectGraded(person, 'accepted-by-hand', folder, 8);
  await page.getByRole('button', { name: 'Start again' }).click();
  await expect(page.getByRole('region', { name: 'Challenge' })).toContainText('Moves 0');
  await page.getByRole('button', { name: 'Edit as text' }).click();
  await page.locator('.side textarea').fill('P1 prepares 1 for X with all\nA crashes');
  await page.getByRole('button', { name: 'Play the steps' }).click();
  await expect(page.getByText('does not let you crash a node').first()).toBeVisible();
  await expect(page.getByRole('region', { name: 'Challenge' })).toContainText('Moves 1');
});
