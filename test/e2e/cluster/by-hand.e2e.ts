import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expectAccessible } from '../accessible.ts';
import { clickOutTwoBallots } from '../by-hand.ts';
import { expect, test } from '../fixtures.ts';

test('a ballot is played by hand, stepped back, and left to run @page @slow', async ({ person }) => {
  const { app, page } = person;
  await person.begin({ nodes: 3, seed: 7 });
  await page.getByRole('button', { name: 'By hand' }).click();
  const next = page.getByRole('form', { name: 'Next step' });
  const steps = page.getByRole('list', { name: 'Steps' }).locator('.text');
  await next.getByRole('button', { name: 'n2' }).click();
  await page.keyboard.type('plum');
  await person.takeStep(() => page.keyboard.press('Enter'));
  await expect(page.getByRole('list', { name: 'Steps' }).locator('.outcome')).toHaveCount(1);
  await page.getByRole('button', { name: 'waiting at n3' }).click();
  await person.takeStep(() => page.getByRole('button', { name: /^Drop prepare/ }).click());
  await expect(steps).toHaveText(['n2 prepares 1 for plum', 'drop prepare 1.2 from n2 to n3']);

  await person.editSteps();
  await page.keyboard.type('n2 prepares 1 with n1, n2\nn2 sends accept to n1, n3');
  await page.getByRole('button', { name: 'Play the steps' }).click();
  await expect(steps).toHaveCount(4);
  await expect(page.locator('.headline')).toContainText(/plum is chosen/i);
  await expectAccessible(person, 'By hand');

  await page.getByRole('button', { name: 'Step back' }).click();
  await expect(page.getByRole('timer')).toHaveText('step 3');
  await next.getByRole('button', { name: 'crashes' }).click();
  await expect(steps.last()).toHaveText('n2 crashes');
  await person.takeStep(() => next.getByRole('button', { name: 'restarts' }).click());
  await page.getByRole('button', { name: 'Let it run' }).click();
  await expect(page.getByRole('button', { name: 'Pause' })).toBeVisible();
  await person.propose(1, 'pear');
  expect((await app.advanceToChosen(1)).value).toBe('pear');
});

test('an election is played from the counts on the stage, which keeps its size @slow', async ({ person }) => {
  const { app, page } = person;
  await person.begin({ protocol: 'raft', nodes: 3, seed: 7 });
  await person.waitForStillStage();
  const disc = await app.node(1).locator('.disc').boundingBox();
  await app.node(1).focus();
  await page.keyboard.press('h');
  await person.takeStep(() => page.getByRole('button', { name: 'times out' }).click());
  const outcomes = page.getByRole('list', { name: 'Steps' }).locator('.outcome');
  await expect(outcomes).toHaveCount(1);
  const pick = async (node: number, name: RegExp) => {
    const taken = await outcomes.count();
    await page.getByRole('button', { name: `waiting at n${node}` }).click();
    await person.takeStep(() => page.getByRole('dialog').getByRole('button', { name }).first().click());
    await expect(page.getByRole('dialog')).toHaveCount(0);
    await expect(outcomes).toHaveCount(taken + 1);
  };
  await pick(3, /^Drop .*from n1/);
  await expect(page.getByRole('list', { name: 'Steps' })).toContainText(/drop .* from n1 to n3/);
  // One round for the pre-vote, and one for the vote.
  for (let round = 0; round < 2; round++) {
    await pick(2, /^Deliver .*from n1/);
    await pick(1, /^Deliver .*from n2/);
  }
  await expect(app.node(1)).toHaveAccessibleName(/leading/);
  await person.waitForStillStage();
  expect(await app.node(1).locator('.disc').boundingBox()).toEqual(disc);
  await page.getByRole('button', { name: 'waiting at n3' }).press('Enter');
  await expect(page.getByRole('dialog').getByRole('button').first()).toBeFocused();
  await expectAccessible(person, 'inboxes');
});

test('a trace that is named at the start opens with its steps @long', async ({ launch, folder }) => {
  const file = join(folder, 'trace.yaml');
  writeFileSync(
    file,
    'synod: 1\ntitle: T\nprotocol: paxos\nnames: [A, B, P]\ntrace:\n  - P prepares 1 for x with A\n  - P sends accept to A\n',
  );
  const { page } = await launch({ args: [file] });
  await expect(page.getByRole('list', { name: 'Steps' })).toContainText('P has 1 of the 2 promises that it needs');
  await expect(page.getByRole('button', { name: 'Let it run' })).toBeVisible();
});

test('a drag and Heal are steps, and an edit keeps them and the places of the islands @slow', async ({ person }) => {
  const { app, page } = person;
  const steps = page.getByRole('list', { name: 'Steps' }).locator('.text');
  await person.begin({ nodes: 3, seed: 7 });
  await clickOutTwoBallots(person);
  await person.waitForStillStage();
  const dragged = await app.centre(1);
  const field = await person.editSteps();
  await field.fill(`# One vote\n${(await field.inputValue()).replace('red', 'green')}`);
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: /^Heal/ }).click();
  await expect(field).toHaveValue(/^# One vote\n.*green.*\nheal\n$/s);
  await page.getByRole('button', { name: 'Play the steps' }).click();
  await expect(field).toBeHidden();
  await expect(steps).toHaveCount(6);
  await steps.nth(4).click();
  await expect(page.getByRole('timer')).toContainText('step 5');
  await person.waitForStillStage();
  const { x, y } = await app.centre(1);
  expect(Math.hypot(x - dragged.x, y - dragged.y)).toBeLessThan(20);

  await app.node(2).locator('.disc').click();
  await person.showMemory();
  const state = page.getByRole('table', { name: 'State of the node' });
  for (const name of [/^promised 2\.3/, /^value blue/])
    await expect(state.getByRole('row', { name }).first()).toBeInViewport({ ratio: 0.9 });
});

test('the most used controls of a new run and of By hand come first @slow', async ({ person }) => {
  const { page } = person;
  await person.begin({ nodes: 3, seed: 7 });
  await page.getByRole('button', { name: 'New run…' }).click();
  for (const name of ['One decision', 'Start paused'])
    await expect(page.getByRole('switch', { name })).toBeInViewport({ ratio: 1 });
  await page.getByRole('button', { name: 'Cancel' }).click();
  await page.keyboard.press('h');
  await expect(page.getByRole('form', { name: 'Next step' })).toBeVisible();
  await page.keyboard.press('Tab');
  await expect(page.getByRole('textbox', { name: 'The value of n1' })).toBeFocused();
});

test('Escape closes an inbox that has nothing to focus @slow', async ({ person }) => {
  const { page } = person;
  await person.begin({ protocol: 'twophase', nodes: 3, seed: 1 });
  await page.getByRole('button', { name: 'By hand' }).click();
  await expect(page.getByRole('form', { name: 'Next step' }).locator(':focus')).toHaveCount(1);
  await page.getByRole('button', { name: '0 waiting at n3' }).click();
  await expect(page.getByRole('dialog')).toHaveText('Nothing waits at n3');
  await page.keyboard.press('Escape');
  await expect(page.getByRole('dialog')).toHaveCount(0);
});
