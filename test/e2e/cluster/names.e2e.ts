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

test('a direction control in a value, a title or a note is shown, and reverses nothing @slow', async ({
  person,
  folder,
}) => {
  const { app, page } = person;
  const file = join(folder, 'reversed.yaml');
  writeFileSync(
    file,
    String.raw`synod: 1
title: "One\u202Etwo"
protocol: paxos
nodes: 3
seed: 1
commands:
  - { at: 1 s, type: propose, node: n1, value: "a\u202Eb" }
notes:
  - { at: 8 s, text: "A note\u2067 with a bell\u0007, שלום and 👩‍👩‍👧" }
`,
  );
  await person.begin({ seed: 1 });
  await app.chooseFile(file);
  await person.menu('open');
  await expect(page.locator('body')).toContainText(String.raw`One\u202etwo`);
  await person.openPanels();
  await app.advance(9.5);
  await expect(page.locator('.headline')).toContainText(String.raw`a\u202eb`);
  await expect(page.locator('body')).toContainText('שלום and 👩‍👩‍👧');
  const shown = await page.evaluate(() => [
    document.body.textContent,
    ...Array.from(document.querySelectorAll('[title]'), (one) => one.getAttribute('title')),
  ]);
  expect(shown.join('\n').match(/.{0,30}(?![\t\n])[\p{Cc}\p{Bidi_Control}]/gu)).toBeNull();
});
