import { expect, it } from 'vitest';
import { readHistory } from '#cluster/checks/linearizability/read-file.ts';
import { describeOperation, describeResult } from '#protocols/log-service/operation.ts';
import { kindOf } from '#cluster/run-file/kind.ts';

const ROWS = [
  '0\t:invoke\t:write\t{:a 1}',
  ':nemesis\t:info\t:start\t[:isolated {"n1" #{"n2"}} #object[x 0x1 "]"]]',
  '1\t:invoke\t:cas\t[1 2]',
  '0\t:ok\t:write\t{:a 1}',
  '1\t:fail\t:cas\t[1 2]\t[:conflict it was "3]',
  '2\t:invoke\t:write\t3',
  '2\t:info\t:write\t:timed-out',
  '0\t:invoke\t:read\tnil',
  '0\t:ok\t:read\t3',
];
const TABLE = ROWS.join('\n');
const prefixed = (prefix: string): string[] => ROWS.map((row) => prefix + row);
const told = (text: string): string[] =>
  readHistory(text, 'h').calls.map(
    ({ client, operation, result }) => `${client} ${describeOperation(operation)}: ${result && describeResult(result)}`,
  );

it.each([
  ['tabs', TABLE],
  ['spaces and CRLF', `${TABLE.replaceAll('\t', '   ').replaceAll('\n', '\r\n')}\r\n`],
  ['spaces that do not break', TABLE.replaceAll('\t', '\u00a0')],
  ['a title, an indent and fences', ['My history:', '```', ...prefixed('    '), '```', 'Is it valid?'].join('\n')],
  ['a quotation', prefixed('> ').join('\n')],
  ['keywords without colons', TABLE.replace(/:(invoke|ok|fail|info)\t:/g, '$1 ')],
  ['an error of several lines', ROWS.toSpliced(5, 0, '  at the store').join('\n')],
  [
    'a log with other lines and an analysis',
    [
      'INFO  jepsen.core - Worker 0 starting',
      ...prefixed('INFO  jepsen.util - ').toSpliced(3, 0, 'WARN  jepsen.core - Process 2 crashed', '\tat a.b(c.clj:1)'),
      'Linearizable prefix was:',
      ROWS[0],
    ].join('\n'),
  ],
  ['a log with times', prefixed('INFO [2020-01-02 10:11:12,130] jepsen worker 4 - jepsen.util ').join('\n')],
])('Jepsen’s table is read with %s', (_, text) => {
  expect(kindOf(text)).toBe('history');
  expect(told(text)).toEqual([
    'p0 put x = "{a 1}": done',
    'p1 cas x: 1 → 2: did not happen: conflict',
    'p2 put x = 3: null',
    'p0 get x: 3',
  ]);
});

it('an operation of a table keeps its lines and its key', () => {
  const [call] = readHistory('\n4 :invoke :read [7 nil]\n\n4 :ok :read [7 1]', 'h').calls;
  expect(call).toMatchObject({ operation: { key: '7' }, written: { invoked: 'line 2', returned: 'line 4' } });
});

it.each([
  ['...', 'some operations are left out'],
  ['5\t:invok\t:read\tnil', 'is not an operation'],
  ['5\t:invoke', 'is not an operation'],
  ['and then', 'is not an operation'],
  ['5\t:invoke\t:cas\t[1 2', 'lacks a closing bracket'],
  ['5\t:invoke\t:write\tx 1', 'follows the value'],
  ['5\t:invoke\t:txn\t[[:r 1 nil]]', 'is not supported'],
])('a table with the line %j is refused', (line, message) => {
  expect(() => told(ROWS.toSpliced(1, 0, line).join('\n'))).toThrow(new RegExp(`line 2: .*${message}`));
});

const STALE = [
  '0 :invoke :write 1',
  '0 :ok :write 1',
  '1 :invoke :write 2',
  '1 :ok :write 2',
  '2 :invoke :read nil',
  '2 :ok :read 1',
];
const logged = (rows: readonly string[], logger = 'jepsen.print'): string[] =>
  rows.map((row) => `2026-08-01 10:00:00,100{GMT}\tINFO\t[jepsen worker 0] ${logger}: ${row}`);
const fileOf = (...lines: (string | readonly string[])[]): string => `${lines.flat().join('\n')}\n`;

it.each([
  ['only the first have a prefix', fileOf(logged(STALE.slice(0, 2)), STALE.slice(2))],
  ['only the last have a prefix', fileOf(STALE.slice(0, 2), logged(STALE.slice(2)))],
  ['a word stands before the first', `history: ${fileOf(STALE)}`],
  ['the logger changes', fileOf(logged(STALE.slice(0, 2)), logged(STALE.slice(2), 'my.test'))],
  ['line separators divide them', STALE.join('\u2028')],
])('all rows are read if %s', (_, text) => expect(told(text)).toEqual(told(fileOf(STALE))));

