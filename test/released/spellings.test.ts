/**
 * Spellings of steps that 1.1.0 read as they were meant. Each block of spellings.tsv has a scenario's fields, then lines
 * with a typed step and the step that 1.1.0 printed for it. A third column marks a value that looks like a stray word or
 * an operation, and so gets a warning. These expectations never change.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { readTrace } from '#scenario/trace/read-step.ts';
import { stepText } from '#cluster/step-syntax/step-text.ts';
import { headerWith } from '#test/support/trace.ts';

const blocks = readFileSync(join(import.meta.dirname, 'spellings.tsv'), 'utf8')
  .trim()
  .split('\n\n')
  .map((block) => block.split('\n'))
  .map(([fields, ...rows]) => [fields!, rows] as const);

it.each(blocks)('steps keep their meaning with %s', (fields, rows) => {
  const header = headerWith(JSON.parse(fields) as object);
  const read = rows.map((row) => {
    const typed = row.split('\t')[0]!;
    const { steps, problems, warnings } = readTrace(typed, header);
    const printed = steps.map((step) => stepText(step, header.names));
    return [typed, ...printed, ...problems.map(({ message }) => message), ...warnings.map(() => 'warns')].join('\t');
  });
  expect(read).toEqual(rows);
});
