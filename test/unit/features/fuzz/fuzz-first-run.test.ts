/** A bug of a program's first run is reported without work that only later runs need. */
import { expect, it } from 'vitest';
import { ProgramFuzzer } from '#features/fuzz/program/fuzzer.ts';
import { FuzzTally, RUNS } from '#features/fuzz/tally.ts';
import type { FuzzRequest } from '#features/fuzz/job.ts';
import { planOf } from '#features/fuzz/plan.ts';
import { finish } from '#cluster/inline/replay.ts';
import { memoryPrograms, primaryCopy, type MemoryProgram } from '#test/support/programs/memory-programs.ts';

const program = { command: './my node', firstName: 1, faults: ['crash'] } as const;
const request: FuzzRequest = {
  type: 'fuzz',
  protocol: 'program',
  mutant: null,
  runs: 20,
  seed: 1,
  shrink: false,
  program,
};

const exitsAtRestart: MemoryProgram = (io, init) => {
  if (init.body.lockstep.stored.log?.length) throw new Error('exited with code 3');
  return primaryCopy()(io, init);
};

/** Fuzzes `exitsAtRestart`, and returns the processes that confirmed the finding. */
function confirmedBy(confirming: MemoryProgram) {
  const fresh = memoryPrograms('lock-step', confirming);
  finish(
    new ProgramFuzzer({ reused: memoryPrograms('lock-step', exitsAtRestart), fresh, hasHung: () => false }).job(
      request,
    ),
  );
  return fresh.started;
}

it('further threads wait for the first run', () => {
  const plan = planOf(request);
  const first = plan.next()!;
  expect(plan.next()).toBeNull();
  const { counts } = new FuzzTally(request).progress(1);
  const progress = { done: 0, counts: counts.map(({ name }) => ({ name, value: Number(name === RUNS) })) };
  plan.take(first, { type: 'progress', progress });
  expect(plan.next()).toMatchObject({ seed: 6 });
});

it('new processes that repeat every answer need no second ones', () => {
  const inits = confirmedBy(exitsAtRestart).flatMap(({ lines }) => lines.slice(0, 1));
  expect(inits.length).toBeGreaterThan(3);
  expect(inits).toEqual([...new Set(inits)]);
});

it('new processes that fail in the same way, but answer differently, are not deterministic', () => {
  let term = 0;
  const counting: MemoryProgram = (io, init) => {
    io.send('synod', { type: 'report', role: 'follower', term: ++term });
    return exitsAtRestart(io, init);
  };
  expect(() => confirmedBy(counting)).toThrow('is not deterministic');
});
