/** The bytes that `synod export` and `synod compare` print, as other programs read them. */
import { readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { parse } from 'csv-parse/sync';
import { PNG } from 'pngjs';
import stringWidth from 'string-width';
import { parse as parseYaml } from 'yaml';
import { nameOf } from '#protocols/kit/protocol.ts';
import { breadth } from '#test/support/breadth.ts';
import { printed, stories, synod, test, xmlTexts } from '../exports/readers.ts';
import { expect } from '../fixtures.ts';

const ODD = ['=1+1', '</script><b>"x",', String.raw`a\n;#1%%`, 'one\ntwo', '日本語のクラスタ', `x${'👨‍👩‍👧'.repeat(3)}`];
const jsonLines = (text: string) =>
  text
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line));

function scenario(folder: string, fields: object): string {
  const file = join(folder, 'scenario.json');
  writeFileSync(file, JSON.stringify({ synod: 1, seed: 1, ...fields }));
  return file;
}

function saved(folder: string, source: string) {
  const file = join(folder, 'run.synod');
  const lines = jsonLines(synod('run', source, '--host', 'inline', '--json', '--out', file).stdout);
  const as = (format: string) => ['export', file, '--format', format];
  return { as, events: lines.filter((line) => 'seq' in line), seconds: lines.at(-1).at / 1e6 };
}

if (stories.size < 60) throw new Error('the stories have moved');

// Each story starts the command line nine times, so take every fifth story of each protocol.
const folders = [...new Set([...stories.values()].map((path) => dirname(path)))];
const everyFifth = folders.flatMap((folder) =>
  [...stories.keys()].filter((name) => dirname(stories.get(name)!) === folder).filter((_, index) => index % 5 === 0),
);

