/** Removes each rule of test/rules from the source, and demands that its test fails by one of its own assertions. */
import { expect, it } from 'vitest';
import { failureOf } from '../rules/removal.ts';
import { rules } from '../rules/rules.ts';

const passing = new Set<string>();

for (const rule of rules) {
  it(`a test fails without the rule ${rule.rule}`, async () => {
    const test = rule.test.join(': ');
    if (!passing.has(test)) expect(await failureOf(rule, null), `${test}, with the rule`).toBeNull();
    passing.add(test);
    const failure = await failureOf(rule, rule);
    expect(String(failure ?? 'passes'), `${test}, without the rule`).toMatch(/^AssertionError/);
  });
}
