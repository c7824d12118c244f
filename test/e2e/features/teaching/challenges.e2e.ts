import { mkdtempSync, rmSync } from 'node:fs';
import { execFileSync } from 'node:child_process';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expectAccessible } from '../../accessible.ts';
import { expect, test } from '../../fixtures.ts';

test('a challenge is solved by keyboard, saved, graded and reopened @slow', async ({ person }) => {
  const { app, page } = person;
  const card = page.getByRole('region', { name: 'Challenge' });
  const press = (name: string | RegExp) => page.getByRole('button', { name }).press('Enter');
  const move = async (node: string, key: string, moves: number) => {
    await page.keyboard.press(node);
    await page.keyboard.press(key);
    await expect(card).toContainText(`Moves ${moves}`);
  };
  await person.begin({ seed: 1, nodes: 1 });
  await press(/^Learn/);
  await press(/Find the flaw in this Paxos/);
  await expect(card).toContainText('Par 4 (best known)');
  await expect(page.getByRole('dialog')).toHaveCount(0);
  await move('2', 'c', 1);
  await page.keyboard.press('ControlOrMeta+z');
  await expect(card).toContainText('Moves 0');
  await move('3', 'i', 1);
  await app.advance(20);
  await expect(app.request('future:ask', { slot: 1, place: null })).rejects.toThrow('give away the hidden flaw');
  await move('1', 'c', 2);
  await move('1', 'j', 3);
  await move('1', 'r', 4);
  await expect(page.locator('body')).not.toContainText(/forgotten its votes|votes-lost/);
  await app.advanceUntil(card.getByText('Solved, at par'));
  await expect(card).toContainText('The flaw: A restarted node has forgotten its votes');
  await expectAccessible(app, 'a solved challenge', '.challenge');

  const folder = mkdtempSync(join(tmpdir(), 'synod-challenge-'));
  try {
    await app.chooseFile(join(folder, 'mine.synod'));
    await press('Save solution…');
    await expect(page.getByText('Saved', { exact: true })).toBeVisible();
    const row = execFileSync(process.execPath, ['out/cli/cli.cjs', 'grade', 'find-the-flaw', folder, '--json']);
    expect(JSON.parse(String(row))).toMatchObject({ outcome: 'solved', moves: 4 });
    await press('Start again');
    await expect(card).toContainText('Moves 0');
    await app.reload();
    await expect(card).toContainText('Your best 4');
    await person.menu('open');
    await expect(card).toContainText('Solved, at par');
  } finally {
    rmSync(folder, { recursive: true });
  }
});

test('a stale read pauses the window, and the run saved then is graded as the card says @long', async ({ person }) => {
  const { app, page } = person;
  const card = page.getByRole('region', { name: 'Challenge' });
  await person.begin({ seed: 1 });
  await app.request('learn:open', { name: 'read-the-past' });
  await expect(card).toContainText('Par 1 (best known)');
  await app.advance(6);
  await app.request('session:command', {
    type: 'partition',
    groups: [
      [1, 16],
      [2, 3, 17],
    ],
  });
  await app.advance(29);
  await expect(card).toContainText('c1 answered old not yet');
  await app.request('playback:set', { playing: true, speed: 1 });
  await expect(card).toContainText('Solved, at par');
  await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeVisible();
  const folder = mkdtempSync(join(tmpdir(), 'synod-challenge-'));
  try {
    await app.chooseFile(join(folder, 'mine.synod'));
    await card.getByRole('button', { name: 'Save solution…' }).click();
    await expect(page.getByText('Saved', { exact: true })).toBeVisible();
    const row = execFileSync(process.execPath, ['out/cli/cli.cjs', 'grade', 'read-the-past', folder, '--json']);
    expect(JSON.parse(String(row))).toMatchObject({ outcome: 'solved', moves: 1, par: 1 });
  } finally {
    rmSync(folder, { recursive: true });
  }
  await card.getByRole('button', { name: 'Start again' }).click();
  await expect(card).toContainText('“n1 and c1 cut off” is solved in 1 move');
});

test('a challenge explains a forbidden move and a failed attempt, and counts drags @long', async ({ person }) => {
  const { app, page } = person;
  const card = page.getByRole('region', { name: 'Challenge' });
  await person.begin({ seed: 1 });
  await app.request('learn:open', { name: 'fewest-cuts' });
  await expect(card).toContainText('Par 8 (proved)');
  await person.dragOffIsland(5);
  await expect(
    page.getByText('does not let you move nodes between islands. You may cut a link.').first(),
  ).toBeVisible();
  await app.expectIslands([[1, 2, 3, 4, 5]]);
  await app.request('playback:set', { playing: true, speed: 4 });
  await expect(card).toContainText(/“nothing chosen” was not met.*make a move/);
  await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeVisible();
  await expect(card).toContainText('Moves 0');

  await app.request('learn:open', { name: 'accepted-not-chosen' });
  await expect(card).toContainText('Par 5 (best known)');
  for (const [proposer, value, leaver] of [
    [1, 'X', 1],
    [5, 'Y', 5],
    [2, 'X', 4],
  ] as const) {
    await person.propose(proposer, value);
    await app.advance(1.2);
    await (leaver === 1 ? person.dragOffIsland(1) : person.dragOntoIsland(leaver, 1));
  }
  await expect(card).toContainText('Moves 6');
  await person.propose(4, 'Y');
  await app.advance(5);
  await expect(card).toContainText('Solved, 2 over par');
});
