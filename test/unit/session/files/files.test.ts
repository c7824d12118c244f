import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeEach, describe, expect, onTestFinished, test } from 'vitest';
import { ClusterService } from '#session/run/cluster-service.ts';
import { currentIdentity, anonymize } from '#electron/main/files/report.ts';
import { Files } from '#session/files/files.ts';
import { readRunOrScenario, defaultRunStart, judgeReplay } from '#session/run/runs.ts';
import { saveUserFile } from '#electron/main/files/save.ts';
import { parseRunFile } from '#cluster/run-file/run-file.ts';
import { appInfo, testService } from '../cluster.ts';
import { SLOW } from '#test/support/tiers.ts';
import { diskAccess } from '#electron/main/files/disk-access.ts';
import { comparisonOpener } from '#features/experiments/window/reader.ts';

const SECOND = 1_000_000;
const HOMES = ['', 'home', ''].join('/');
const crash = (node: number) => ({ type: 'crash', node, point: 'now' }) as const;

let folder: string;
let world: ReturnType<typeof testService>;
let service: ClusterService;
let files: Files;
let answers: (string | null)[];
let asked: string[];

beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), 'synod-files-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  world = testService();
  service = new ClusterService(world.options);
  answers = [];
  asked = [];
  const answer = async (question: string): Promise<string | null> => {
    asked.push(question);
    return answers.shift() ?? null;
  };
  files = new Files(
    service,
    diskAccess(
      {
        open: () => answer('open'),
        save: (title, proposed) => answer(`${title}: ${proposed}`),
        replace: async (name) => (await answer(`Replace ${name}`)) === 'yes',
      },
      path('errors.log'),
    ),
    appInfo,
  );
  await service.begin({ ...defaultRunStart({ nodes: 3, seed: 1 }), title: 'Two & three: who wins?' });
});

const live = () => world.clusters.at(-1)!;
const path = (name: string): string => join(folder, name);

test('the first save proposes the title as the name, and later saves reuse the file', async () => {
  live().pass(SECOND);
  await service.command(crash(1));
  answers = [path('mine')];
  expect(await files.save(false)).toBe('mine.synod');
  expect(asked).toEqual(['Save Run: two-three-who-wins.synod']);
  expect(service.document.state).toEqual({ title: 'Two & three: who wins?', path: path('mine.synod'), edited: false });
  await service.command(crash(2));
  expect(service.document.state.edited).toBe(true);
  expect(await files.save(false)).toBe('mine.synod');
  expect(asked).toHaveLength(1);
  const saved = parseRunFile(readFileSync(path('mine.synod'), 'utf8'), 'mine.synod');
  const { run, end, digest } = await live().snapshot();
  expect(saved).toMatchObject({ title: 'Two & three: who wins?', app: '0.1.0', run, end, digest });
  expect(readdirSync(folder)).toEqual(['mine.synod']);
  answers = [path('other.SYNOD')];
  expect(await files.save(true)).toBe('other.SYNOD');
  expect(asked[1]).toBe(`Save Run: ${path('mine.synod')}`);
});

test('an edit during a save leaves the run marked as edited', async () => {
  answers = [path('mine.synod')];
  const saving = files.save(false);
  const snapshot = live().snapshot;
  live().snapshot = async () => {
    const taken = await snapshot.call(live());
    await service.command(crash(1));
    return taken;
  };
  await saving;
  expect(service.document.state).toMatchObject({ path: path('mine.synod'), edited: true });
});

test('a note marks the run as edited, and one for a run that has ended is refused', async () => {
  answers = [path('mine.synod')];
  await files.save(false);
  const [{ run }, notes] = [live(), [{ at: 0, seq: 0, text: 'Ask here' }]];
  await service.setNotes(run, notes);
  expect(service.document.state.edited).toBe(true);
  await service.begin(defaultRunStart({ nodes: 3, seed: 2 }));
  await expect(service.setNotes(run, notes)).rejects.toThrow('has ended');
});

