import { expect, test } from '../fixtures.ts';

test('the "Start from a given state" dialog refuses impossible logs, and starts a run from possible ones @slow', async ({
  person,
}) => {
  const { app } = person;
  const { page } = app;
  await person.begin({ seed: 1 });
  await person.menu('given');
  const dialog = page.getByRole('dialog', { name: 'Start from a given state' });
  const verdict = dialog.locator('.verdict');
  await expect(verdict).toContainText('This state is reachable');
  await dialog.getByText('Raft', { exact: true }).click();
  await dialog.getByText('How it can arise').click();
  await expect(dialog.getByRole('list', { name: 'History' })).toContainText('Term 7: n5 wins');
  const log = dialog.getByLabel('n3: Log');
  await log.fill('1 1 2 4');
  await expect(verdict).toContainText('LogMatching n1 and n3 both have term 4 at index 4');
  await expect(log).toHaveAttribute('aria-invalid', 'true');
  await log.press('Enter');
  await expect(dialog).toBeVisible();

  await page.keyboard.press('Escape');
  await expect(dialog).toBeHidden();
  await person.menu('given');
  await dialog.getByText('Raft', { exact: true }).click();
  await expect(log).toHaveValue('1 1 2 4');
  await dialog.getByLabel('Seed', { exact: true }).fill('1');
  await log.fill('1 1 1');
  await log.press('Enter');
  await expect(dialog).toBeHidden();
  await expect(person.log).toContainText('The run starts from a given state');
  await expect(page.locator('[data-log-cell$=":12"][data-rank="7"]')).toBeVisible();

  // Undo forks the run onto new threads and disks.
  await person.crash(3);
  await person.menu('undo');
  await person.expectUp(3, true);
  await app.advanceUntil(page.getByText(/leads term \d/).first());
});

test('the given-state editor warns about an unreachable state, and starts Multi-Paxos from open slots @long', async ({
  person,
}) => {
  const { app } = person;
  const { page } = app;
  await person.begin({ seed: 1 });
  await person.menu('given');
  const dialog = page.getByRole('dialog', { name: 'Start from a given state' });
  const verdict = dialog.locator('.verdict');
  await dialog.getByText('Multi-Paxos', { exact: true }).click();
  await dialog.getByRole('button', { name: 'Two former leaders' }).click();
  await expect(verdict).toContainText('This state is reachable');
  await dialog.getByRole('button', { name: 'Open slots and a gap' }).click();
  const votes = dialog.getByLabel('n3: Accepted');
  await votes.fill('A@1.1 B');
  await expect(verdict).toContainText('Slot 2 must be a value and its ballot');
  await expect(votes).toHaveAttribute('aria-invalid', 'true');

  for (const [at, text] of ['', 'A@1.1 B@1.2', 'C@1.2 D@1.1'].entries())
    await dialog.getByLabel(`n${at + 1}: Accepted`).fill(text);
  await expect(verdict).toContainText(
    'This state is unreachable Nobody can have proposed all the values of ballot 1.2',
  );
  await expect(dialog.getByRole('button', { name: 'Start' })).toHaveAttribute('aria-disabled', 'false');

  await dialog.getByRole('button', { name: 'Open slots and a gap' }).click();
  await dialog.getByLabel('Seed', { exact: true }).fill('1');
  await votes.press('Enter');
  await expect(dialog).toBeHidden();
  await person.expectLogged('was given a promise of 1.1 and votes for A in slot 1');
  await app.advanceUntil(page.getByText(/leads ballot \d/).first());
});
