/** Keeps test/rules in step with the source and the tests. rules.long.test.ts makes the removals. */
import { expect, it } from 'vitest';
import { partsAround, rules, type Rule } from '../rules/rules.ts';
import { hasTestsOf } from '../support/tiers.ts';
import { read } from './files.ts';

function hasQuickTest({ test: [file, title] }: Rule): boolean {
  const text = read(`test/${file}`).replaceAll("\\'", "'");
  const [before, after] = text.split(new RegExp(`['"]${title.replace(/[^\w ]/g, '\\$&')}['"],\\s*`));
  // The last line that starts a statement at the top of the file is the test's own, or that of its `describe`.
  const outer = before!.match(/^\w.*/gm)!.at(-1)!;
  return after !== undefined && !after.startsWith('SLOW') && !/\bSLOW\b/.test(outer) && hasTestsOf('quick', text);
}

it('the text that each rule removes occurs exactly once in its source', () => {
  expect(rules.filter((rule) => partsAround(rule).length !== 2)).toEqual([]);
});

it('the test of each rule exists, and is not slow', () => {
  expect(rules.filter((rule) => !hasQuickTest(rule))).toEqual([]);
});

it('each rule has a name of its own', () => {
  const names = rules.map(({ rule }) => rule);
  expect(names.filter((name, at) => names.indexOf(name) !== at)).toEqual([]);
});
