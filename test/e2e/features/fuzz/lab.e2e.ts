import { fileURLToPath } from 'node:url';
import { expect, test } from '../../fixtures.ts';
import type { Person } from '../../person.ts';

test('the fuzzer catches a mutant, and its finding opens paused at the violation @page @slow', async ({ person }) => {
  const { page } = person;
  await person.begin({ seed: 41 });
  await page.keyboard.press('ControlOrMeta+e');
  const lab = page.getByRole('dialog', { name: 'Fuzz and search' });
  await lab.getByRole('combobox', { name: 'How it is broken' }).click();
  await page.getByRole('option', { name: 'promise-not-stored' }).click();
  await lab.getByLabel('Runs', { exact: true }).fill('200');
  await lab.getByRole('button', { name: 'Start fuzzing' }).click();
  await expect(lab.getByText('200 runs from seed 1')).toBeVisible();
  const finding = lab.locator('[data-finding]').first();
  await expect(finding).toContainText(/synod fuzz --protocol paxos --mutant promise-not-stored --plan full --seed \d+/);
  const check = /The checks? that failed: (\w+)/.exec((await lab.textContent())!)![1];
  await finding.getByRole('button', { name: /^Open/ }).click();
  await expect(lab).toHaveCount(0);
  await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeVisible();
  await expect(page.getByRole('alert', { name: 'A rule is broken' })).toBeVisible();
  await page.getByRole('button', { name: 'Open Checks' }).click();
  await expect(page.locator(`[data-check="${check}"]`)).toContainText('violated');
  await expect(page.getByText('Broken on purpose').first()).toBeVisible();
});

test('a small scope is searched to its end, and a large one until it is cancelled @long', async ({ person }) => {
  const { page } = person;
  await person.begin({ seed: 41 });
  const lab = await search(person);
  await lab.getByLabel('Highest round').fill('1');
  await lab.getByRole('button', { name: 'Start search' }).click();
  await expect(lab.getByText(/^All [\d,]+ states within this scope were searched: no violation\./)).toBeVisible();

  await lab.getByLabel('Highest round').fill('5');
  await lab.getByLabel('Maximum states').fill('20,000,000');
  await lab.getByRole('button', { name: 'Start search' }).click();
  await expect(lab.getByRole('progressbar', { name: 'The search so far' })).not.toHaveClass(/over/);
  await expect(lab.locator('dl.counts')).toContainText('Distinct states');
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: 'Fuzz and search: Searching' }).click();
  await lab.getByRole('button', { name: 'Cancel the search' }).click();
  await expect(lab.getByText(/^[\d,]+ states were searched\. No violation/)).toBeVisible();
});

test('a search can start from the current state of the run @long', async ({ person }) => {
  const { page } = person;
  await person.begin({ nodes: 3, seed: 41, client: { enabled: true } });
  await person.app.advanceToChosen(2);
  const lab = await search(person);
  await lab.getByRole('switch', { name: 'From the current state' }).click();
  await lab.getByLabel('Maximum states').fill('2000');
  await lab.getByRole('button', { name: 'Start search' }).click();
  await expect(lab.getByText(/from the run’s state$/)).toBeVisible();
  await expect(lab.getByText(/states (within this scope )?were searched/)).toBeVisible();
  await page.keyboard.press('Escape');
});

async function search({ page }: Person) {
  await page.keyboard.press('ControlOrMeta+e');
  const lab = page.getByRole('dialog', { name: 'Fuzz and search' });
  await lab.getByRole('tab', { name: 'Search' }).click();
  return lab;
}

test('the open program is fuzzed, and its finding opens @long', async ({ launch }) => {
  const file = fileURLToPath(
    new URL('../../../../src/features/programs/examples/javascript/node.mjs', import.meta.url),
  );
  const app = await launch({ args: ['--program', `"${process.execPath}" "${file}" --bug`, '--nodes', '1'] });
  const { page } = app;
  await page.keyboard.press('ControlOrMeta+e');
  const lab = page.getByRole('dialog', { name: 'Fuzz and search' });
  for (const name of ['Partition', 'Cut', 'Loss', 'Latency']) await lab.getByRole('checkbox', { name }).uncheck();
  await lab.getByRole('button', { name: 'Start fuzzing' }).click();
  const finding = lab.locator('[data-finding]');
  await expect(finding).toContainText('--without partition,cut,loss,latency');
  await finding.getByRole('button', { name: /^Open: A client was given a wrong answer/ }).click();
  await expect(lab).toBeHidden();
  await expect(page.getByText(/n1 gave c\d a wrong reply/).first()).toBeVisible();
});