it('rows without a prefix are read although they look like earlier ones', () => {
  const read = STALE.slice(4);
  const text = fileOf(logged([...STALE.slice(0, 2), ...read, ...STALE.slice(2, 4)]), 'INFO my.db - restarted', read);
  expect(told(text)).toHaveLength(4);
});

it.each(['jepsen.print', 'jepsen.util', 'my.test'])('a damaged row of %s is refused', (logger) => {
  for (const row of [
    '1 :o :write 2',
    '1 :ok:write 2',
    ':ok :write 2',
    'x :ok :write 2',
    '1 okay :write 2',
    '1 :o',
    '1',
  ])
    expect(() => told(fileOf(logged(STALE.with(3, row), logger))), row).toThrow(/line 4: .* is not an operation/);
});

it.each([
  [
    'a second test',
    ['INFO jepsen.core - Run complete, writing', ...logged(STALE)],
    'line 8: this belongs to another test',
  ],
  [
    'a retired process',
    logged(['3 :invoke :write 3', '3 :info :write 3', '3 :invoke :read nil']),
    'line 9: process 3 ended',
  ],
  ['a new row in the analysis', ['Linearizable prefix was:', STALE[0]!, '2 :ok :read 2'], 'line 9: this follows'],
  ['EDN', ['{:process 3, :type :invoke, :f :read}'], 'line 7: this is an operation in another format'],
  ['JSON', ['{"process": 3, "type": "invoke", "f": "read"}'], 'line 7: this is an operation in another format'],
  ['an ellipsis', ['[...]'], 'line 7: some operations are left out'],
  ['two rows in one line', logged([':nemesis :info :stop nil3 :invoke :read nil']), 'line 7: this line holds two'],
  ['two values', logged(['3 :invoke :read nil', '3 :ok :read 2 1']), 'line 8: "1" follows the value'],
  ['a read of the nemesis', logged([':nemesis :ok :read 1']), "line 7: this read is a client's operation"],
  ['half a prefix', ['2026-08-01 10:00:00,100{GMT}\tINFO\t[jeps'], 'line 7: '],
])('a log that goes on with %s is refused', (_, lines, message) => {
  expect(() => told(fileOf(logged(STALE), lines))).toThrow(message);
});

it("a log's other lines, and an operation that is still open, leave no gap", () => {
  const text = fileOf(
    'INFO [2026-08-01 10:00:00,000] jepsen test runner - jepsen.core Running test:',
    '{:concurrency 5',
    ' :nodes ["n1" "n2"]}',
    logged([...STALE.slice(0, 5), ':nemesis :info :start [:isolated {"n1" #{"n2"}}]']),
    'WARN [2026-08-01 10:00:01,000] jepsen worker 2 - jepsen.core Process 2 crashed',
    'clojure.lang.ExceptionInfo: throw+: {:type :timeout, :op {:process 2, :type :invoke, :f :read}}',
    '\tat clojure.lang.AFn.run(AFn.java:22)',
    '\t... 5 more',
    'INFO [2026-08-01 10:00:01,000] jepsen worker 1 - my.client Worker 1 retries :read',
    'INFO [2026-08-01 10:00:02,000] jepsen test runner - jepsen.core Run complete, writing',
    'INFO [2026-08-01 10:00:02,000] jepsen test runner - jepsen.core {:valid? true,',
    ' :stats {:count 3, :ok-count 2, :by-f {:read {:count 1}}},',
    ' :pending',
    '  [{:process 2, :type :invoke, :f :read, :value nil}]}',
    'Everything looks good!',
  );
  const { calls, gaps } = readHistory(text, 'h');
  expect([calls.length, gaps]).toEqual([3, undefined]);
});

it.each([
  [fileOf(logged(STALE.slice(0, 5)), '\0\0\0\0'), 'the read of line 5 never completes, and line 6 was not read'],
  [fileOf(STALE.slice(0, 4)) + '2 :invoke :read ni', 'line 5 has no line end and the read of line 5 never completes'],
  [fileOf(STALE.slice(0, 3)) + '1 :ok :write', 'line 4 has no line end and no value'],
  [fileOf('3 :invoke :write 21', '3 :ok :write 21', STALE.slice(0, 5)) + '2 :ok :read 2', 'may be the start of 21'],
])('a table that may have lost a reply has a gap: %#', (text, gap) => {
  expect(readHistory(text, 'h').gaps).toEqual([expect.stringContaining(gap)]);
});

it('numbered steps are no table', () => {
  expect(kindOf('1 A is elected by B\n2 fail B')).toBeNull();
});
