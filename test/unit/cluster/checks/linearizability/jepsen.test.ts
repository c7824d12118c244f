import { describe, expect, it } from 'vitest';
import { checkFile } from '#cluster/checks/linearizability/check-file.ts';
import { readHistory } from '#cluster/checks/linearizability/read-file.ts';
import { callText } from '#cluster/checks/linearizability/sentences.ts';
import { kindOf } from '#cluster/run-file/kind.ts';
import { SLOW } from '#test/support/tiers.ts';

/** Each entry is `process type f value`, followed by any further fields. */
const edn = (...entries: string[]): string =>
  entries
    .map((entry) => entry.replace(/(\S+) (\S+) (\S+) (.*)/, '{:process $1, :type :$2, :f :$3, :value $4}'))
    .join('\n');
const read = (text: string) => readHistory(text, 'h');
const verdict = (text: string, initial: string | null = null) =>
  checkFile({ type: 'history', name: 'h', text, states: 1000, initial }).verdict.type;
const write = (value: string, end = 'ok') => [`0 invoke write ${value}`, `0 ${end} write ${value}`];
const append = (value: string, end = 'ok') => [`0 invoke append ${value}`, `0 ${end} append ${value}`];
const sees = (value: string, asked = 'nil') => [`1 invoke read ${asked}`, `1 ok read ${value}`];

