import { beforeEach, describe, expect, test } from 'vitest';
import { Branches } from '#session/run/branches.ts';
import { ClusterService } from '#session/run/cluster-service.ts';
import { libraryRun, recentRun, defaultRunStart } from '#session/run/runs.ts';
import { parseSession } from '#cluster/run-file/read-journal.ts';
import { sessionText } from '#cluster/run-file/journal.ts';
import { testService, type TestCluster } from '../cluster.ts';
import { SLOW } from '#test/support/tiers.ts';

const SECOND = 1_000_000;
const crash = (node: number) => ({ type: 'crash', node, point: 'now' }) as const;
const notes = [{ at: 0, seq: 0, text: 'Ask here' }];

let world: ReturnType<typeof testService>;
let service: ClusterService;

beforeEach(async () => {
  world = testService();
  service = new ClusterService(world.options);
  await service.begin(defaultRunStart({ nodes: 3, seed: 1 }));
  await service.attach();
  live().pass(SECOND);
});

const live = (): TestCluster => world.clusters.at(-1)!;

function saved() {
  const { sessions } = world.journals[0]!;
  const session = parseSession(sessionText(sessions.at(-1)!, { pid: 1, start: '', host: '' }), 'a.journal');
  const { run, end, digest } = session.branches.find(({ id }) => id === session.live)!;
  return recentRun({ ...session, run, end, digest });
}

const ends: [string, () => Promise<unknown>][] = [
  ['a new run', () => service.begin(defaultRunStart({ nodes: 3, seed: 2 }))],
  ['a story of the library', () => service.begin(libraryRun('majority'))],
  ['another run that is opened', () => service.open('Opening', { ...saved(), recent: false })],
  ['the end of the app', () => service.close()],
];

describe.each(ends)('after %s', (_name, end) => {
  test('a run that was only watched is not kept', async () => {
    await end();
    expect(world.journals[0]!.left).toBe('nothing');
  });

  test('a run with a command is kept up to its last event', async () => {
    await service.command(crash(1));
    live().pass(SECOND);
    const { end: wanted, digest } = await live().snapshot();
    await end();
    expect(world.journals[0]).toMatchObject({ left: 'a closed run', mark: { ...wanted, digest } });
  });

  test('a run with a note is kept', async () => {
    await service.setNotes(live().run, notes);
    await end();
    expect(world.journals[0]!.left).toBe('a closed run');
    expect(saved().extras).toEqual({ notes });
  });

  test('a run with a renamed branch is kept', async () => {
    await service.rename(1, 'Mine');
    await end();
    expect(world.journals[0]!.left).toBe('a closed run');
  });
});

test('scripted commands do not count as user work', async () => {
  await service.begin(libraryRun('leader-crash'));
  live().pass(60 * SECOND);
  expect(live().journal.length).toBeGreaterThan(0);
  await service.close();
  expect(world.journals.map(({ left }) => left)).toEqual(['nothing', 'nothing']);
});

test('an unedited recent run is kept, but an unedited run from a file is not', async () => {
  await service.command(crash(1));
  const earlier = saved();
  await service.open('Opening', earlier);
  await service.open('Opening', { ...earlier, recent: false, file: { path: '/a.synod', checksum: '' }, edited: false });
  await service.close();
  expect(world.journals.map(({ left }) => left)).toEqual(['a closed run', 'a closed run', 'nothing']);
});

test('a run whose threads die is kept as interrupted, and the user is notified', async () => {
  let lost = 0;
  service.onLost = () => lost++;
  live().onLost();
  await expect.poll(() => lost).toBe(1);
  expect(world.journals[0]!.left).toBe('an interrupted run');
  const problems = world.sent.filter(({ channel }) => channel === 'problem').map(({ message }) => message);
  expect(problems).toMatchObject([{ title: 'Nothing is lost' }]);
  await service.begin(defaultRunStart({ nodes: 3, seed: 2 }));
  expect(world.journals[0]!.left).toBe('an interrupted run');
});

test('a note written after the threads have ended gets a journal of its own', async () => {
  live().onLost();
  await service.setNotes(live().run, notes);
  await service.close();
  expect(world.journals.map(({ left }) => left)).toEqual(['an interrupted run', 'a closed run']);
  expect(world.journals[1]!.sessions.at(-1)!.extras).toEqual({ notes });
});

test('a read-only run with a note is read-only under Recent runs too', async () => {
  await service.command(crash(1));
  service.setPlaces(live().run, []);
  const { branches, ...earlier } = saved();
  const damaged = { ...branches!.current, digest: '0123456789abcdef' };
  const judge = () => ({ readOnly: 'It differs.', exactUpTo: 0 });
  const { run } = await service.open('Opening', { ...earlier, branches: new Branches([damaged], 1), judge });
  await service.setNotes(run, notes);
  await service.close();
  expect(world.journals[1]).toMatchObject({ left: 'a closed run', mark: { ...damaged.end, digest: damaged.digest } });
  expect(world.journals[1]!.sessions.at(-1)!.branches).toMatchObject([{ digest: damaged.digest }]);
});

test('while the autosave fails, a run with unsaved work is replaced only if the user agrees', async () => {
  service.mayDiscard = async () => false;
  world.problems[0]!({ title: 'The session cannot be saved automatically', detail: 'The disk is full.' });
  expect(service.atRisk).toBe(false);
  await service.command(crash(1));
  await expect(service.begin(libraryRun('majority'))).rejects.toThrow('cancelled');
  await expect(service.open('Opening', saved())).rejects.toThrow('cancelled');
  service.mayDiscard = async () => true;
  await service.begin(libraryRun('majority'));
  expect(service.atRisk).toBe(false);
});

test('the places of islands are kept in the journal', async () => {
  await service.command(crash(1));
  const stage = [{ '1,2': { x: 0.25, y: 0.5 }, '3': { x: 0.75, y: 0.5 } }];
  const { run } = await service.attach();
  service.setPlaces(run, stage);
  expect(saved().extras).toEqual({ stage });
  await service.open('Opening', saved());
  expect((await service.attach()).stage).toEqual(stage);
});

test('unresponsive threads do not block starting a new run', SLOW, async () => {
  await service.command(crash(1));
  live().snapshot = () => new Promise(() => {});
  await service.begin(defaultRunStart({ nodes: 3, seed: 2 }));
  expect(world.journals[0]!.left).toBe('a closed run');
});
