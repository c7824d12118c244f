/** A process or thread that starts a program, prints its first answer, and then never returns to its event loop. */
import { writeSync } from 'node:fs';
import { parentPort } from 'node:worker_threads';
import { startPrograms, type ProgramOptions } from '#features/programs/processes/processes.ts';

const program = startPrograms(JSON.parse(process.argv[2]!) as ProgramOptions).start(1, { erase: false });
program.write('init');
const answer = program.answer().stdout.at(-1)!;
if (parentPort === null) writeSync(1, answer);
else parentPort.postMessage(answer);
program.write('never answered');
program.answer();
