import { appendFileSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '../../fixtures.ts';
import { cutWithKnife } from '../../gestures.ts';
import type { Person } from '../../person.ts';
import { copyRaft, expectProgram, RELAY, startPaxos, startProgram, writeProgram } from '../../programs.ts';

const PASSED = /^Linearizable · [1-9][\d,]* of [\d,]+ answered$/;
const APART = [
  [1, 2, 16, 17],
  [3, 18],
];

async function begin({ app }: Person, file: string, switches?: readonly string[]): Promise<void> {
  await app.begin({ nodes: 3, seed: 1 });
  await startProgram(app, file, switches);
  await expectProgram(app, file);
}

const stderrOf = ({ page }: Person) => page.getByRole('log', { name: 'Standard error', exact: true });

// Starting another run stops the processes before their folder is removed.
test.afterEach(({ person }) => person.app.request('session:new', { nodes: 1, seed: 1, paused: true }));

test('a lock-step program shows its leader and logs, and F6 reruns it after an edit @slow', async ({
  person,
  folder,
}) => {
  const { app, page } = person;
  const file = copyRaft(folder);
  await begin(person, file, ['Start paused']);
  await app.advanceUntil(page.locator('[data-column][data-chosen]').nth(2), 1);
  await expect(page.locator('.headline')).toContainText(/n\d reports that it leads term/);
  await expect(person.rows.locator('[data-log-cell]').first()).toBeVisible();
  await app.expectExactness('This run is exact');
  await expect(page.locator('.program-verdict')).toHaveText(PASSED);
  await person.dragOffIsland(3);
  await app.expectIslands(APART);
  const draggedAt = await person.clock();

  await app.show('Stderr');
  await expect(stderrOf(person)).toContainText('leader in term');
  appendFileSync(file, "console.error('edited');\n");
  await page.keyboard.press('F6');
  await expect(stderrOf(person)).toContainText('edited');
  await app.advance(draggedAt / 1000 + 0.1);
  await app.expectIslands(APART);
});

test('an exception on every node is one notice, which begins with the error and the user’s line @slow', async ({
  person,
  folder,
}) => {
  const { app, page } = person;
  await startPaxos(app, folder, (source) => source.replace(/on_prepare\(.*\{/, '$&\n    this.votes.all.size = 1;'));
  await person.propose(1, 'red');
  await app.advance(2);
  const notice = page.locator('.toast.problem');
  await expect(notice).toHaveText(/^TypeError: .*mjs, line \d+, in Decree.on_prepare:.*n1, n2, n3, n4 and n5\./s);
  await expect(page.locator('.headline')).toContainText('The program has an error');
  await expect(page.locator('.headline')).not.toContainText('majority');
  await expect(notice.locator('pre')).toBeHidden();
  await notice.getByText('Stack trace').click();
  await expect(notice.locator('pre')).toContainText('synod-paxos.mjs');
});

test('a Paxos of one’s own shows its ballots across a partition, and the step that breaks a rule @slow', async ({
  person,
  folder,
}) => {
  const { app, page } = person;
  const headline = page.locator('.headline');
  await startPaxos(app, folder, (source) => source.replace("process.argv.includes('--bug')", 'true'));
  await person.propose(1, 'red');
  await app.advance(0.2);
  await expect(headline).toContainText('Phase 1: n1 prepares ballot 1.1.');
  await person.dragOffIsland(5);
  await app.advance(3);
  await expect(headline).toContainText('Red is chosen. n5 is cut off.');
  await expect(person.rows).toContainText('n1 proposes red: chosen');
  await page.getByRole('button', { name: 'Why?' }).click();
  const why = page.getByRole('region', { name: 'Why' });
  await expect(why).toContainText('reported no earlier vote');
  await expect(why).not.toContainText('still change');
  await why.getByRole('button').filter({ hasText: 'Story' }).click();

  await person.dragOntoIsland(5, 1);
  await person.propose(5, 'blue');
  await app.advanceUntil(page.getByLabel('A rule is broken', { exact: true }), 0.5);
  await expect(headline).toContainText('n5 proposed a value that its promises do not allow.');
  await expect(person.rows).toContainText('n5 ignores red in 1.1, proposes blue');
});

test('a wall-clock program takes a drag and a crash, and its recording opens without the program @slow', async ({
  person,
  folder,
}) => {
  const { app, page } = person;
  const file = writeProgram(folder, RELAY);
  await begin(person, file);
  await app.expectExactness('This run is recorded');
  await expect(page.locator('.program-verdict')).toHaveText(PASSED);
  await person.dragOffIsland(3);
  await app.expectIslands(APART);
  await app.show('Stderr');
  await expect(stderrOf(person)).toContainText('n2 is ready');
  await person.crash(2);
  await page.keyboard.press('Space');
  await expect(page.locator('.toasts')).toContainText('cannot be paused');
  await page.getByRole('button', { name: 'Stop the program' }).click();
  await expect(page.getByText(/^Stopped/)).toBeVisible();

  await app.chooseFile(join(folder, 'relay.synod'));
  await person.menu('save-as');
  await expect(page.locator('.toasts')).toContainText('Saved');
  rmSync(file);
  await app.begin({ nodes: 1, seed: 1 });
  await person.menu('open');
  await person.expectUp(2, false);
  await app.show('Stderr');
  await expect(stderrOf(person)).toContainText('n2 is ready');
  await page.getByRole('region', { name: 'Timeline' }).locator('.run [role="slider"]').press('Home');
  await app.expectIslands([[1, 2, 3, 16, 17, 18]]);
  await expect(stderrOf(person)).not.toContainText('is ready');
});

test('a test finds a wrong reply, and its finding opens at that reply @long', async ({ person, folder }) => {
  const { page } = person;
  // Every server answers from its own data.
  await begin(person, writeProgram(folder, RELAY.replace("id === 'n1'", 'id')));
  await page.getByRole('button', { name: 'Stop the program' }).click();
  await page.getByRole('heading', { level: 1 }).getByRole('button').click();
  await page.getByRole('menuitem', { name: 'Test the program…' }).click();
  const lab = page.getByRole('dialog', { name: 'Fuzz and search' });
  await lab.getByRole('button', { name: 'Start test' }).click();
  await expect(lab.getByRole('list', { name: 'Stages' })).toContainText('Failed: Linearizability');
  await expect(lab).toContainText('The program is not safe');
  await lab.getByRole('button', { name: /^Open: / }).click();
  await expect(page.locator('.headline .now')).toContainText(/n\d gave c\d a wrong reply/);
  await expect(stderrOf(person)).toContainText('is ready');
});

test('a test of a Paxos shows the ballots of its finding, which opens at the broken rule @long', async ({
  person,
  folder,
}) => {
  const { app, page } = person;
  await startPaxos(app, folder, (source) => source.replace('!BUG', 'false'));
  await page.getByRole('heading', { level: 1 }).getByRole('button').click();
  await page.getByRole('menuitem', { name: 'Test the program…' }).click();
  const lab = page.getByRole('dialog', { name: 'Fuzz and search' });
  await lab.getByRole('button', { name: 'Start test' }).click();
  await expect(lab.getByRole('list', { name: 'Stages' })).toContainText('Failed: ProposalSafe');
  await expect(lab.locator('pre')).toContainText('ballot | proposal');
  await lab.getByRole('button', { name: /^Open: / }).click();
  await expect(page.locator('.headline')).toContainText('its promises do not allow');
  const account = page.getByRole('list', { name: 'Account' });
  await expect(account).toContainText('The step that broke the rule');
  await expect(account).not.toContainText(/ballot \| proposal|That breaks the rule/);
});

test('a wall-clock program keeps running while the past is shown, and takes faults @long', async ({
  person,
  folder,
}) => {
  const { page } = person;
  await begin(person, writeProgram(folder, RELAY));
  await cutWithKnife(person, 2, 1, { oneWay: true });
  await person.expectLogged('lost at the cut: n2\'s relay to n1: {"type":"relay"');
  await person.blur();
  await page.keyboard.press(',');
  const loss = page.getByRole('slider', { name: 'Loss' });
  await expect(loss).toHaveAttribute('data-disabled');
  await page.getByRole('button', { name: 'Go live' }).click();
  await loss.press('PageUp');
  await person.expectLogged('lost on the link');
  await person.crash(3);
  await person.restart(3);
  await person.expectUp(3, true);
});

test('a program that fails at start or later shows its error and keeps the run @long', async ({ person, folder }) => {
  const { app, page } = person;
  await app.begin({ nodes: 3, seed: 1 });
  const file = writeProgram(folder, "console.error('no config'); process.exitCode = 3;");
  await startProgram(app, file);
  await expect(page.locator('.toasts')).toContainText(/n1.*code 3.*no config/is);
  await expect(person.discs).toHaveCount(3);
  writeProgram(folder, RELAY.replace("else send('n1',", "else if (id === 'n2') missing('n1',"));
  await page.getByRole('button', { name: 'Start', exact: true }).click();
  await person.expectUp(2, false);
  await expect(page.locator('.toasts')).toContainText(/n2.*missing is not defined/s);
  await person.expectUp(1, true);
});

test('a nondeterministic program is reported with the differing input line @long', async ({ person, folder }) => {
  const { page } = person;
  const file = copyRaft(folder);
  writeFileSync(file, readFileSync(file, 'utf8').replace('start(stored) {', '$& this.save({ pid: process.pid });'));
  await begin(person, file);
  await page.getByRole('button', { name: 'This run is not exact' }).click();
  await expect(page.getByRole('region', { name: 'Replay' })).toContainText('Input line 1 of n1');
  await expect(page.getByRole('region', { name: 'Replay' }).locator('mark')).toHaveText([/^\d+$/, /^\d+$/]);
});
