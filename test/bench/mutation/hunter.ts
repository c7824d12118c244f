/** Fuzzes until a check fails or the processor time is used up, and prints the outcome as JSON. */
import { executing } from '#explore/fuzz/execute.ts';
import { drawFuzzRun } from '#explore/fuzz/fuzz-run.ts';
import { finish } from '#simulator/replay.ts';

const { protocol, plan, budget } = JSON.parse(process.argv[2]);
const begun = process.cpuUsage();
const seconds = () => (process.cpuUsage(begun).user + process.cpuUsage(begun).system) / 1e6;
const ends = [];
let violation = null;
while (violation === null && seconds() < budget) {
  const executed = finish(executing(drawFuzzRun({ protocol, mutant: null, plan }, ends.length + 1)));
  ends.push(executed.end.seq);
  ({ violation } = executed);
}
process.stdout.write(JSON.stringify({ violation, seconds: seconds(), ends, coverage: globalThis.branchCoverage }));