test('Save asks before it replaces a file that has changed on disk, and writes a deleted one again', async () => {
  answers = [path('mine.synod')];
  await files.save(false);
  writeFileSync(path('mine.synod'), 'written by another program');
  expect(await files.save(false)).toBeNull();
  expect(asked[1]).toBe(`Save Run (the file has changed on disk): ${path('mine.synod')}`);
  expect(readFileSync(path('mine.synod'), 'utf8')).toBe('written by another program');
  rmSync(path('mine.synod'));
  expect(await files.save(false)).toBe('mine.synod');
  expect(asked).toHaveLength(2);
});

test('a run that is replaced during the dialog is still the one that is saved', async () => {
  await service.command(crash(1));
  const { run } = await live().snapshot();
  const switching = async () => service.begin(defaultRunStart({ nodes: 3, seed: 2 })).then(() => path('first.synod'));
  await service.document.save(
    true,
    diskAccess({ save: switching, open: expect.unreachable, replace: expect.unreachable }),
  );
  expect(parseRunFile(readFileSync(path('first.synod'), 'utf8'), '').run).toEqual(run);
  expect(service.document.path).toBeNull();
});

test.each([
  ['scenario', (one: Files) => one.saveScenario()],
  ['export', (one: Files) => one.export('csv', { from: 0, until: Infinity })],
])('a request keeps its document while the dialog is open: %s', async (_, request) => {
  await service.command(crash(1));
  const save = () => service.begin(defaultRunStart({ nodes: 3, seed: 2 })).then(() => path('first'));
  const dialogs = { save, open: expect.unreachable, replace: expect.unreachable };
  await request(new Files(service, diskAccess(dialogs, path('errors.log')), appInfo));
  expect(readFileSync(path(readdirSync(folder)[0]!), 'utf8')).toContain('crash');
});

test('a saved run keeps its events and expectations', async () => {
  const scenario = path('lesson.yaml');
  writeFileSync(
    scenario,
    'synod: 1\ntitle: Lesson\nprotocol: paxos\nnodes: 3\nseed: 5\nuntil: 10 s\nexpect: [never two values]\n',
  );
  await files.openPath(scenario, null);
  live().pass(SECOND);
  await service.command(crash(1));
  live().pass(SECOND);
  const before = await live().snapshot();
  answers = [path('lesson.synod'), path('lesson.synod')];
  await files.save(false);
  const info = await files.open();
  expect(info).toMatchObject({ title: 'Lesson', file: 'lesson.synod', readOnly: '', playback: { playing: false } });
  expect(await live().snapshot()).toMatchObject({ digest: before.digest, run: before.run, end: before.end });
  expect(service.document.state).toEqual({ title: 'Lesson', path: path('lesson.synod'), edited: false });
  answers = [path('lesson.synod')];
  await files.save(true);
  expect(parseRunFile(readFileSync(path('lesson.synod'), 'utf8'), '').expect).toEqual({
    until: 10 * SECOND,
    list: ['never two values'],
  });
});

test('the places of islands are saved with the run and restored on opening', async () => {
  const stage = [{ '1,2': { x: 0.2, y: 0.5 }, '3': { x: 0.9, y: 0.1 } }];
  service.setPlaces(live().run, stage);
  service.setPlaces(live().run + 1, []);
  expect(service.document.state.edited).toBe(false);
  answers = [path('places.synod'), path('places.synod')];
  await files.save(false);
  service.setPlaces(live().run, []);
  expect(await files.open()).toMatchObject({ stage });
  await service.begin(defaultRunStart({ nodes: 3, seed: 2 }));
  expect(await service.attach()).toMatchObject({ stage: [] });
});

