import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { Tally } from '#build/check/tally.mjs';
import { helpText, readOptions } from '#build/options.mjs';

const folder = fileURLToPath(new URL('.', import.meta.url));
const read = (...args: string[]) => readOptions(args, folder);

describe('npm start', () => {
  it('npm start passes no options to the app when given no arguments', () => {
    expect(read()).toEqual({ help: false, headless: false, passed: [] });
  });

  it('npm start passes app options on and makes the file path absolute', () => {
    expect(read('options.test.ts', '--seed', '7').passed).toEqual([`${folder}options.test.ts`, '--seed', '7']);
    expect(read('--nodes', '9', '--seed=0').passed).toEqual(['--nodes', '9', '--seed', '0']);
    expect(read('--headless', '--until', '2.5')).toEqual({ help: false, headless: true, passed: ['--until', '2.5'] });
  });

  it.each([
    [['--seed', 'x'], /--seed must be a whole number from 0 to 4294967295, not "x"/],
    [['--seed', '4294967296'], /--seed must be/],
    [['--nodes', '0'], /--nodes must be a whole number from 1 to 15/],
    [['--nodes', '16'], /--nodes must be/],
    [['--clients', '9'], /--clients must be a whole number from 0 to 8/],
    [['--headless', '--until', 'soon'], /--until must be a number of seconds above 0/],
    [['--until', '3'], /--until needs --headless/],
    [['nowhere.yaml'], /no such file: .*nowhere\.yaml/],
    [['options.test.ts', 'b'], /only one FILE can be opened/],
    [['options.test.ts', '--nodes', '3'], /--nodes cannot be given together with FILE: the scenario says how many/],
    [['options.test.ts', '--protocol', 'paxos'], /--protocol cannot be given together with FILE/],
    [['--sed', '3'], /Unknown option '--sed'/],
  ])('npm start refuses %j and says why', (args, message) => {
    expect(() => read(...args)).toThrow(message);
  });

  it('npm start has a help text that names every option', () => {
    for (const option of ['FILE', '--seed N', '--nodes N', '--headless', '--until SECONDS', '--help']) {
      expect(helpText()).toContain(option);
    }
  });

  it('npm start prints help or an option error without running set-up', () => {
    const start = fileURLToPath(new URL('../../../build/start.mjs', import.meta.url));
    const run = (argument: string) => spawnSync(process.execPath, [start, argument], { encoding: 'utf8' });
    expect(run('--help')).toMatchObject({ status: 0, stdout: helpText(), stderr: '' });
    const refused = run('--sed');
    expect(refused).toMatchObject({ status: 2, stdout: '' });
    expect(refused.stderr).toBe("Unknown option '--sed'\nnpm start -- --help lists the options.\n");
  });
});

describe('the test tally', () => {
  it('the test tally adds up checks and runners', () => {
    const tally = new Tally();
    tally.check(true);
    tally.runner({ passed: 3, failed: 0, code: 0 });
    expect(tally.line()).toBe('4 passed, 0 failed');
    tally.check(false, 'lint');
    tally.runner({ passed: 1, failed: 2, code: 1, failures: ['a test', 'another'] });
    expect(tally.line()).toBe('failed: lint\nfailed: a test\nfailed: another\n5 passed, 3 failed');
  });

  it('the test tally lists tests that cannot run on this machine without counting them', () => {
    const tally = new Tally();
    tally.runner({
      passed: 3,
      failed: 0,
      code: 0,
      untested: ['the .deb is installed (not here: it needs to run as root)'],
    });
    expect(tally.line()).toBe('not run: the .deb is installed (not here: it needs to run as root)\n3 passed, 0 failed');
  });

  it('the test tally counts a runner that crashed or ran no tests as a failure', () => {
    const tally = new Tally();
    tally.runner({ name: 'one', passed: 3, failed: 0, code: 1 });
    tally.runner({ name: 'two', passed: 0, failed: 0, code: 0 });
    expect(tally.line()).toBe('failed: one ended with code 1\nfailed: two ran no test\n3 passed, 2 failed');
  });
});