describe('the Jepsen history reader', () => {
  const plain = edn(...write('1'), ...sees('1'));
  const lines = plain
    .replace(/:(\w+) /g, '"$1": ')
    .replace(/:(\w+)/g, '"$1"')
    .replace('nil', 'null');
  const array = `[${lines.replaceAll('\n', ',\n')}]`;

  it.each([
    ['EDN', plain],
    ['a vector', `[${plain}]`],
    ['a list with comments', `(${plain.replaceAll('\n', ' ; "}\r\n')} #_{:f :add})`],
    ['tagged records', plain.replaceAll('{', '#jepsen.history.Op{')],
    ['other fields', plain.replaceAll('{', '{:a ##Inf :b \\] :c #object[X 0x1f "\\"}"] :d #{1/2} :e #inst "x" ')],
    ['JSON Lines', lines],
    ['JSON', array],
  ])('the Jepsen reader reads %s', (_, text) => {
    expect(kindOf(text)).toBe('history');
    expect(read(text).calls.map(callText)).toEqual([
      'p0  put x = 1: done, from line 1 to line 2',
      'p1  get x: 1, from line 3 to line 4',
    ]);
  });

  it.each([
    ['a failed write is seen', 'violation', [...write('1', 'fail'), ...sees('1')]],
    [
      'appends are read in order',
      'linearizable',
      [...sees('""'), ...append('"a"'), ...append('" 1"'), ...sees('"a 1"')],
    ],
    ['an append happens twice', 'violation', [...append('"a"'), ...sees('"aa"')]],
    ['an unknown append happens late', 'linearizable', [...append('"a"', 'info'), ...write('"b"'), ...sees('"ba"')]],
    ['a list grows', 'linearizable', [...append('[7 1]'), ...append('[7 2]'), ...sees('[7 [1 2]]', '[7 nil]')]],
    ['elements of a list merge', 'violation', [...append('1'), ...append('2'), ...sees('[12]')]],
    ['a get of a missing key is empty', 'linearizable', ['0 invoke get nil', '0 ok get ""']],
    ['a put is lost', 'violation', ['0 invoke put "a"', '0 ok put "a"', '0 invoke get nil', '0 ok get ""']],
    ['a write is lost', 'violation', [...write('1'), ...sees('nil')]],
    ['an unknown write happens late', 'linearizable', [...write('1', 'info'), ...write('2'), ...sees('1')]],
    ['a cas fails that could succeed', 'linearizable', [...write('1'), '0 invoke cas [1 2]', '0 fail cas [1 2]']],
    ['a cas succeeds that must fail', 'violation', [...write('[7 1]'), '0 invoke cas [7 [2 3]]', '0 ok cas [7 [2 3]]']],
    ['keys are independent', 'linearizable', [...write('[1 1]'), ...write('[2 2]'), ...sees('[1 1]', '[1 nil]')]],
    ['one register holds pairs', 'violation', [...write('[1 1]'), ...write('[2 2]'), ...sees('[1 1]')]],
    ['keys are a field', 'linearizable', [...write('1 :key 1'), ...write('2 :key 2'), ...sees('1', 'nil :key 1')]],
    ['long numbers differ', 'violation', [...write('9007199254740993'), ...sees('9007199254740992')]],
    ['a number returns as a string', 'violation', [...write('1'), ...sees('"1"')]],
    ['maps are equal in any order', 'linearizable', [...write('{:a 1 :b #{1 2}}'), ...sees('{:b #{2 1} :a 1N}')]],
  ])('when %s, the verdict is %s', (_, expected, entries) => expect(verdict(edn(...entries))).toBe(expected));

  it('the Jepsen reader rejects a read without a value', () => {
    expect(() => read(plain.replace(/, :value 1\}$/, '}'))).toThrow('line 4: this read has no value');
  });

  it('the Jepsen reader reports a completion that is commented out, but not an operation that is merely open', () => {
    const [rest, last] = [plain.slice(0, plain.lastIndexOf('{')), plain.slice(plain.lastIndexOf('{'))];
    expect(read(`${rest}; no reply came`).gaps).toBeUndefined();
    for (const mark of [';', '#_'])
      expect(read(rest + mark + last).gaps).toEqual([expect.stringContaining('the read of line 3 never completes')]);
  });

  it('the Jepsen reader uses the given initial value', () => {
    expect([null, '0'].map((initial) => verdict(edn(...sees('0')), initial))).toEqual(['violation', 'linearizable']);
  });

  it('the Jepsen reader turns nemesis entries into timed faults', () => {
    const nemesis = (f: string) => [`:nemesis info ${f} nil`, `:nemesis info ${f} {"n1" #{"n2"}}`];
    const entries = [...nemesis('start-partition'), ...write('1'), ...nemesis('stop-partition')];
    expect(read(edn(...entries.map((entry, i) => `${entry} :time ${i * 1e6}`)))).toMatchObject({
      calls: [{ at: { invoked: 2000, returned: 3000 } }],
      faults: [{ kind: 'partition', from: 0, to: 4000 }],
    });
  });

  it('the Jepsen reader rejects a truncated file, unless the cut falls between entries outside a list', SLOW, () => {
    for (const text of [plain, plain.replaceAll('{', '#Op{'), `[${plain}]`, lines, array])
      for (let length = 15; length < text.length; length++) {
        const cut = text.slice(0, length).trimEnd();
        if (!cut.startsWith('[') && cut.endsWith('}')) continue;
        expect(() => read(cut)).toThrow(`h, line ${cut.split('\n').length}: the file ends inside`);
      }
  });

  it.each([
    [['2 invoke txn [[:r 1 nil]]'], 'line 5: the operation "txn" is not supported'],
    [['2 invoke cas [1 2)'], 'line 5: "[" is closed by ")"'],
    [['2 invoke cas 1'], 'line 5: a cas needs [old new], not 1'],
    [['2 invoke read nil :time'], 'line 5: this entry has a key without a value'],
    [['2 invoke read [1 nil]'], 'line 5: this read names a key'],
    [['2 ok read 1'], 'line 5: this read was never invoked'],
    [['2 done read 1'], 'line 5: type must be'],
    [['2 invoke read nil', '2 invoke read nil'], 'line 6: this process has not completed its read of line 5'],
    [['2 invoke write 1', '2 ok write 2'], 'line 6: this write completes with 2'],
    [['2 invoke write 1', '2 info write 2'], 'line 6: this write completes with 2'],
    [['2 invoke write 2 :key 7'], 'line 1: this write has no key, but the write of line 5 has one'],
    [
      ['2 invoke read nil :time 50', '2 ok read 1 :time 60', '3 invoke read nil :time 1', '3 ok read 1 :time 2'],
      'line 8: by its time, this comes before line 5',
    ],
    [['2 invoke read nil :index 9', '2 ok read 1 :index 8'], 'line 6: index 8 follows index 9'],
  ])('the Jepsen reader rejects %j', (entries, message) =>
    expect(() => read(`${plain}\n${edn(...entries)}`)).toThrow(message),
  );
});
