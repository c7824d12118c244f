// Counts what passed and what failed over all runners.
import { SetupError } from '../setup/steps.mjs';
import { Times } from './times.mjs';

/** Sums the checks and tests of a whole `npm test`. */
export class Tally {
  passed = 0;
  failed = 0;
  /** How many of both were tests. */
  tests = 0;
  /** Names of tests that this machine cannot do. */
  untested = [];
  /** Stages that this machine cannot be set up for, each with the reason. */
  notRun = [];
  times = new Times();

  /**
   * Counts a check that is one question, such as the types of one program.
   * @param {boolean} ok
   */
  check(ok) {
    if (ok) this.passed += 1;
    else this.failed += 1;
  }

  /**
   * Counts what a test runner did. A runner that fails without a failed test (a crash, an unhandled error), or that
   * executed nothing, is a failure of its own, unless it was `narrowed` to tests that it may not have.
   * @param {{ passed: number, failed: number, code: number, untested?: string[], narrowed?: boolean }} result
   */
  runner({ passed, failed, code, untested = [], narrowed = false }) {
    this.tests += passed + failed;
    this.untested.push(...untested);
    this.passed += passed;
    this.failed += failed;
    if (failed === 0 && (code !== 0 || (passed === 0 && !narrowed))) this.failed += 1;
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

  /** The closing line, after one for each test that was not done: nobody shall take it for passed. */
  line() {
    return [...this.notRun.map((stage) => `not run: ${stage}`), ...this.untested.map((name) => `not run: ${name}`), `${this.passed} passed, ${this.failed} failed`].join('\n');
  }
}
