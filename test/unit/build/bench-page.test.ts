import { expect, test } from 'vitest';
import { benchesOf, withFigures } from '#build/bench-page.mjs';

const part = (name, text) => `<!-- measured: ${name} -->\n\n${text}\n\n<!-- end -->\n`;
const page = `${part('run', 'old')}Prose.\n${part('search ^(speed|size)', 'old')}`;
const rows = [
  { bench: 'search', metric: 'speed', value: 52_449.5, unit: 'states/s', reference: 0.12345 },
  { bench: 'search', metric: 'size', value: 185_369, unit: 'states' },
  { bench: 'search', metric: 'depth', value: 27, unit: 'steps' },
  { bench: 'other', metric: 'speed', value: 1, unit: '' },
];

test('a bench page lists its benches, and new figures replace only its measured sections', () => {
  expect(benchesOf(page)).toEqual(['search']);
  const table = `| Measured | Value | Reference |
| --- | --- | --- |
| speed | 52,400 states/s | 0.123 |
| size | 185,369 states |  |`;
  expect(withFigures(page, rows, 'new')).toBe(`${part('run', 'new')}Prose.\n${part('search ^(speed|size)', table)}`);
});

test('a table without new figures is an error', () => {
  expect(() => withFigures(page, rows.slice(2), 'new')).toThrow('nothing was measured for <!-- measured: search');
});

test('our own code is called a baseline, not a reference', () => {
  const own = rows.map((row) => ({ ...row, isBaseline: true }));
  expect(withFigures(page, own, 'new')).toContain('| Value | Baseline |');
});

test('a row with a text is shown as that sentence', () => {
  const told = [{ ...rows[0], text: 'It is fast.' }];
  expect(withFigures(page, told, 'new')).toContain(part('search ^(speed|size)', 'It is fast.'));
});
