import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { breadth, LONG, sample } from '#test/support/breadth.ts';
import { writtenQuestions } from '#test/support/teaching/practice.ts';
import { expect, test } from '../../fixtures.ts';

const PROTOCOLS = [
  ['raft', 'Raft', 'majority-is-safe', 'a majority holds is safe'],
  ['paxos', 'Single-decree Paxos', 'most-votes-win', 'most votes wins'],
  ['multipaxos', 'Multi-Paxos', 'first-vote-wins', 'accepted first wins'],
] as const;

for (const [protocol, title, mistake, belief] of sample(PROTOCOLS, 0)) {
  test(`a ${title} practice set in the window is the one that the command writes @slow`, async ({ person }) => {
    const args = ['out/cli/cli.cjs', 'practice', protocol, '--seed', '7'];
    const questions = writtenQuestions(execFileSync(process.execPath, args, { encoding: 'utf8' }));
    const { app } = person;
    const { page } = app;
    await person.begin({ seed: 1, nodes: 1 });
    await page.getByRole('button', { name: /^Learn/ }).click();
    const form = page.getByRole('form', { name: 'Practice' });
    await form.getByText(title, { exact: true }).click();
    await form.getByLabel('Seed').fill('seven');
    await expect(form.getByRole('button', { name: 'Start a set' })).toBeDisabled();
    await form.getByLabel('Seed').fill('7');
    await form.getByRole('button', { name: 'Start a set' }).click();

    const card = page.getByRole('region', { name: 'Lesson', exact: true });
    const button = (name: string) => card.getByRole('button', { name, exact: true });
    let score = 0;
    await expect(card).toContainText(`${title} practice, seed 7`);
    for (const [i, question] of questions.slice(0, breadth(3, 10)).entries()) {
      await expect(card).toContainText(`Step ${i + 1} of 10`);
      await expect(card).toContainText(question.say);
      await expect(card).not.toContainText(question.explain);
      const right = question.answers.find((one) => one.right)!;
      const picked = question.answers[question.misconceptions[mistake]! - 1] ?? right;
      score += Number(picked === right);
      await button(picked.text).click();
      await expect(card.locator('.answer.happened')).toHaveText(right.text);
      await expect(card).toContainText(picked.why ?? picked.text);
      if (i === 0) for (const name of ['Play it', 'Rewind']) await button(name).click();
      if (i === 0) await expect(button('Play it')).toBeVisible();
      await expect(card).toContainText(question.explain);
      await expect(card.getByRole('list', { name: 'History' })).toHaveCount(Number(right.text === 'Yes'));
      await button(i < 9 ? 'Next' : 'Result').click();
    }
    if (!LONG) return button('Leave').click();
    const diagnosis = RegExp(`${score} of 10 right.*${belief}`);
    await expect(card).toContainText(diagnosis);
    await button('Leave').click();

    await app.reload();
    await page.getByRole('button', { name: /^Learn/ }).click();
    await form.getByRole('button', { name: `Your result in ${title}, seed 7` }).click();
    await expect(card).toContainText(diagnosis);
    await button('More like these').click();
    await expect(card).toContainText(/focused.*Step 1 of 10/);
    await button('Leave').click();
  });
}

test('Learn saves a sheet, and the key of the same set apart @long', async ({ person, folder }) => {
  const { app } = person;
  await person.begin({ seed: 1 });
  await app.page.getByRole('button', { name: /^Learn/ }).click();
  const form = app.page.getByRole('form', { name: 'Practice' });
  await expect(form.getByText('Raft', { exact: true })).toBeVisible();
  const saved = async (button: string, file: string): Promise<string> => {
    await app.chooseFile(join(folder, file));
    await form.getByRole('button', { name: button }).click();
    await expect(form).toContainText(`Saved ${file}`);
    return readFileSync(join(folder, file), 'utf8');
  };
  expect(await saved('Save a sheet to print…', 'sheet.html')).not.toContain('Answer key');
  const seed = await form.getByLabel('Seed').inputValue();
  expect(await saved('Save its key…', 'key.html')).toContain(`practice, seed ${seed}<`);
  await app.page.keyboard.press('Escape');
});
