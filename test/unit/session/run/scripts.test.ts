import { beforeEach, describe, expect, test } from 'vitest';
import { ClusterService } from '#session/run/cluster-service.ts';
import { recentRun, judgeReplay } from '#session/run/runs.ts';
import { RunFileError } from '#cluster/run-file/error.ts';
import { sessionText } from '#cluster/run-file/journal.ts';
import { parseSession } from '#cluster/run-file/read-journal.ts';
import { parseRunFile, runFileText } from '#cluster/run-file/run-file.ts';
import { createHeader } from '#cluster/setup/run.ts';
import type { ScriptedCommand } from '#cluster/script/scripted.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { readExpectation } from '#scenario/expectations/expectations.ts';
import { expectedOf } from '#scenario/expectations/expect.ts';
import { testService, type TestCluster } from '../cluster.ts';

const SECOND = 1_000_000;
const crash = (node: number) => ({ type: 'crash', node, point: 'now' }) as const;
const script: ScriptedCommand[] = [
  { at: SECOND, command: crash(3) },
  // This command is refused, since n3 is already down.
  { at: 2 * SECOND, command: crash(3) },
  { when: { pattern: { type: 'restarts', node: 3 }, count: 1, plus: 300_000 }, command: crash(2) },
  { at: 5 * SECOND, command: { type: 'restart', node: 3, disk: 'kept' } },
  { at: 9 * SECOND, command: { type: 'restart', node: 2, disk: 'kept' } },
];
const header = createHeader(protocolNamed('paxos'), { nodes: 3, seed: 5, script });
const END = 12 * SECOND;
const restarts = readExpectation('n3 restarts', { protocol: protocolNamed('paxos'), nodes: header.nodes, clients: 0 });
const expected = expectedOf([restarts], END, header);
const whole = new InlineCluster(header);
whole.runUntil(END);

let world: ReturnType<typeof testService>;
let service: ClusterService;

beforeEach(async () => {
  world = testService();
  service = new ClusterService(world.options);
  await service.begin({ title: 'Scripted', header, expected });
  await service.attach();
  live().pass(4 * SECOND);
});

const live = (): TestCluster => world.clusters.at(-1)!;

/** Plays the current branch to the end, and expects it to equal the run that was never interrupted. */
async function expectWhole(): Promise<void> {
  live().pass(END - live().engine.now);
  const { run, digest } = await live().snapshot();
  expect(run).toEqual(whole.run());
  expect(digest).toBe(whole.digest);
}

describe('a script that is interrupted halfway', () => {
  test('the script continues in a fork and in its resumed parent', async () => {
    await service.fork({ run: 1, seq: 5 });
    expect(live().journal).toEqual([]);
    live().pass(3 * SECOND);
    await service.switchTo(1);
    await expectWhole();
    await service.switchTo(2);
    await expectWhole();
  });

  test('the script continues after undo, which drops branches with only scripted commands', async () => {
    await service.command({ type: 'restart', node: 3, disk: 'kept' });
    live().pass(3 * SECOND);
    await service.undo();
    await expectWhole();
    const branches = world.sent.filter(({ channel }) => channel === 'branches').at(-1)!.message as unknown[];
    expect(branches).toHaveLength(2);
    await service.fork({ run: live().run, seq: 5 });
    live().pass(3 * SECOND);
    expect(live().journal.map(({ scripted }) => scripted)).toEqual([0, 1]);
    await service.undo();
    expect(world.sent.filter(({ channel }) => channel === 'branches').at(-1)!.message).toHaveLength(2);
  });

  test('the script and its expectations continue in a run recovered from its journal', async () => {
    await service.fork({ run: 1, seq: 5 });
    await service.switchTo(1);
    const saved = sessionText(world.journals.at(-1)!.sessions.at(-1)!, { pid: 1, start: '', host: '' });
    const session = parseSession(saved, 'half.journal');
    const { run, end, digest } = session.branches.find(({ id }) => id === session.live)!;
    const interrupted = recentRun({ ...session, run, end, digest });
    expect(interrupted.expected).toEqual(expected);
    expect(await service.open('Restoring', interrupted)).toMatchObject({ readOnly: '' });
    await expectWhole();
    await service.switchTo(2);
    await expectWhole();
    const strange = { until: END, list: ['n9 restarts'] };
    expect(() => recentRun({ ...session, run, end, digest, expect: strange })).toThrow(RunFileError);
  });

  test('the script continues in a run opened from a file', async () => {
    const { run, end, digest, marks } = await service.snapshot();
    const text = runFileText({ title: 'Scripted', app: '', run, end, digest, marks, expect: null });
    const file = parseRunFile(text, 'half.synod');
    const judge = (loaded: Parameters<typeof judgeReplay>[0]) => judgeReplay(loaded, file);
    const earlier = {
      title: '',
      run: file.run,
      end: file.end,
      expected: null,
      branches: null,
      edited: false,
      judge,
    };
    expect(await service.open('Opening', earlier)).toMatchObject({ readOnly: '' });
    await expectWhole();
  });
});