test('the form of a repeat is saved with the run, and is no edit', async () => {
  const repeat = { vary: { loss: ['0 %', '5 %'] }, seeds: 20 };
  service.document.setView({ repeat });
  expect(service.document.state.edited).toBe(false);
  answers = [path('repeat.synod'), path('repeat.synod')];
  await files.save(false);
  await service.begin(defaultRunStart({ nodes: 3, seed: 2 }));
  expect(service.document.extras.repeat).toBeUndefined();
  await files.open();
  expect(service.document.extras.repeat).toEqual(repeat);
});

test('a run waits behind one that is opened aside, with its file and its undo history', async () => {
  live().pass(SECOND);
  const { run, end } = await service.snapshot();
  await service.command(crash(1));
  answers = [path('own.synod')];
  await files.save(false);
  const own = await service.snapshot();
  const judge = () => ({ readOnly: '', exactUpTo: 0 });
  const aside = { title: 'Aside', run, end, expected: null, branches: null, edited: false, isAside: true, judge };
  await service.open('Opening', aside);
  const second = await service.open('Opening', aside);
  expect(service.document.state).toMatchObject({ title: 'Aside', path: null });

  const back = await service.goBack();
  expect(back.run).toBeGreaterThan(second.run);
  expect(service.document.state).toMatchObject({ path: path('own.synod'), edited: false });
  expect(await service.snapshot()).toMatchObject({ run: own.run, end: own.end, digest: own.digest });
  expect(await service.undo()).toContain('n1');

  await service.open('Opening', aside);
  const fresh = await service.begin(defaultRunStart({ nodes: 3, seed: 2 }));
  expect((await service.goBack()).run).toBe(fresh.run);
});

test('a run is saved with all its branches, and each of them opens again', async () => {
  live().pass(SECOND);
  await service.command(crash(1));
  const first = await live().snapshot();
  await service.fork({ run: live().run, seq: 10 });
  await service.command(crash(2));
  const second = await live().snapshot();
  await service.rename(2, 'What if');
  answers = [path('tree.synod'), path('tree.synod')];
  await files.save(false);
  const { tree } = parseRunFile(readFileSync(path('tree.synod'), 'utf8'), 'tree.synod');
  expect(tree).toMatchObject({
    front: 2,
    branches: [
      { id: 1, end: first.end },
      { id: 2, name: 'What if', parent: 1, end: second.end },
    ],
  });

  expect(await files.open()).toMatchObject({ branch: 2, readOnly: '' });
  expect(await live().snapshot()).toMatchObject({ run: second.run, digest: second.digest });
  await service.switchTo(1);
  expect(await live().snapshot()).toMatchObject({ run: first.run, digest: first.digest });
});

test('a run file is recognised by its contents, and unreadable files are refused', async () => {
  answers = [path('mine.synod')];
  await files.save(false);
  writeFileSync(path('mine.json'), readFileSync(path('mine.synod')));
  expect((await readRunOrScenario([], diskAccess({} as never), path('mine.json'), null)).type).toBe('run');
  await expect(readRunOrScenario([], diskAccess({} as never), path('mine.json'), 3)).rejects.toThrow(
    'with its own seed',
  );
  writeFileSync(path('scenario.synod'), 'synod: 1\ntitle: Bad\n');
  await expect(readRunOrScenario([], diskAccess({} as never), path('scenario.synod'), null)).rejects.toThrow(
    'scenario.synod, line 1',
  );
  await expect(readRunOrScenario([], diskAccess({} as never), path('nowhere.synod'), null)).rejects.toThrow(
    'nowhere.synod: the file cannot be read',
  );
  await expect(readRunOrScenario([], diskAccess({} as never), folder, null)).rejects.toThrow('it is a folder');
});

