/** How each line of step-readings.txt is read; support/recorded.ts describes the format. ` ⏎ ` is a line break. */
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { readTrace } from '#scenario/trace/read-step.ts';
import { stepText } from '#cluster/step-syntax/step-text.ts';
import { protocolOf } from '#protocols/kits.ts';
import { replayRecord } from '#test/support/recorded.ts';
import { headerWith } from '#test/support/trace.ts';

it('the recorded lines give the same steps, warnings and errors', () => {
  const { actual, recorded } = replayRecord(join(import.meta.dirname, 'step-readings.txt'), (fields) => {
    const header = headerWith(fields);
    return (line) => {
      const { steps, warnings, problems } = readTrace(line.split(' ⏎ '), header);
      return [
        ...steps.map((step) => stepText(step, header.names, protocolOf(header))),
        ...warnings.map(({ message }) => `warning: ${message}`),
        ...problems.map(({ message }) => `error: ${message}`),
      ];
    };
  });
  expect(actual).toBe(recorded);
});

it('a line that is too long is refused unread', () => {
  const { problems } = readTrace(`n1 proposes ${'x'.repeat(2000)}`, headerWith());
  expect(problems).toEqual([{ line: 1, message: 'a step has at most 2000 characters' }]);
});

it.each([
  ['1st', 'must be one word that begins with a letter'],
  ['nobody', 'is a word of steps or conditions'],
])('%s cannot be a name', (name, why) => {
  expect(() => headerWith({ names: ['A', 'B', name] })).toThrow(why);
});
