/**
 * Prints the work per event of a workload at each length, as JSON. Work is the number of calls and blocks that V8
 * executes, which does not depend on the machine. It leaves out the inside of built-in functions, such as a copy.
 * Arguments: the bundle of growth-runs.ts, the workload, the use, and the lengths.
 */
import { Session } from 'node:inspector/promises';
import { createRequire } from 'node:module';

async function count([bundle, name, use, ...lengths]) {
  const session = new Session();
  session.connect();
  await session.post('Profiler.enable');
  await session.post('Profiler.startPreciseCoverage', { callCount: true, detailed: true });
  const workSince = async () => {
    const { result } = await session.post('Profiler.takePreciseCoverage');
    const ranges = result.flatMap(({ functions }) => functions).flatMap((one) => one.ranges);
    return ranges.reduce((sum, range) => sum + range.count, 0);
  };
  // V8 counts blocks only in files that it loads from here on.
  const { play, usesOfSaved, workloads } = createRequire(import.meta.url)(bundle);
  const { scenario } = workloads.find((one) => one.name === name);
  const rates = [];
  for (const length of lengths) {
    await workSince();
    const { events, saved } = await play(scenario(Number(length)));
    if (use !== 'played') {
      await workSince();
      await usesOfSaved[use](saved);
    }
    rates.push((await workSince()) / events);
  }
  return rates;
}

void count(process.argv.slice(2)).then((rates) => process.stdout.write(JSON.stringify(rates)));