test('a run whose replay differs from its file is read-only', async () => {
  live().pass(SECOND);
  answers = [path('mine.synod')];
  await files.save(false);
  const text = readFileSync(path('mine.synod'), 'utf8');
  writeFileSync(path('mine.synod'), text.replace(/"digest": "[0-9a-f]{16}"/, '"digest": "0123456789abcdef"'));
  const info = (await files.openPath(path('mine.synod'), null))!;
  expect(info.readOnly).toContain('differs from the events in the file');
  await expect(service.setPlayback({ playing: true })).rejects.toThrow(info.readOnly);
  await expect(service.step()).rejects.toThrow(info.readOnly);
  await expect(service.command(crash(1))).rejects.toThrow(info.readOnly);
  await expect(service.fork({ run: info.run, seq: 3 })).rejects.toThrow(info.readOnly);
  await expect(files.save(true)).rejects.toThrow('this run is read-only');
  await service.setPlayback({ speed: 2 });
  expect((await service.info()).playback.speed).toBe(2);
  expect((await service.seek({ run: info.run, seq: 3, before: 3, after: 3 })).seq).toBe(3);
  expect(world.journals).toHaveLength(1);
});

test('seeking pauses the run unless pause is false', async () => {
  const { run } = await service.attach();
  await service.setPlayback({ playing: true });
  await service.seek({ run, seq: 0, before: 0, after: 0, pause: false });
  expect((await service.attach()).playback.playing).toBe(true);
  await service.seek({ run, seq: 0, before: 0, after: 0 });
  expect((await service.attach()).playback.playing).toBe(false);
});

test('opening a comparison keeps the current run', async () => {
  writeFileSync(
    path('both.yaml'),
    'synod: 1\ntitle: Both\ncompare: [{ protocol: paxos }, { protocol: raft }]\nseed: 3\n',
  );
  const begun: unknown[] = [];
  files.openers.push(comparisonOpener({ open: async (start) => (begun.push(start), null) } as never, {} as never));
  const before = await service.attach();
  expect(await files.openPath(path('both.yaml'), null)).toBeNull();
  expect(begun).toMatchObject([
    { title: 'Both', seed: 3, starts: [{ title: 'Single-decree Paxos' }, { title: 'Raft' }] },
  ]);
  expect((await service.attach()).run).toBe(before.run);
});

test(
  'a fork within the exact prefix of a read-only run is editable and autosaved; its parent stays read-only',
  SLOW,
  async () => {
    await service.command({ type: 'client', settings: { interval: 5000 } });
    await service.command({ type: 'network', settings: { latency: { distribution: 'uniform', min: 500, max: 1000 } } });
    live().pass(4 * SECOND);
    const { marks } = await live().snapshot();
    const [mark] = marks;
    answers = [path('mine.synod')];
    await files.save(false);
    const text = readFileSync(path('mine.synod'), 'utf8');
    writeFileSync(path('mine.synod'), text.replace(/"digest": "[0-9a-f]{16}"/, '"digest": "0123456789abcdef"'));
    const info = (await files.openPath(path('mine.synod'), null))!;
    expect(info.readOnly).not.toBe('');
    expect(world.journals).toHaveLength(1);
    await expect(service.fork({ run: info.run, seq: (await live().snapshot()).end.seq })).rejects.toThrow(
      `Up to event ${marks.at(-1)!.seq} it is known to be exact: fork there.`,
    );
    const forked = await service.fork({ run: info.run, seq: mark!.seq - 1 });
    expect(forked.readOnly).toBe('');
    await service.command(crash(1));
    expect(world.journals).toHaveLength(2);
    expect(world.journals[1]!.left).toBe('');
    expect((await service.switchTo(1)).readOnly).toBe(info.readOnly);
    await expect(service.setPlayback({ playing: true })).rejects.toThrow(info.readOnly);
  },
);

