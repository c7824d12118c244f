import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expectAccessible } from '../accessible.ts';
import { expect, test } from '../fixtures.ts';
import { Person } from '../person.ts';
import { expectReadable, FRAME } from '../readable/index.ts';

test('the first screen shows stage, ballots and story, takes a value, loss and latency, and explains an election @slow', async ({
  person,
}) => {
  const { app, page } = person;
  const field = page.getByRole('textbox', { name: 'Your own value' });
  const loss = page.getByRole('slider', { name: 'Loss' });
  const latency = page.getByRole('slider', { name: 'Latency' });
  await person.begin({ seed: 1 });
  await field.fill('mine');
  await field.press('Enter');
  await expect(field).toHaveValue('');
  await app.advance(4);
  await expect(page.locator('.headline .now')).toContainText('Mine is chosen');
  await expect(person.rows.locator('[data-column="1"]')).toHaveAttribute('data-chosen', 'mine');
  await expect(person.rows.locator('[data-log-cell="3:1"]')).toHaveText('learned');
  await expect(app.node(3).locator('.word')).toHaveText('✓ mine');
  await expect(person.log).toContainText('mine is chosen');
  await expectReadable(person, 'the first screen', [...FRAME, '.story']);
  await expectAccessible(person, 'the first screen');

  await latency.press('ArrowLeft');
  await expect(latency).toHaveAttribute('aria-valuetext', '290–510 ms');
  await latency.press('ArrowRight');
  await expect(latency).toHaveAttribute('aria-valuetext', '400–700 ms');
  const { x, y } = (await loss.boundingBox())!;
  await loss.hover();
  await page.mouse.down();
  // The slider takes the first move as the place where it was grabbed.
  await page.mouse.move(x + 8, y);
  await page.mouse.move(x + 270, y, { steps: 4 });
  await page.mouse.up();
  await expect(loss).toHaveAttribute('aria-valuetext', '100 %');
  await app.request('session:command', { type: 'link', from: 1, to: 2, settings: { loss: { probability: 0.5 } } });
  await expect(loss).toHaveAttribute('aria-valuetext', /^50–100 %\. Some links/);

  await person.begin({ protocol: 'raft', seed: 1, config: { load: { sessions: 0 } } });
  await app.advance(12);
  await page.getByRole('button', { name: /^Why/ }).click();
  await expect(page.getByRole('region', { name: 'Why' })).toContainText(
    /won the election for term.*n1 and n3 voted for n2/,
  );
  await field.fill('y =');
  await field.press('Enter');
  await expect(page.getByText('Put a value after the equals sign').first()).toBeVisible();
  await field.fill('y = 5');
  await field.press('Enter');
  await expect(app.node(16)).toHaveAccessibleName(/y = 5/);
  await app.resize(940, 480);
  for (const control of [field, loss, latency]) await expect(control).toBeInViewport({ ratio: 1 });
});

const QUIZ = `synod: 1
title: Quiz
about: In the end, red wins.
protocol: paxos
nodes: 3
seed: 1
commands: [{ at: 500 ms, type: propose, node: n1, value: red }]
notes:
  - { at: 1 s, text: Is anything chosen later?, answers: [Surely, Never] }
  - { at: 4 s, text: So red wins. }
until: 10 s
`;

test('a question pauses playback even at maximum speed, hides later events, and keeps its tally of answers on screen @long', async ({
  launch,
  folder,
}) => {
  const file = join(folder, 'quiz.yaml');
  writeFileSync(file, QUIZ);
  const app = await launch({ args: [file] });
  const { page } = app;
  const question = page.getByRole('status', { name: 'Question' });
  const tally = page.getByRole('region', { name: 'Audience votes' });
  await expect(page.getByText('In the end, red wins.')).toBeVisible();
  await app.request('playback:set', { playing: true, speed: 'max' });
  await expect(question).toBeVisible();
  await expect(page.getByRole('timer')).toHaveAttribute('data-us', /^1000\d{3}$/);
  await app.request('playback:set', { speed: 1 });
  for (const key of ['1', '1', '2', 'Space']) await page.keyboard.press(key);
  await app.advance(5);
  await expect(tally).toContainText(/Surely 2 votes.*Never 1 vote/);

  await page.getByRole('button', { name: /^Question at/ }).click();
  await expect(page.locator('.veil')).toBeVisible();
  await app.showEvents();
  await expect(page.locator('.row.moment')).toBeVisible();
  const person = new Person(app);
  const rows = await person.logCount();
  expect(await page.content()).not.toContain('red wins');
  await question.getByRole('button', { name: 'Close this note' }).click();
  await expect.poll(() => person.logCount()).toBeGreaterThan(rows);
  await tally.getByRole('button', { name: 'Close the votes' }).click();
  await expect(tally).toHaveCount(0);
});
