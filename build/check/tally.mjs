// Counts what passed and what failed over all runners.
import { stripVTControlCharacters } from 'node:util';
import { SetupError } from '../setup/steps.mjs';
import { Times } from './times.mjs';

const REASON_LENGTH = 400;

/** Sums the checks and tests of a whole `npm test`. */
export class Tally {
  passed = 0;
  failed = 0;
  /** How many of both were tests. */
  tests = 0;
  /** What failed, a line each. */
  failures = [];
  /** Names of tests that this machine cannot do. */
  untested = [];
  /** Stages that this machine cannot be set up for, each with the reason. */
  notRun = [];
  times = new Times();

  /**
   * Counts a check that is one question, such as the types of one program.
   * @param {boolean} ok
   * @param {string} name
   */
  check(ok, name) {
    if (ok) {
      this.passed += 1;
    } else {
      this.failed += 1;
      this.failures.push(name);
    }
  }

  /**
   * Counts what a test runner did. A runner that fails without a failed test (a crash, an unhandled error), or that
   * executed nothing, is a failure of its own, unless it was `narrowed` to tests that it may not have.
   * @param {{ name: string, passed: number, failed: number, code: number, failures?: string[], untested?: string[],
   *   narrowed?: boolean }} result
   */
  runner({ name, passed, failed, code, failures = [], untested = [], narrowed = false }) {
    this.tests += passed + failed;
    this.untested.push(...untested);
    this.failures.push(...failures);
    this.passed += passed;
    this.failed += failed;
    if (failed > 0) return;
    if (code !== 0) this.check(false, `${name} ended with code ${code}`);
    else if (passed === 0 && !narrowed) this.check(false, `${name} ran no test`);
  }

  /**
   * Runs a stage whose tools not every machine can install. If they cannot be, its tests neither pass nor fail.
   * @param {string} name
   * @param {() => Promise<unknown>} setUp throws a SetupError with the reason; any other error is passed on
   * @param {() => Promise<unknown>} tests
   */
  async whereAvailable(name, setUp, tests) {
    try {
      await setUp();
    } catch (error) {
      if (!(error instanceof SetupError)) throw error;
      this.notRun.push(`${name}\n  ${error.step}: ${error.message.replaceAll('\n', '\n  ')}\n  Run this:  ${error.command}`);
      return;
    }
    await tests();
  }

  /**
   * The closing line, after one for each test that was not done, so that nobody takes it for passed, and one for each
   * failure, because a build server may keep only the end of the output.
   */
  line() {
    return [
      ...[...this.notRun, ...this.untested].map((name) => `not run: ${name}`),
      ...this.failures.map((name) => `failed: ${name}`),
      `${this.passed} passed, ${this.failed} failed`,
    ].join('\n');
  }
}

/** A failed test in one line: its file, its title, and how its error begins. */
export function failureLine(file, title, error = '') {
  const reason = stripVTControlCharacters(error).replace(/\s+/g, ' ').trim().slice(0, REASON_LENGTH);
  return [file, title, reason].filter(Boolean).join(' > ');
}
