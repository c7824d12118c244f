import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test, vi } from 'vitest';
import { readRun } from '#session/terminal/files/clusters.ts';
import { compare } from '#features/experiments/cli/compare/compare.ts';
import { compareCommand } from '#features/experiments/cli/compare/options.ts';
import { replayCommand } from '#entry/cli/replay/options.ts';
import { replay } from '#entry/cli/replay/replay.ts';
import { createHeader } from '#cluster/setup/run.ts';
import { comparisonFileText } from '#scenario/comparisons/comparison-file.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { protocolNamed } from '#protocols/kits.ts';

const folder = mkdtempSync(join(tmpdir(), 'synod-saved-comparison-'));
afterAll(() => rmSync(folder, { recursive: true }));
const file = join(folder, 'both.synod');
const clusters = ['raft', 'zab'].map((title, index) => {
  const one = new InlineCluster(createHeader(protocolNamed(title), { nodes: 3, seed: 3 }));
  one.runUntil(2_000_000);
  one.command({ type: 'crash', node: index + 1, point: 'now' });
  one.runUntil(7_500_000);
  const end = { at: one.now, seq: one.scheduler.log.seq };
  return { title, app: '', run: one.run(), end, digest: one.digest, marks: [], expect: null };
});
writeFileSync(file, comparisonFileText({ app: '', title: '', about: '', shown: null, notes: [], clusters }));

test.each([
  ['compare', () => compare(compareCommand.read([file, '--json'])), clusters],
  ['compare --seed', () => compare(compareCommand.read([file, '--json', '--seed', '3'])), clusters],
  ['replay', () => replay(replayCommand.read([file, '--json'])), clusters],
  ['replay --cluster', () => replay(replayCommand.read([file, '--json', '--cluster', 'ZAB'])), clusters.slice(1)],
])('%s reproduces the digests of a saved comparison', async (_name, command, wanted) => {
  let text = '';
  const write = vi.spyOn(process.stdout, 'write').mockImplementation((part) => Boolean((text += String(part))));
  expect(await command().finally(() => write.mockRestore())).toBe(0);
  expect(text.match(/(?<="digest":")\w+/g)).toEqual(wanted.map(({ digest }) => digest));
});

test('a single-run command on a comparison asks for --cluster and lists the choices', async () => {
  await expect(readRun(file, null)).rejects.toThrow('"raft", "zab": choose one with --cluster NAME');
  await expect(readRun(file, '3')).rejects.toThrow('there is no cluster "3"');
  expect(await readRun(file, '2')).toBe(await readRun(file, 'zab'));
});
