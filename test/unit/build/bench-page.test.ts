import { expect, test } from 'vitest';
import { benchesOf, withFigures } from '#build/bench-page.mjs';
import { worstRow } from '#test/bench/row.ts';

const part = (name, text) => `<!-- measured: ${name} -->\n\n${text}\n\n<!-- end -->\n`;
const page = `${part('fuzz', 'old')}Prose.\n${part('search ^(speed|size)', 'old')}`;
const rows = [
  { bench: 'search', metric: 'speed', value: 52_449.5, unit: 'states/s', reference: 0.12345, referenceName: 'TLC' },
  { bench: 'search', metric: 'size', value: 185_369, unit: 'states' },
  { bench: 'search', metric: 'depth', value: 27, unit: 'steps' },
  { bench: 'other', metric: 'speed', value: 1, unit: '' },
];

test('a bench page lists its benches, and new figures replace only their own tables', () => {
  expect(benchesOf(page)).toEqual(['fuzz', 'search']);
  const table = `| Measured | Value | TLC |
| --- | --- | --- |
| speed | 52,400 states/s | 0.123 states/s |
| size | 185,369 states |  |

Bench \`search\` at new.`;
  expect(withFigures(page, rows, 'new')).toBe(`${part('fuzz', 'old')}Prose.\n${part('search ^(speed|size)', table)}`);
});

test('a table without new figures is an error', () => {
  expect(() => withFigures(page, rows.slice(2), 'new')).toThrow('nothing was measured for <!-- measured: search');
});

test('different references are named beside their numbers', () => {
  const mixed = [rows[0], { ...rows[1], reference: 7, referenceName: 'Limit' }];
  expect(withFigures(page, mixed, 'new')).toMatch(/Compared with.*TLC: 0.123 states\/s.*Limit: 7 states/s);
});

test('a reference without a name is an error', () => {
  expect(() => withFigures(page, [{ ...rows[1], reference: 7 }], 'new')).toThrow('"size" has no referenceName');
});

test('a row with a text is shown as that sentence', () => {
  const told = [{ ...rows[0], text: 'It is fast.' }];
  expect(withFigures(page, told, 'new')).toContain(
    part('search ^(speed|size)', 'It is fast.\n\nBench `search` at new.'),
  );
});

test('a long bench is written as its worst row', () => {
  const all = [9, 14, 11].map((ratio) => ({ bench: 'growth', metric: `run ${ratio}`, value: 1, unit: 'ms', ratio }));
  const written = withFigures(part('growth ^worst', 'old'), [...all, worstRow(all)], 'new');
  expect(written.match(/^.* ms .*$/gm)).toEqual(['| worst of 3: run 14 | 1 ms | 14 |']);
});