describe('the verdict on a replayed run', () => {
  const loaded = {
    at: 5,
    seq: 2500,
    digest: 'a',
    divergence: null,
    marks: [
      { seq: 1000, digest: 'x' },
      { seq: 2000, digest: 'y' },
    ],
  };
  const saved = { digest: 'a', marks: [], readOnly: '' };

  test('a run is exact if its digest matches or none was saved', () => {
    expect(judgeReplay(loaded, saved)).toEqual({ readOnly: '', exactUpTo: 2500 });
    expect(judgeReplay(loaded, { ...saved, digest: null }).readOnly).toBe('');
  });

  test('intermediate digests show up to which event a run is exact', () => {
    const marks = [
      { seq: 1000, digest: 'x' },
      { seq: 2000, digest: 'z' },
    ];
    expect(judgeReplay(loaded, { ...saved, digest: 'b', marks })).toMatchObject({ exactUpTo: 1000 });
    expect(judgeReplay(loaded, { ...saved, digest: 'b' })).toMatchObject({ exactUpTo: 0 });
  });

  test('a divergence or another engine is given as the reason for read-only', () => {
    const divergence = 'the run has diverged';
    expect(judgeReplay({ ...loaded, divergence }, saved).readOnly).toContain(
      `${divergence}. It is shown up to that point.`,
    );
    expect(judgeReplay(loaded, { ...saved, readOnly: 'Another engine.' })).toEqual({
      readOnly: 'Another engine.',
      exactUpTo: 2500,
    });
  });
});

test('a missing extension is added, and the user is asked before that file is replaced', async () => {
  writeFileSync(path('taken.synod'), 'precious');
  answers = [path('taken'), 'no', path('free')];
  expect(await files.save(false)).toBe('free.synod');
  expect(asked).toEqual([
    'Save Run: two-three-who-wins.synod',
    `Replace ${path('taken.synod')}`,
    `Save Run: ${path('taken.synod')}`,
  ]);
  expect(readFileSync(path('taken.synod'), 'utf8')).toBe('precious');
  answers = [path('taken'), 'yes'];
  expect(await files.save(true)).toBe('taken.synod');
  expect(readFileSync(path('taken.synod'), 'utf8')).toContain('"synod": "run"');
});

test('a failed save gives the cause and says that the file is unchanged', async () => {
  await expect(saveUserFile(join(path('nowhere'), 'a.synod'), 'x')).rejects.toThrow(
    `“a.synod” could not be saved in ${path('nowhere')}: that folder does not exist. Create it, or use another folder. ` +
      'The file is unchanged, and the run continues.',
  );
});

test('a run saved as a scenario is named after its title and opens again', async () => {
  await service.command(crash(1));
  answers = [path('again')];
  expect(await files.saveScenario()).toBe('again.yaml');
  expect(asked).toEqual(['Save as Scenario: two-three-who-wins.yaml']);
  expect(service.document.path).toBeNull();
  expect(await files.openPath(path('again.yaml'), null)).toMatchObject({ title: 'Two & three: who wins?' });
});

test('a client history and its picture are named after the title of the run', async () => {
  answers = [path('a'), path('b.json')];
  expect([await files.saveHistory('svg', '<svg/>'), await files.saveHistory('json', '{}')]).toEqual([
    'a.svg',
    'b.json',
  ]);
  expect(asked).toEqual([
    'Save Picture: two-three-who-wins-history.svg',
    'Save History: two-three-who-wins-history.json',
  ]);
  expect([readFileSync(path('a.svg'), 'utf8'), readFileSync(path('b.json'), 'utf8')]).toEqual(['<svg/>', '{}']);
  expect(await files.saveHistory('svg', '<svg/>')).toBeNull();
});

test('cancelled dialogs change nothing', async () => {
  expect([await files.open(), await files.save(false), await files.saveScenario()]).toEqual([null, null, null]);
  expect(world.clusters).toHaveLength(1);
});

test('each warning about a scenario is shown separately in the window', async () => {
  writeFileSync(
    path('odd.yaml'),
    'synod: 1\ntitle: Odd\nprotocol: paxos\nnodes: 3\nabout: Lab #3\nnetwork:\n  latency: { min: 800 ms }\n',
  );
  await files.openPath(path('odd.yaml'), null);
  await service.attach();
  const told = world.sent.filter(({ channel }) => channel === 'problem').map(({ message }) => message);
  expect(told).toEqual([
    {
      title: 'Warning',
      detail: expect.stringMatching(/^odd\.yaml, line 5: "#3" was read as a comment/),
      warning: true,
    },
    { title: 'Warning', detail: expect.stringMatching(/^odd\.yaml, line 7: .*below its min/), warning: true },
  ]);
});

