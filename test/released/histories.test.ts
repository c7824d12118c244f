import { join } from 'node:path';
import { expect, it } from 'vitest';
import { filesEnding, HISTORIES, jsonLines, readJson, synod } from './released.ts';
import { slowUnless } from '../support/tiers.ts';

interface SavedHistoryVerdict {
  readonly verdict: string;
  readonly model: string;
  readonly operations: number;
  readonly violation: { readonly property: string } | null;
}

const histories = filesEnding('.check.json', HISTORIES);

it('at least four released histories are tested', () => {
  expect(histories.length).toBeGreaterThanOrEqual(4);
});

for (const name of histories)
  it(`the released history ${name} keeps its verdict`, slowUnless(name === 'history-stale-read'), async () => {
    const saved = readJson<SavedHistoryVerdict>(join(HISTORIES, `${name}.check.json`));
    const { code, output } = await synod(['check', `${name}.json`, '--json'], { cwd: HISTORIES });
    const { verdict, model, operations, violation } = jsonLines(output)[0] as unknown as SavedHistoryVerdict;
    expect({ verdict, model, operations, property: violation?.property }).toEqual({
      verdict: saved.verdict,
      model: saved.model,
      operations: saved.operations,
      property: saved.violation?.property,
    });
    expect(code).toBe(saved.violation === null ? 0 : 6);
  });
