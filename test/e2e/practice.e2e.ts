import { execFileSync } from 'node:child_process';
import { sample } from '../support/breadth.ts';
import { solve, writtenQuestions } from '../support/practice.ts';
import { expect, test } from './fixtures.ts';

const PROTOCOLS = [
  ['raft', 'Raft'],
  ['paxos', 'Single-decree Paxos'],
  ['multipaxos', 'Multi-Paxos'],
] as const;

for (const [protocol, title] of sample(PROTOCOLS, 0)) {
  test(`a ${title} practice set in the window is the one that the command writes`, async ({ person }) => {
    const args = ['out/cli/cli.cjs', 'practice', protocol, '--seed', '7'];
    const questions = writtenQuestions(execFileSync(process.execPath, args, { encoding: 'utf8' }));
    const { app } = person;
    const { page } = app;
    await person.begin({ seed: 1 });
    await page.getByRole('button', { name: 'Learn…' }).click();
    const form = page.getByRole('form', { name: 'Practice' });
    await form.getByText(title, { exact: true }).click();
    await form.getByLabel('Seed').fill('seven');
    await expect(form.getByRole('button', { name: 'Start a set' })).toBeDisabled();
    await form.getByLabel('Seed').fill('7');
    await form.getByRole('button', { name: 'Start a set' }).click();

    const card = page.getByRole('region', { name: 'Lesson', exact: true });
    await expect(card).toContainText(`${title} practice, seed 7`);
    for (const [i, question] of questions.slice(0, 2).entries()) {
      await expect(card).toContainText(`Step ${i + 1} of 10`);
      await expect(card).toContainText(question.say);
      await expect(card).not.toContainText(question.explain);
      // The first answer is right, and the second wrong.
      const picked = question.answers.find(({ text }) => (text === solve(question)) === (i === 0))!;
      await card.getByRole('button', { name: picked.text, exact: true }).click();
      await expect(card).not.toHaveAttribute('data-phase', 'task');
      await app.request('transport:set', { speed: 'max' });
      await expect(card).toHaveAttribute('data-phase', 'done');
      await expect(card.locator('.answer.happened')).toHaveText(solve(question));
      await expect(card).toContainText(picked.why ?? picked.text);
      await expect(card).toContainText(question.explain);
      await card.getByRole('button', { name: 'Next', exact: true }).click();
    }
    await card.getByRole('button', { name: 'Leave' }).click();
  });
}
