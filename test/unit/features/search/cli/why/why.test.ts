import { fileURLToPath } from 'node:url';
import { afterEach, expect, it, vi } from 'vitest';
import { whyCommand } from '#features/search/cli/why/options.ts';
import { why } from '#features/search/cli/why/why.ts';
import { SLOW } from '#test/support/tiers.ts';

const FIGURE_8 = fileURLToPath(new URL('../../../../../released/engine-4/figure-8.synod', import.meta.url));

afterEach(() => void vi.restoreAllMocks());

async function printed(args: string): Promise<string> {
  let text = '';
  vi.spyOn(process.stdout, 'write').mockImplementation((chunk) => ((text += String(chunk)), true));
  expect(await why(whyCommand.read([FIGURE_8, ...args.split(' ')]))).toBe(0);
  return text;
}

it.each([
  ['--at 13 --slot 2', true],
  ['--at 13 --slot 1', false],
  ['--slot 2', false],
  ['--slot 1000', null],
])('synod why %s says that canChange is %s', SLOW, async (args, canChange) => {
  expect(JSON.parse(await printed(`${args} --json`))).toMatchObject({ type: 'why', canChange });
});

it('synod why prints the steps that lead to the other outcome', async () => {
  expect(await printed('--at 13 --slot 2')).toMatch(
    /^Yes: [^]*no-op committed: \d+ steps from here\. n5 is elected in term 4\./,
  );
});

it.each([
  ['--at 1', '--slot is missing'],
  ['--slot 0', '--slot must be'],
  ['--slot 1 --at soon', 'a time such as 500ms, not "soon"'],
  ['--slot 1 --at 26', 'figure-8.synod ends at 25 s, before 26 s'],
])('synod why refuses %s', async (args, message) => {
  await expect(printed(args)).rejects.toThrow(message);
});

it('synod why --elections names the leaders of figure 8, and a refusal by the election restriction', async () => {
  const { elections } = JSON.parse(await printed('--elections --json')) as {
    elections: { outcome: string; candidate: number }[];
  };
  expect(elections.filter(({ outcome }) => outcome === 'won').map(({ candidate }) => candidate)).toEqual([1, 5, 1, 5]);
  expect(await printed('--elections --at 13')).not.toContain('term 4');
  expect(await printed('--elections')).toContain('n3 refused. The candidate’s log was behind.');
});
