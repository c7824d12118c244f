import { expect, test } from 'vitest';
import { checkFile } from '#cluster/checks/linearizability/check-file.ts';
import { historyText } from '#cluster/checks/linearizability/file.ts';
import { historyFromNotation } from '#test/support/histories.ts';
import { checkDefinition } from '#session/terminal/check/definition.ts';
import { judgeHistory } from '#session/terminal/check/judge.ts';
import { parseOptions } from '#entry/library/options.ts';

/** Returns a history of one client from operations such as `read 0`. */
function historyOf(operations: string): string {
  const entries = operations.split('; ').flatMap((operation) => {
    const [f, value] = operation.split(/ (.*)/);
    const asked = f === 'read' ? value!.replace(/\w+(?=\]?$)/, 'nil') : value;
    return [`:invoke, :f :${f}, :value ${asked}`, `:ok, :f :${f}, :value ${value}`];
  });
  return entries.map((entry) => `{:process 0, :type ${entry}}`).join('\n');
}

const checked = (operations: string, initial: string | null = null) =>
  checkFile({ type: 'history', name: 'h.edn', text: historyOf(operations), states: 1000, initial });

test.each([
  ['read 0; write 4; read 4', null, 'enter 0 under'],
  ['cas [3 1]; read 1; write 2', null, 'enter 3 under'],
  ['read 0', '1', 'enter 0 under'],
  ['read [1 5]; read [2 6]; read [3 nil]', null, '1 = 5, 2 = 6.'],
])('the violation in "%s" is told with the initial value that explains it', (operations, initial, hint) => {
  expect(checked(operations, initial)).toMatchObject({
    verdict: { type: 'violation' },
    warnings: [expect.stringContaining(hint)],
  });
});

test.each([
  'read 0; write 4; read 0',
  'read nil; read 0',
  'write 1; read 0',
  'write 0; read 0',
  'read 0; write 0',
  'cas [3 1]; read 1; write 3',
  'read [1 5]; write [2 5]',
  'read "ab"; append "a"; append "b"',
])('no initial value is suggested for "%s"', (operations) => expect(checked(operations).warnings).toEqual([]));

test.each([
  'c1 1-2 put x = a: did not happen; c2 5-6 get x: a',
  'c1 1-2 begin: #1; c1 3-4 write x = a in #1: done; c2 5-6 get x: a',
  'c1 1-2 begin: #1; c1 3-4 write x = a in #1: done; c1 5-6 abort #1: done; c2 7-8 get x: a',
  'c1 1-2 begin: #1; c1 3-4 write x = a in #1: done; c1 5-6 write y = b in #1: done; c1 7- commit #1; c2 8-9 get x: a; c2 10-11 get y: nothing',
])('a value that the history writes is not suggested, although the write had no effect: %s', (operations) => {
  const text = historyText(historyFromNotation(operations));
  expect(checkFile({ type: 'history', name: 'h.json', text, states: 1000, initial: null })).toMatchObject({
    verdict: { type: 'violation' },
    warnings: [],
  });
});

test('the command names its option', async () => {
  const options = parseOptions(checkDefinition, [], ['h.edn']);
  const { warnings } = (await judgeHistory(historyOf('read 0'), options, new AbortController().signal))!;
  expect(warnings).toEqual([expect.stringContaining('give --initial 0')]);
});
