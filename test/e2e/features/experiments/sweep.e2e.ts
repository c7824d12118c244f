import { readFileSync, writeFileSync } from 'node:fs';
import { expectAccessible } from '../../accessible.ts';
import { expect, test } from '../../fixtures.ts';

const SCENARIO = `synod: 1
title: Lossy
protocol: raft
nodes: 3
network: { latency: 20 ms }
config: { heartbeat: 100 ms, electionMin: 300 ms, electionMax: 600 ms }
commands: [{ at: 2 s, type: crash, node: leader }]
until: 6 s
sweep: { vary: { loss: [0 %, 10 %] }, seeds: 5, measure: failover }
`;

test('a sweep opens the runs behind its points, and can be cancelled and saved @slow', async ({ person }, info) => {
  const { app, page } = person;
  const button = (name: string | RegExp) => page.getByRole('button', { name, exact: true });
  await person.begin({ seed: 1, nodes: 1 });
  writeFileSync(info.outputPath('lossy.yaml'), SCENARIO);
  await app.chooseFile(info.outputPath('lossy.yaml'));
  await app.request('run:open', undefined);
  const view = page.getByRole('region', { name: 'Sweep', exact: true });
  await expect(view.getByRole('status')).toHaveText('Finished');
  await expectAccessible(app, 'a sweep', '.sweep');

  // The story of the opened run leads to the moment at which the second leader was elected.
  const expectOpened = async (figure: string) => {
    await expect(view).toBeHidden();
    const elected = 2 + parseFloat(figure) / (figure.endsWith('ms') ? 1000 : 1);
    await person.log
      .locator('li:has-text("crashed") ~ li')
      .getByRole('button', { name: /becomes leader/ })
      .first()
      .click();
    await expect.poll(async () => Math.abs((await person.clock()) / 1000 - elected)).toBeLessThan(0.016);
    await button('Back to the comparison').click();
  };
  // The last filled mark is a median, because medians are drawn on top of all other marks.
  await view.getByRole('img').locator('path[transform^="matrix(5,"]').last().hover();
  const tip = await view.getByRole('tooltip').innerText();
  expect(tip).toContain('Raft, Loss 10 %');
  await page.mouse.down();
  await page.mouse.up();
  await expectOpened(/Median: (.*)/.exec(tip)![1]!);
  const worst = button(/open the worst run of Raft, Loss 10 %/);
  const figure = await worst.innerText();
  await worst.press('Enter');
  await expectOpened(figure.trim());

  await view.getByRole('textbox', { name: 'Values' }).fill('5');
  await button('Run sweep').click();
  await expect(view.getByRole('alert')).toContainText('is not a share');
  await view.getByRole('textbox', { name: 'Values' }).fill('5 %');
  await view.getByRole('textbox', { name: 'Run length' }).fill('20 h');
  await button('Run sweep').click();
  await button('Cancel').click();
  await expect(button('Resume')).toBeVisible();
  await app.chooseFile(info.outputPath('saved.yaml'));
  await button('Export the sweep').click();
  await page.getByRole('menuitem', { name: 'Sweep as a scenario…' }).click();
  await expect(page.getByText('saved.yaml').first()).toBeVisible();
  expect(readFileSync(info.outputPath('saved.yaml'), 'utf8')).toMatch(/node: leader.*sweep:.*loss:\s+- 5 %/s);

  await button('Close').click();
  await expect(view).toBeHidden();
  await app.chooseFile(info.outputPath('lossy.yaml'));
  await app.request('run:open', undefined);
  await expect(view.getByRole('status')).toHaveText('Finished');
  await expect(worst).toHaveText(figure);
});

test('a cell of the atlas opens its run @long', async ({ person }) => {
  const { app, page } = person;
  await person.begin({ seed: 1 });
  await app.request('compare:new', { clusters: [{ protocol: 'raft' }], nodes: 3, seed: 1, paused: true });
  await page.getByText('Atlas', { exact: true }).click();
  const cell = page.locator('[data-cell="0 1"]');
  await expect(cell).toHaveAttribute('aria-disabled', 'false');
  await page.locator('.atlas').getByText('Cancel').click();
  const [, row, outcomes] = /^(.*), graph 1: (.*)/.exec((await cell.getAttribute('aria-label'))!)!;
  await page.locator('[data-cell="0 0"]').press('ArrowDown');
  await expect(cell).toBeFocused();
  await cell.click();
  await expect(cell).toBeHidden();
  const { title, readOnly } = await app.request('session:info', undefined);
  const [, opened, outcome] = /^(.*): (.*) \(graph 1,/.exec(title)!;
  expect([opened, readOnly]).toEqual([row, '']);
  expect(outcomes).toContain(outcome);
});

const STALE = `synod: 1
title: A follower answers a read
compare:
  - { protocol: raft, title: Sound, config: { load: { sessions: 0 } } }
  - { protocol: raft, title: Local reads, config: { reads: local, load: { sessions: 0 } } }
nodes: 3
seed: 1
network: { latency: 50 ms }
links: [{ from: n1, to: n3, settings: { latency: 2 s } }]
commands:
  - { at: 0 s, type: request, node: n1, request: { type: campaign } }
  - { at: 3 s, type: request, node: c1, request: { type: operate, operation: put x = 3, server: n1 } }
  - { at: 4 s, type: request, node: c2, request: { type: operate, operation: get x, server: n3 } }
until: 8 s
expect: [never two values, c2 answered]
`;

test('a stale read fails a comparison, its repeats and its sweep @slow', async ({ person }, info) => {
  const { app, page } = person;
  const open = async (text: string) => {
    writeFileSync(info.outputPath('stale.yaml'), text);
    await app.chooseFile(info.outputPath('stale.yaml'));
    await app.request('run:open', undefined);
  };
  const verdict = page.locator('.conclusion:visible');
  await person.begin({ seed: 1, nodes: 1 });
  await open(STALE);
  await app.request('compare:playback', { playing: false });
  await expect(page.getByText('Expectations are still open')).toBeVisible();
  await app.request('compare:advance', { by: 8_000_000 });
  await expect(page.getByRole('heading', { name: 'Local reads: a rule is broken.' })).toBeVisible();
  await expect(verdict).toHaveText('Failed: Local reads: what clients saw is not linearizable.');
  await page.getByRole('button', { name: /^Repeat/ }).click();
  await expect(verdict).toContainText(/^Failed: Local reads, seed 1: .* of 200 runs/);
  await open(`${STALE}sweep: { vary: { loss: [0 %, 10 %] }, seeds: 5, measure: latency }\n`);
  await expect(verdict).toContainText('Failed: Local reads, Loss 0 %, seed 1');
  await expect(page.getByText('5 of 5 met "c2 answered"').first()).toBeVisible();
  await expectAccessible(app, 'a failed sweep', '.sweep');
});
