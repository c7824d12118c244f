/** Scripts and handouts name stories by their paths in a released checkout. */
import { readFileSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { expect, test } from 'vitest';
import { readOptions as readStart } from '#build/options.mjs';
import { readOptions as readWindow } from '#electron/main/launch/options.ts';
import { app, windowArguments } from '#entry/cli/app/app.ts';
import { appCommand } from '#entry/cli/app/options.ts';
import { compareCommand } from '#features/experiments/cli/compare/options.ts';
import { readInput } from '#session/terminal/files/input.ts';
import { gradeCommand } from '#features/teaching/cli/grade/options.ts';
import { runCommand } from '#entry/cli/run/options.ts';
import { sweepCommand } from '#features/experiments/cli/sweep/options.ts';
import { fileOrStory } from '#session/launch/file-or-story.ts';
import { storyText } from '#session/launch/stories.ts';
import { ENGINE_5, FILES, synod } from './released.ts';
import { SLOW } from '../support/tiers.ts';

const paths = readFileSync(join(ENGINE_5, 'source-paths.txt'), 'utf8').trim().split(/\r?\n/);

test.each(paths)('the released path %s resolves in every command', async (path) => {
  const name = basename(path, '.yaml');
  // The second path does not exist, as in an installed package.
  for (const given of [path, join(FILES, path)]) {
    const files = [
      runCommand.read([given]).file!,
      sweepCommand.read([given]).file,
      compareCommand.read([given]).file,
      gradeCommand.read([given, 'a.synod']).challenge,
    ];
    for (const file of files) expect(await readInput(file, 'scenario')).toBe(storyText(name));
  }
  app(appCommand.read([join(FILES, path)]));
  expect(windowArguments).toEqual([name]);
  expect(fileOrStory(readWindow(readStart([path], FILES).passed).file!, FILES)).toBe(name);
  expect(fileOrStory(path.replaceAll('/', '\\'), FILES)).toBe(name);
});

test.each(['src/atlas/stories/unknown.yaml', 'my/stories/blocked.yaml'])(
  'the unknown story %s is treated as a file path',
  (path) => {
    expect(fileOrStory(path, FILES)).toBe(resolve(FILES, path));
  },
);

test.each([
  ['run', 'src/protocols/raft/stories/figure-8.yaml', '--host', 'inline', '--json'],
  ['compare', 'src/atlas/stories/blocked.yaml', '--seed', '1', '--csv'],
  ['sweep', 'src/sweep/experiments/loss-cost.yaml', '--seeds', '1', '--until', '0.1', '--threads', '1', '--csv'],
  ['grade', 'src/protocols/paxos/challenges/fewest-cuts.yaml', '../engine-4/figure-8.synod', '--csv'],
])('synod %s %s prints the same as with the story name', SLOW, async (command, path, ...rest) => {
  const [byPath, byName] = await Promise.all(
    [path, basename(path, '.yaml')].map((file) => synod([command, file, ...rest])),
  );
  expect(byPath.code, byPath.errors).toBe(0);
  expect(byPath.output).toBe(byName.output);
});