for (const story of breadth(['joint-consensus'], everyFifth)) {
  test(`every export format of ${story} parses completely @slow`, async ({ reader, folder }) => {
    const { as, events, seconds } = saved(folder, stories.get(story)!);
    const { names: given = [], mutant } = parseYaml(readFileSync(stories.get(story)!, 'utf8'));
    const nodes = [...new Set(events.filter((event) => 'node' in event).map(({ node }) => node))];
    const names = nodes.map((node) => given[node - 1] ?? nameOf(node));
    const participants = nodes.map((node) => [nameOf(node), ...given.slice(node - 1, node)].join(' as '));
    const arrows = events.filter(({ type }) => type === 'deliver' || type === 'lost').length;

    const lines = jsonLines(printed(...as('jsonl')));
    expect(JSON.stringify(lines.map(({ broken: _, ...event }) => event))).toBe(JSON.stringify(events));
    expect(lines.filter(({ broken }) => broken)).toHaveLength(mutant ? events.length : 0);

    const rows = parse(printed(...as('csv')), { columns: true });
    expect(rows.map(({ text }) => text)).toEqual(events.map(({ text }) => text));

    const shiviz = printed(...as('shiviz'));
    expect(shiviz.slice(0, 3)).toMatch(/^\n\n\S/);
    expect([...shiviz.matchAll(/^.+\n\S+ (\{.*\})$/gm)].map(([, clock]) => JSON.parse(clock))).toHaveLength(
      events.length,
    );

    const mermaid = synod(...as('mermaid'));
    expect(mermaid.stderr).toMatch(mermaid.stdout.length > 50_000 ? /Mermaid.*--from and --until/ : /^$/);
    const parsed = await reader.mermaid.evaluate((text) => window.mermaid.parse(text), mermaid.stdout);
    expect(parsed.diagramType).toBe('sequence');
    expect(mermaid.stdout.match(/(?<=^ {2}participant ).*/gm)!.sort()).toEqual(participants.sort());
    expect(mermaid.stdout.match(/^ {2}\w+-(>>|x)/gm)).toHaveLength(arrows);

    const plantuml = synod(...as('plantuml')).stdout;
    expect(plantuml.match(/^\w+ ->x? /gm)).toHaveLength(arrows);
    expect(plantuml.replace(/^(participant ("\w+" as )?\w+|(\w+ ->x?|note over)( \w+,?)+ : .+)\n/gm, '')).toBe(
      `@startuml\n${mutant ? `title ${lines[0].broken}\n` : ''}@enduml\n`,
    );

    expect(xmlTexts(printed(...as('svg')))).toEqual(expect.arrayContaining(names));

    await reader.open(printed(...as('handout')));
    const middle = await reader.seek(0.237);
    const end = await reader.seek(...Array.from({ length: 21 }, (_, i) => i / 20));
    // Time stands still in a trace, so its clock counts the steps.
    const steps = events.filter(({ type }) => type === 'handStep').length;
    await expect(reader.page.locator('#clock')).toHaveText(steps > 0 ? `Step ${steps}` : `${seconds.toFixed(2)} s`);
    await expect(reader.page.locator('#lines .ahead')).toHaveCount(0);
    const groups = events.findLast((event) => 'groups' in event)?.groups;
    expect(end.nodes).toHaveLength((groups?.flat() ?? names).length);
    // This story cuts only the link between n1 and n3, which is drawn as a bridge over n2.
    if (story === 'deposed-leader-commits') expect(end.islands).toEqual(['1,2,16', '2,3,16']);
    else expect(end.islands).toHaveLength(groups?.length ?? 1);
    expect(end.headline).not.toBe('');

    const animation = printed(...as('animation'));
    expect(animation.match(/(?<=data-node=")\d+/g)).toEqual(expect.arrayContaining(end.nodes));
    // A slide of a trace has the user's names.
    expect(xmlTexts(animation)).toEqual(expect.arrayContaining(steps > 0 ? [`Step 1 of ${steps}`] : names));
    await reader.open(animation);
    expect(await reader.seek(0.237)).toEqual(middle);
  });
}

test('the handout of a trace shows the cluster after each step @slow', async ({ reader, folder }) => {
  const trace = ['n1 prepares 1 for red with n1, n2', 'n1 sends accept to n1, n2'];
  const { as } = saved(folder, scenario(folder, { title: 'Steps', protocol: 'paxos', nodes: 3, trace }));
  await reader.open(printed(...as('handout')));
  for (const [i, step] of trace.entries()) {
    await reader.page.locator('#lines button', { hasText: step }).click();
    await expect(reader.page.locator('#clock')).toHaveText(`Step ${i + 1}`);
    expect(/red is chosen/i.test((await reader.seek()).headline)).toBe(i === 1);
  }
});

test('a handout moves a step with each key, and withholds an outcome for its question @slow', async ({
  reader,
  folder,
}) => {
  const trace = ['n1 prepares 1 for red with n1, n2', 'n1 sends accept to n1, n2', 'n1 crashes'];
  const notes = [{ step: 2, text: 'Is it decided?', answers: ['Yes', 'No'] }];
  const { as } = saved(folder, scenario(folder, { title: 'Steps', protocol: 'paxos', nodes: 3, trace, notes }));
  await reader.open(printed(...as('handout')));
  const { page } = reader;
  const after = async (...keys: string[]) => {
    for (const key of keys) await page.keyboard.press(key);
    return page.locator('main').innerText();
  };
  expect(await after('ArrowRight')).toMatch(/promise 1\.1.*Step 1 of 3/s);
  expect(await after('PageDown')).not.toMatch(/red is chosen|Deliver/i);
  await expect(page.locator('#note')).toBeVisible();
  expect(await after('PageDown')).toMatch(/red is chosen.*Step 2 of 3/s);
  await expect(page.locator('#note')).toBeHidden();
  expect(await after('ArrowRight', 'ArrowRight', 'PageUp', 'ArrowLeft')).toContain('Step 1 of 3');
  await page.locator('#speed').selectOption('16');
  for (const stop of ['Step 2', 'Step 3']) {
    await page.locator('#play').click();
    await expect(page.locator('#play')).toHaveText('Play');
    await expect(page.locator('#clock')).toHaveText(stop);
  }
});

test('a handout of a timed run plays from stop to stop, and hides the answer to its question @slow', async ({
  reader,
  folder,
}) => {
  const commands = [
    { at: '0 s', type: 'propose', node: 1, value: 'red' },
    { at: '4 s', type: 'crash', node: 1 },
    { at: '8 s', type: 'partition', groups: [[1, 2, 3, 4], [5]] },
  ];
  const notes = [{ at: '8 s', text: 'Which side?', answers: ['Four', 'One'] }];
  const { as } = saved(
    folder,
    scenario(folder, { title: 'T', protocol: 'paxos', nodes: 5, until: '10 s', commands, notes }),
  );
  await reader.open(printed(...as('handout')));
  const { page } = reader;
  await page.locator('#speed').selectOption('16');
  const turn = async (key: string, clock: string) => {
    await page.keyboard.press(key);
    await expect(page.locator('#clock')).toHaveText(clock);
    await expect(page.locator('#play')).toHaveText('Play');
    return page.locator('body').innerText();
  };
  await turn('PageDown', '4.00 s');
  const asking = await turn('PageDown', '8.00 s');
  expect(asking).toContain('Which side?');
  expect(asking).not.toMatch(/Can(not)? choose|is chosen|Results/);
  expect(await turn('PageDown', '8.00 s')).toMatch(/Cannot choose.*red is chosen.*Results/s);
  await expect(page.locator('#note')).toBeHidden();
  await turn('PageDown', '10.00 s');
  expect(await turn('PageUp', '8.00 s')).toBe(asking);
  await turn('Home', '0.00 s');
});

const moments = {
  'deaf-leader': 14,
  'figure-8': 13,
  'joint-consensus': 4.5,
  'majority-and-minority': 9.5,
  'leader-crash': 14,
};

for (const [story, seconds] of Object.entries(moments).slice(0, breadth(1, Infinity))) {
  test(`the window's export of ${story} shows what its stage shows @slow`, async ({
    reader,
    person: { app },
    folder,
  }) => {
    await app.openStory(story);
    await app.advance(seconds);
    const file = join(folder, 'handout.html');
    await app.chooseFile(file);
    expect(await app.request('run:export', { format: 'handout' })).toEqual({ name: 'handout.html', warnings: [] });
    await reader.open(readFileSync(file, 'utf8'));
    const { headline, ...seen } = await reader.seek(1);
    const stage = app.page.locator('section.stage');
    // While new servers catch up, the window tells of an entry only if it is selected.
    if (story === 'joint-consensus') for (const key of ['Home', 'Enter']) await app.page.getByRole('grid').press(key);
    // The window spreads these sentences over two lines, and names the leader and a long entry more briefly.
    const brief = headline
      .replace(/leads (with|in) /, 'leads ')
      .replace(/Slot (\d+) is chosen: repeat [^.]*/, 'has chosen slot $1');
    for (const sentence of brief.split(/\.(?: |$)/)) await expect(stage.locator('.headline')).toContainText(sentence);
    const values = (selector: string, name: string) =>
      stage.locator(selector).evaluateAll((all, key) => all.map((one) => one.getAttribute(key)!).sort(), name);
    expect(seen).toMatchObject({
      nodes: await values('.node', 'data-node'),
      down: await values('.node.down', 'data-node'),
      islands: await values('.island', 'data-island'),
      leaders: await stage.locator('.node .leader').count(),
      links: (await values('.links path', 'd')).map((path) => path.split('M').length).sort(),
    });

    const picture = join(folder, 'stage.png');
    await app.chooseFile(picture);
    await app.pick('Tools', 'PNG');
    await expect(app.page.locator('.toast', { hasText: 'stage.png' })).toBeVisible();
    expect(readFileSync(picture).length).toBeGreaterThan(20_000);
    const { data } = PNG.sync.read(readFileSync(picture));
    expect(data.some((alpha, i) => i % 4 === 3 && alpha === 0)).toBe(false);
  });
}

test('an export keeps odd values as text, and hides the answer to a question @long', async ({ reader, folder }) => {
  const commands = ODD.map((value, i) => ({ at: `${i + 1} s`, type: 'propose', node: 1, value }));
  const notes = [{ at: '0.5 s', text: ODD[1], answers: ODD.slice(0, 2) }];
  const cluster = { protocol: 'paxos', nodes: 1, until: '10 s' };
  const { as } = saved(folder, scenario(folder, { title: ODD[1], ...cluster, commands, notes }));

  const { svg } = await reader.mermaid.evaluate(
    (text) => window.mermaid.render('odd', text),
    printed(...as('mermaid'), '--only', 'requests'),
  );
  const drawn = await reader.mermaid.evaluate(
    (html) => new DOMParser().parseFromString(html, 'text/html').body.textContent,
    svg,
  );
  for (const value of ODD) expect(drawn).toContain(JSON.stringify(value));

  await reader.open(printed(...as('handout')));
  await expect(reader.page.locator('h1')).toHaveText(ODD[1]);
  await expect(reader.page.locator('#lines li:not([hidden])').last()).toContainText(`Question: ${ODD[1]}`);
  for (const [i, value] of ODD.entries()) expect((await reader.seek((i + 1.9) / 10)).headline).toContain(value);
});

test('the export of a comparison keeps odd titles as text, and they fit @long', async ({ reader, folder }) => {
  const compare = ODD.slice(0, 5)
    .toSpliced(2, 1)
    .map((title) => ({ protocol: 'raft', title }));
  const file = scenario(folder, { title: 'WIDE 題名 '.repeat(12).trim(), until: '3 s', compare });
  for (const [i, seeds] of [[], ['--seeds', '2', '--threads', '1']].entries()) {
    const picture = join(folder, `${i}.svg`);
    const csv = printed('compare', file, '--csv', '--svg', picture, ...seeds);
    expect(csv).not.toContain('\\');
    const titles = new Set(parse(csv, { columns: true }).map(({ title }) => title));
    expect([...titles]).toEqual(compare.map(({ title }) => title.replace('=', "'=")));
    await reader.open(readFileSync(picture, 'utf8'));
    const spare = await reader.page.locator('svg').evaluate((svg) => svg.width.baseVal.value - svg.getBBox().width);
    expect(spare).toBe(0);
  }
  const [, service, costs] = printed('compare', file).split('\n\n');
  for (const table of [service.split('\n'), costs.split('\n')])
    expect(table.map((line) => stringWidth(line))).toEqual(Array(5).fill(stringWidth(table[0])));
});
