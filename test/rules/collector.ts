/** Stands in for vitest's `describe` and `it`, so that one test can run the quick tests of another file. */
import { runInNewContext } from 'node:vm';
import * as vitest from 'vitest';
import { STATE_MS } from '../support/timeouts.ts';

type Body = (...values: unknown[]) => unknown;
type Declaration = [title: string, body: Body] | [title: string, options: { readonly tags?: string[] }, body: Body];

interface Suite {
  readonly isSlow: boolean;
  readonly before: Body[];
  readonly after: Body[];
}

export interface Case {
  /** As the file spells it: the cases of an `each` share one. */
  readonly title: string;
  run(): Promise<void>;
}

/** Returns the stand-in, and the list to which it adds every quick test. */
export function createCollector(): { readonly stub: Record<string, unknown>; readonly cases: readonly Case[] } {
  const cases: Case[] = [];
  let suite: Suite = { isSlow: false, before: [], after: [] };
  let finished: Body[] = [];

  const describe = declarer((_, isSlow, body) => {
    const outer = suite;
    suite = { isSlow: isSlow || outer.isSlow, before: [...outer.before], after: [...outer.after] };
    body();
    suite = outer;
  });
  const it = declarer((title, isSlow, body) => {
    const { before, after } = suite;
    async function run(): Promise<void> {
      finished = [];
      try {
        for (const hook of before) await hook();
        // Without a rule, a loop may never end.
        await runInNewContext('body()', { body }, { timeout: STATE_MS });
      } finally {
        for (const hook of [...after, ...finished]) await hook();
      }
    }
    if (!isSlow && !suite.isSlow) cases.push({ title, run });
  });
  const hooks = {
    beforeEach: (hook: Body) => suite.before.push(hook),
    afterEach: (hook: Body) => suite.after.unshift(hook),
    onTestFinished: (hook: Body) => finished.unshift(hook),
  };
  return { stub: { expect: vitest.expect, vi: vitest.vi, describe, it, test: it, ...hooks }, cases };
}

function declarer(add: (title: string, isSlow: boolean, body: Body) => void) {
  const withValues =
    (values: readonly unknown[]) =>
    (...given: Declaration): void => {
      const [title, options, body] = given.length === 3 ? given : [given[0], {}, given[1]];
      add(title, options.tags?.includes('slow') ?? false, () => body(...values));
    };
  const each =
    (rows: readonly unknown[]) =>
    (...given: Declaration): void => {
      for (const row of rows) withValues(rows.every(Array.isArray) ? (row as unknown[]) : [row])(...given);
    };
  const declare = withValues([]);
  return Object.assign(declare, { each, runIf: (holds: boolean) => (holds ? declare : () => {}) });
}
