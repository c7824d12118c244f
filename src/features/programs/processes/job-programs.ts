import { join } from 'node:path';
import { threadId } from 'node:worker_threads';
import type { JobPrograms, Programs } from '#protocols/kit/programs.ts';
import { startPrograms, type ProgramOptions } from './processes.ts';

const HUNG_MS = 5000;

export function jobPrograms(options: ProgramOptions): JobPrograms {
  let hasHung = false;

  function programsFor(use: 'reused' | 'fresh'): Programs {
    let programs: Programs | undefined;
    return {
      start(node, how) {
        programs ??= startPrograms({ ...options, folder: join(options.folder, `${use}-${threadId}`) });
        const process = programs.start(node, how);
        return {
          ...process,
          kill: (reusable) => process.kill(reusable && use === 'reused'),
          answer() {
            const asked = performance.now();
            const printed = process.answer();
            hasHung ||= printed.error !== null && performance.now() - asked > HUNG_MS;
            return printed;
          },
        };
      },
    };
  }

  return { reused: programsFor('reused'), fresh: programsFor('fresh'), hasHung: () => hasHung };
}
