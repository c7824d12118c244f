// @module-tag slow
/** The traces of `synod new --traces`, against real processes. */
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { outDir } from '#build/setup/paths.mjs';
import { startPrograms } from '#features/programs/processes/processes.ts';
import { mistakeTraces } from '#features/programs/examples/traces.ts';
import { sample } from '#test/support/breadth.ts';
import { removeData } from '#test/support/disks/live-folders.ts';
import {
  correctPaxosVariants,
  paxosMistakes,
  variantCommand,
  variantsFolder,
} from '#test/support/programs/paxos-variants.ts';
import { playProgram, startFor } from '#test/support/programs/program-trace.ts';

const FAULTY_STEPS = {
  'promise-not-saved': 5,
  'promise-not-compared': 3,
  'vote-not-saved': 5,
  'lower-vote-overwrites': 5,
  'reports-promised-ballot': 4,
  'ballot-shared': 2,
  'ballot-reused-after-timeout': 6,
  'ballot-reused-after-restart': 9,
  'own-value': 3,
  'first-vote': 5,
  'commonest-vote': 5,
  'old-promises': 6,
  'votes-added-up': 7,
};

const NOT_PLAYED = {
  // With its vote in 2.3, n3 promises 3.3. So it refuses the trace's ballot 3.1.
  'promise-with-vote': [expect.stringMatching('^later-value-not-saved 5 6: n1 has sent no accept')],
  // This variant ignores a tenth of the prepares. With this seed, two traces then lack a promise that they need.
  'vote-without-prepare': ['commonest-vote', 'decision-without-own-vote'].map((trace) =>
    expect.stringMatching(`^${trace} 5 4: n5 has sent no accept`),
  ),
};

async function play(trace: string, variant: string) {
  const folder = mkdtempSync(join(tmpdir(), 'synod-traces-'));
  const worker = join(outDir, 'main', 'program-worker.cjs');
  const programs = startPrograms({ command: variantCommand(variant), cwd: variantsFolder, folder, worker });
  try {
    return playProgram(startFor(mistakeTraces[trace]!, 1), programs);
  } finally {
    await programs.close();
    await removeData(folder);
  }
}

test.each(Object.entries(paxosMistakes))('the trace for %s fails %s at the faulty step', async (name, check) => {
  const { violation, steps } = await play(name, name);
  expect(violation).toMatchObject({ check, step: FAULTY_STEPS[name] });
  expect(steps[FAULTY_STEPS[name] - 1].outcome).toContain('That breaks the rule');
});

test.each(sample(correctPaxosVariants, 0))('the correct variant %s breaks no rule in any trace', async (variant) => {
  const stopped = [];
  for (const name of Object.keys(mistakeTraces)) {
    const { violation, steps, exitCode } = await play(name, variant);
    expect(violation, name).toBeNull();
    if (exitCode !== 0) stopped.push(`${name} ${exitCode} ${steps.length}: ${steps.at(-1).outcome}`);
  }
  expect(stopped).toEqual(NOT_PLAYED[variant] ?? []);
});
