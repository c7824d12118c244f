/** The work per event does not grow with the length of a run. `npm run bench -- --only growth` has the times. */
import { execFile } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { workloads } from '#test/bench/growth/workloads.ts';
import { LONG } from '#test/support/breadth.ts';
import { SLOW } from '#test/support/tiers.ts';
import { testEntry } from '#test/support/threads/workers.ts';

const COUNTER = fileURLToPath(new URL('../../support/threads/work-counter.mjs', import.meta.url));
const GROWTH_MAX = 1.15;
/** Each step of a log also records every server's latest 128 entries, which these short traces have yet to reach. */
const LOG_TRACE_GROWTH_MAX = 1.3;

const SAMPLE = [
  ['paxos duel plain', 'played'],
  ['paxos trace plain', 'played'],
  ['paxos prepares tcp', 'played'],
  ['paxos backlog plain', 'handout'],
  ['paxos trace tcp', 'opened'],
  ['multipaxos trace plain', 'opened'],
  ['raft trace plain', 'svg'],
  ['zab elections plain', 'played'],
  ['twophase cuts plain', 'handout'],
];
const others = workloads.filter(({ name }) => !name.endsWith('large') && !SAMPLE.some(([one]) => one === name));
const cases = LONG
  ? [
      ...SAMPLE,
      ['paxos trace large', 'played'],
      ...others.filter((_, at) => at % 5 === 0).map(({ name }) => [name, 'played']),
    ]
  : SAMPLE;

for (const [name, use] of cases)
  test(`${name}, ${use}: three times the length takes about the same work per event`, SLOW, async () => {
    const args = [COUNTER, testEntry('growth-runs'), name, use, '1', '3'];
    // Code from the tests' compile cache has no block counters.
    const env = { ...process.env, NODE_OPTIONS: '', NODE_DISABLE_COMPILE_CACHE: '1' };
    const { stdout } = await promisify(execFile)(process.execPath, args, { env });
    const [short, long] = JSON.parse(stdout);
    const isLogTrace = /^(multipaxos|raft|zab) (trace|elections|cuts|backlog|drops)/.test(name);
    // Calls alone, without the blocks inside them, would stay below this.
    expect(short).toBeGreaterThan(200);
    expect(long / short).toBeLessThan(isLogTrace ? LOG_TRACE_GROWTH_MAX : GROWTH_MAX);
  });
