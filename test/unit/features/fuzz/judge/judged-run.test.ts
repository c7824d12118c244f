/** Each step by which one run of a lock-step program is judged, on programs of a few lines. */
import { describe, expect, it } from 'vitest';
import type { Command } from '#cluster/commands/commands.ts';
import { executingProgram } from '#features/fuzz/program/execute.ts';
import { ProgramFuzzer } from '#features/fuzz/program/fuzzer.ts';
import { trialRun } from '#features/fuzz/program/sample.ts';
import type { FuzzRun } from '#features/fuzz/run.ts';
import type { FuzzRequest } from '#features/fuzz/job.ts';
import { JudgedRun } from '#features/fuzz/judge/judged-run.ts';
import { finish } from '#cluster/inline/replay.ts';
import { memoryPrograms, proxyTo, type Line, type MemoryProgram } from '#test/support/programs/memory-programs.ts';

const SECOND = 1_000_000;
const request: FuzzRequest = {
  ...{ type: 'fuzz', protocol: 'program', mutant: null, plan: 'full', runs: 1, seed: 1, shrink: false },
  program: { command: './node', firstName: 1, faults: [] },
};
const trial = trialRun(request);
const good = proxyTo('lin-kv');
const lockStep = (program: MemoryProgram) => memoryPrograms('lock-step', program);

/** A correct program, except for the messages that `ignores` picks. It gets the time in seconds. */
const ignoring =
  (ignores: (message: Line, seconds: number) => boolean): MemoryProgram =>
  (io, init) => {
    const handle = good(io, init);
    return (message) => void (ignores(message, message.now! / 1000) || handle(message));
  };

const inventing: MemoryProgram = (io, init) => {
  const handle = good(io, init);
  return (message) =>
    message.body.type === 'read' ? io.reply(message, { type: 'read_ok', value: -1 }) : handle(message);
};

/** Gives the commands after two seconds, and then heals. */
function judged(program: MemoryProgram, ...commands: Command[]) {
  const script = commands.map((command) => ({ at: 2 * SECOND, command }));
  const fuzzed: FuzzRun = { ...trial, header: { ...trial.header, script }, until: 2 * SECOND };
  return finish(executingProgram(fuzzed, { programs: lockStep(program) }));
}

describe('safety', () => {
  it('a correct program passes', () => {
    expect(judged(good)).toMatchObject({ violation: null, live: true, history: 'judged', recovery: 'faults' });
  });

  it('a wrong reply fails the run, which ends there', () => {
    const { violation, end, events } = judged(inventing);
    const first = [...events()].find((event) => event.type === 'return' && event.result.includes('-1'))!;
    expect([violation?.check, end.at]).toEqual(['Linearizability', first.at]);
  });

  it('contradictory reports fail the run', () => {
    const { violation } = judged((io, init) => {
      io.send('synod', { type: 'report', role: 'leader', term: 1 });
      return good(io, init);
    });
    expect(violation?.check).toBe('ElectionSafety');
  });

  it('a process that ends fails the run', () => {
    const { violation } = judged(() => () => {
      throw new Error('exited with code 3');
    });
    expect(violation?.check).toBe('NoException');
  });

  it('a search that gives up leaves the history unknown', () => {
    class Impatient extends JudgedRun {
      *advance(us: number) {
        this.cluster.runUntil(us);
        this.mark(us);
        yield;
        return true;
      }
    }
    const run = new Impatient(trial.header, { programs: lockStep(good), statesMax: -Infinity });
    finish(run.advance(SECOND));
    expect(run.judged().history).toBe('unknown');
  });
});

describe('service', () => {
  it('healing ends every fault, and restarts the servers', () => {
    const crashes = [1, 2, 3].map((node): Command => ({ type: 'crash', node, point: 'now' }));
    const loss: Command = { type: 'network', settings: { loss: { probability: 1 } } };
    expect(judged(good, loss, ...crashes)).toMatchObject({ violation: null, live: true });
  });

  it('a program that does not serve after healing fails, however well it served before', () => {
    expect(judged(ignoring((_, seconds) => seconds > 2.02)).violation?.check).toBe('Liveness');
  });

  it('a program that stops after a few operations does not serve', () => {
    expect(judged(ignoring((_, seconds) => seconds > 2.4)).violation?.check).toBe('Liveness');
  });

  it('a healed program has a virtual minute to serve again', () => {
    expect(judged(ignoring((_, seconds) => seconds > 2 && seconds < 60))).toMatchObject({
      violation: null,
      live: true,
    });
  });

  it('a run fails if only reads succeed after healing, unless a disk has lost data', () => {
    const reading = ignoring(({ src, body }, seconds) => seconds > 2 && src !== 'lin-kv' && body.type !== 'read');
    expect(judged(reading).violation).toMatchObject({ text: expect.stringMatching(/^Writes never resumed/) });
    const erased = judged(
      reading,
      { type: 'crash', node: 3, point: 'now' },
      { type: 'restart', node: 3, disk: 'erased' },
    );
    expect(erased).toMatchObject({ violation: null, recovery: 'disk' });
  });
});

describe('determinism', () => {
  const fuzzerOf = (reused: MemoryProgram, fresh = reused) =>
    new ProgramFuzzer({ reused: lockStep(reused), fresh: lockStep(fresh), hasHung: () => false });

  it('the trial and every tenth seed run on two processes', () => {
    let starts = 0;
    const fuzzer = fuzzerOf((io, init) => (starts++, good(io, init)));
    const startsIn = (steps: Generator<void, unknown>): number => {
      starts = 0;
      finish(steps);
      return starts;
    };
    // The trial is also repeated.
    expect(startsIn(fuzzer.executingTrial(trial))).toBe(9);
    expect([9, 10].map((seed) => startsIn(fuzzer.executingSeed(trial, seed)))).toEqual([3, 6]);
  });

  it('the trial must repeat on processes that are used again', () => {
    let starts = 0;
    const fuzzer = fuzzerOf((io, init) => {
      if (++starts > 6) io.send('synod', { type: 'report', role: 'follower' });
      return good(io, init);
    });
    expect(() => finish(fuzzer.executingTrial(trial))).toThrow('did not repeat');
  });

  it('a program is not deterministic if two processes of a server differ', () => {
    let starts = 0;
    const fuzzer = fuzzerOf((io, init) => {
      if (++starts % 2 === 0) io.send('synod', { type: 'report', role: 'follower' });
      return good(io, init);
    });
    expect(() => finish(fuzzer.executingSeed(trial, 10))).toThrow(/not deterministic.* n1 differ at line 1:/);
  });

  it('new processes must confirm a finding', () => {
    const fuzzer = fuzzerOf(inventing, good);
    const executed = finish(fuzzer.executingSeed(trial, 1));
    const found = { fuzzed: trial, executed, violation: executed.violation! };
    const steps = fuzzer.reporting(found, request, 1, () => ({ type: 'progress', progress: { done: 0, counts: [] } }));
    expect(() => finish(steps)).toThrow('did not confirm');
  });
});