test('a report has the run, the log and the version, but no identifying details', async () => {
  await service.command(crash(1));
  const { home, user, host } = currentIdentity();
  writeFileSync(
    path('errors.log'),
    `Error: ${home}/x.synod is gone\n    at ${HOMES}anna/x.js on ${host}, C:\\Users\\anna\\x.js by ${user}\n`,
  );
  answers = [path('report.json')];
  expect(await files.saveReport()).toBe('report.json');
  expect(asked).toEqual(['Report a Problem: synod-report.json']);
  const report = JSON.parse(readFileSync(path('report.json'), 'utf8')) as {
    readonly run: object;
    readonly log: readonly string[];
  };
  expect(report).toMatchObject({
    synod: 'report',
    ...appInfo,
    log: ['Error: ~/x.synod is gone', expect.stringContaining(`at ${HOMES}user/x.js on host, C:\\Users\\user\\x.js`)],
  });
  const { run } = await live().snapshot();
  expect(parseRunFile(JSON.stringify(report.run), 'report').run).toEqual(run);
});

test('anonymizing replaces only whole words, in any alphabet', () => {
  const person = { home: `${HOMES}jo`, user: 'jo', host: 'лаба-1' };
  expect(anonymize(`jo’s job at ${HOMES}jo/a on лаба-1, лаба-12`, person)).toBe('user’s job at ~/a on host, лаба-12');
  expect(anonymize('/opt/x', { home: '/', user: 'x', host: '' })).toBe('/opt/x');
});

test('a run can still be saved after its threads die', async () => {
  live().pass(SECOND);
  const { run, end } = await live().snapshot();
  live().snapshot = () => Promise.reject(new Error('ended'));
  live().onLost();
  answers = [path('rest.synod')];
  expect(await files.save(true)).toBe('rest.synod');
  expect(parseRunFile(readFileSync(path('rest.synod'), 'utf8'), 'rest.synod')).toMatchObject({ run, end });
});

test('a run keeps its intermediate digests when it is reopened or forked', SLOW, async () => {
  const cluster = world.clusters[0]!;
  while (cluster.engine.scheduler.log.marks.length < 2) cluster.pass(60 * SECOND);
  answers.push(path('long.synod'));
  await files.save(true);
  const saved = readFileSync(path('long.synod'), 'utf8');
  const { run } = (await files.openPath(path('long.synod'), null))!;
  await files.save(false);
  expect(readFileSync(path('long.synod'), 'utf8')).toBe(saved);
  await service.fork({ run, seq: 15_000 });
  expect((await service.snapshot()).marks).toEqual([JSON.parse(saved).marks[0]]);
});

test('on Windows, the command for a changed run is written for PowerShell', async () => {
  await service.command(crash(1));
  const windows = new Files(service, diskAccess({} as never), { ...appInfo, platform: 'win32 x64' });
  expect(await windows.command()).toMatch(/^@'\n[^]*crash[^]*\n'@ \| Set-Content .*\nsynod run synod-run.yaml$/);
});

test('a damaged CLI run is exact up to the last digest that the replay shares with it', () => {
  const marks = Array.from({ length: 25 }, (_, index) => ({ seq: 1000 * (index + 1), digest: 'saved' }));
  const replayed = [marks[9]!, { seq: 20_000, digest: 'other' }];
  const loaded = { at: SECOND, seq: 25_000, digest: 'other', marks: replayed, divergence: null };
  expect(judgeReplay(loaded, { digest: 'saved', marks, readOnly: '' }).exactUpTo).toBe(10_000);
});
