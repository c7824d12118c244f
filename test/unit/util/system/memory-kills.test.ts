import { expect, test } from 'vitest';
import { MemoryKills, type ProcessEnd } from '#util/system/memory-kills.ts';

const COMPUTER = '/proc/vmstat';
const GROUP = '/sys/fs/cgroup/lab/memory.events';
const KILLED: ProcessEnd = { code: null, signal: 'SIGKILL', stderr: '' };

/** @param added by the path of each counter, the kills since the process started */
function after(added: Record<string, number>, membership = '0::/lab'): MemoryKills {
  let hasStarted = false;
  const kills = new MemoryKills((path) => {
    if (path === '/proc/self/cgroup') return membership;
    return path in added ? `oom_kill_disable 0\noom_kill ${4 + (hasStarted ? added[path]! : 0)}\n` : '';
  });
  hasStarted = true;
  return kills;
}

test.each([
  ['yes', { [GROUP]: 1, [COMPUTER]: 1 }],
  ['yes', { [COMPUTER]: 1 }],
  ['no', { [GROUP]: 0, [COMPUTER]: 0 }],
  ['no', { [GROUP]: 0 }],
  ['unknown', { [GROUP]: 0, [COMPUTER]: 1 }],
  ['unknown', {}],
])('whether lack of memory explains a kill is %s if the counters rose by %j', (answer, added) => {
  expect(after(added).explains(KILLED)).toBe(answer);
});

test.each([
  ['0::/lab', '/sys/fs/cgroup/memory.events'],
  ['4:memory:/lab\n0::/', '/sys/fs/cgroup/memory/lab/memory.oom_control'],
  ['4:memory:/lab\n0::/', '/sys/fs/cgroup/memory/memory.oom_control'],
])('the counter of the group %j is found at %s', (membership, path) => {
  expect(after({ [path]: 1 }, membership).explains(KILLED)).toBe('yes');
});

test.each([
  [137, null, '', 'yes'],
  [1, null, 'signal: killed', 'yes'],
  [0, null, 'Killed', 'yes'],
  [1, null, 'out of memory', 'no'],
  [null, 'SIGSEGV', '', 'no'],
])('a counted kill explains the code %s, the signal %s and the text %j: %s', (code, signal, stderr, answer) => {
  expect(after({ [GROUP]: 1 }).explains({ code, signal, stderr })).toBe(answer);
});

test('a kill explains an end soon after it, but not one much later', () => {
  const kills = after({ [GROUP]: 1 });
  kills.sample();
  expect(kills.explains(KILLED)).toBe('yes');
  for (let second = 0; second < 10; second++) kills.sample();
  expect(kills.explains(KILLED)).toBe('no');
});
