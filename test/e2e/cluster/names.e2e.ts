import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '../fixtures.ts';

const TRACE = `synod: 1
title: Names
protocol: paxos
names: [A, B, Acceptor3, P1, P2]
acceptors: [A, B, Acceptor3]
trace:
  - P1 prepares 1 for red with A, B
  - P1 sends accept to A
  - P2 prepares 2 for blue with B, Acceptor3
  - P2 sends accept to Acceptor3
  - P1 prepares 3 with A, Acceptor3
  - P1 sends accept to A, B
`;

test('every view calls the nodes by their names, and the next run has numbers again @slow', async ({
  person,
  folder,
}) => {
  const { app, page } = person;
  const [file, window] = [join(folder, 'names.yaml'), page.locator('body')];
  writeFileSync(file, TRACE);
  await person.begin({ seed: 1 });
  await app.chooseFile(file);
  await person.menu('open');
  await expect(page.getByRole('timer')).toHaveText('step 6');
  await expect(page.locator('.headline')).toContainText('P1 wanted red');
  await person.waitForStillStage();
  await person.takeStep(() => person.dragOffIsland(3));
  await page.locator('button[data-node="1"]').click();
  await person.inEveryView(async (name) => {
    if (name === 'Node') await expect(page.locator('aside.right')).toContainText('3.P1');
    await app.waitForPaint();
    expect(await window.innerText(), name).not.toMatch(/\bn\d|\b[123]\.[45]\b(?! s)/);
  });
  await person.begin({ seed: 1 });
  await expect(window).not.toContainText('P1');
});
