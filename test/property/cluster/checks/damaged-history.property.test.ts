/** The law Evidence for history files: whatever happens to one row of a history with a stale read, it does not pass. */
import { describe, expect, it } from 'vitest';
import { parseOptions } from '#entry/library/options.ts';
import { exitCodeFor, EXIT_OK, EXIT_USAGE, EXIT_VIOLATION } from '#session/launch/exit-codes.ts';
import { checkDefinition } from '#session/terminal/check/definition.ts';
import { judgeHistory } from '#session/terminal/check/judge.ts';
import { createRandom, nextInteger, nextItem, type Random } from '#util/random.ts';
import { Refusal } from '#util/refusal.ts';
import { breadth } from '#test/support/breadth.ts';

interface Entry {
  readonly process: number;
  readonly type: string;
  readonly f: string;
  readonly value: number | readonly number[] | null;
}

/** Any two values differ in both digits, so no single change makes a stale read a fresh one. */
const [OLD, NEW, OTHER] = [11, 22, 33];

/** Ends with a read of `read`, which is stale unless it is `NEW`. */
function entriesOf(random: Random, read: number): Entry[] {
  const pair = (process: number, f: string, value: Entry['value'], type = 'ok'): Entry[] => [
    { process, type: 'invoke', f, value: f === 'read' ? null : value },
    { process, type, f, value },
  ];
  const [writer, reader] = [nextInteger(random, 0, 3), nextInteger(random, 0, 3)];
  const fillers = [[], pair(4, 'read', OLD), pair(15, 'write', OTHER, 'info'), pair(6, 'cas', [OTHER, OLD], 'fail')];
  const write = pair(writer, 'write', NEW);
  write.splice(nextInteger(random, 0, 1), 0, ...nextItem(random, fillers));
  return [...pair(writer, 'write', OLD), ...write, ...pair(reader, 'read', read)];
}

const ednOf = (value: Entry['value']): string =>
  typeof value === 'number' ? String(value) : value === null ? 'nil' : `[${value.join(' ')}]`;
const rowOf = ({ process, type, f, value }: Entry): string => `${process}\t:${type}\t:${f}\t${ednOf(value)}`;
const mapOf = ({ process, type, f, value }: Entry, more = ''): string =>
  `{:process ${process}, :type :${type}, :f :${f}, :value ${ednOf(value)}${more}}`;

/** A file is its rows, with other text before, between and after them. */
interface Format {
  readonly rows: (entries: readonly Entry[]) => string[];
  readonly head?: string;
  readonly between?: string;
  readonly tail?: string;
}

const FORMATS: Record<string, Format> = {
  'a table': { rows: (entries) => entries.map(rowOf) },
  'a table without colons': { rows: (entries) => entries.map((entry) => rowOf(entry).replaceAll('\t:', ' ')) },
  'an old log': {
    rows: (entries) => entries.map((entry) => `INFO  jepsen.util - ${rowOf(entry)}`),
    head: 'INFO  jepsen.core - Worker 0 starting\n',
    between: '\nINFO  jepsen.util - :nemesis\t:info\t:start\tnil\n',
    tail: '\nINFO  jepsen.core - Analyzing\nLinearizable prefix was:\n',
  },
  "today's log": {
    rows: (entries) =>
      entries.map((entry) => `2026-08-01 10:00:00,100{GMT}\tINFO\t[jepsen worker 0] jepsen.print: ${rowOf(entry)}`),
    between: '\n2026-08-01 10:00:00,100{GMT}\tWARN\t[main] my.db: slow\n\tat my.db(db.clj:1)\n',
  },
  'a log of another logger': { rows: (entries) => entries.map((entry) => `[history] ${rowOf(entry)}`) },
  EDN: { rows: (entries) => entries.map((entry, at) => mapOf(entry, `, :time ${at * 1000}, :index ${at}`)) },
  'EDN with keys': { rows: (entries) => entries.map((entry) => mapOf(entry, ', :key "k"')), head: '[', tail: ']\n' },
  'JSON Lines': { rows: (entries) => entries.map((entry) => JSON.stringify(entry)) },
  JSON: {
    rows: (entries) => entries.map((entry) => JSON.stringify(entry)),
    head: '[\n',
    between: ',\n',
    tail: '\n]\n',
  },
  // An operation has one row here, so a changed key gives a valid history. The second write keeps the read stale.
  "Synod's format": {
    rows: (entries) =>
      [`put x = ${OLD}`, `put x = ${NEW}`, `put x = ${NEW}`, 'get x'].map((operation, at) => {
        const result = operation === 'get x' ? entries.at(-1)!.value : 'done';
        const [client, invoked] = [at < 3 ? 'c' : 'd', at < 3 ? 2 * at : 999];
        return JSON.stringify({ client, operation, result, invoked, returned: invoked + 1 });
      }),
    head: '{"format": "synod-history", "version": 1, "operations": [\n',
    between: ',\n',
    tail: '\n]}\n',
  },
};

const CHARACTERS = [...'x0129 \t\n:;,#_"\\[]{}-\0\u2028'];
const WORDS = ['oops', 'INFO', 'nil', ':ok', ':nemesis', '7', '...', '#tag', 'analysis'];

/** Returns the file with one row damaged, or cut off within one row. */
function damaged(random: Random, { head = '', between = '\n', tail = '\n' }: Format, rows: string[]): string {
  // The last row, which has the stale value, matters most.
  const index = Math.min(nextInteger(random, 0, rows.length + 2), rows.length - 1);
  const row = rows[index]!;
  const [before, after] = [
    head + [...rows.slice(0, index), ''].join(between),
    ['', ...rows.slice(index + 1)].join(between) + tail,
  ];
  const at = nextInteger(random, 0, row.length - 1);
  const spliced = (length: number, text: string) => before + row.slice(0, at) + text + row.slice(at + length) + after;
  return nextItem(random, [
    () => spliced(1, ''),
    () => spliced(1, nextItem(random, CHARACTERS)),
    () => spliced(0, nextItem(random, CHARACTERS)),
    () => spliced(0, ` ${nextItem(random, WORDS)} `),
    () => before + row.slice(0, Math.max(at, 2)) + after,
    () => before + row.slice(0, Math.max(at, 2)),
    () => before.trimEnd() + row + after,
  ])();
}

const OPTIONS = parseOptions(checkDefinition, [], ['history']);

async function exitCodeOf(text: string): Promise<number> {
  try {
    return exitCodeFor((await judgeHistory(text, OPTIONS, new AbortController().signal))!.conclusion);
  } catch (error) {
    if (error instanceof Refusal) return EXIT_USAGE;
    throw error;
  }
}

describe.each(Object.entries(FORMATS))('a history as %s', (_, format) => {
  const { head = '', between = '\n', tail = '\n' } = format;

  it('passes with a fresh read, and fails with a stale one', async () => {
    for (let seed = 1; seed <= 10; seed++) {
      const codeWith = (read: number) =>
        exitCodeOf(head + format.rows(entriesOf(createRandom(seed), read)).join(between) + tail);
      expect([await codeWith(NEW), await codeWith(OLD)], `seed ${seed}`).toEqual([EXIT_OK, EXIT_VIOLATION]);
    }
  });

  it('never passes with a stale read and a damaged row', async () => {
    const passed: string[] = [];
    for (let seed = 1; seed <= breadth(200, 3000); seed++) {
      const random = createRandom(seed);
      const text = damaged(random, format, format.rows(entriesOf(random, OLD)));
      if ((await exitCodeOf(text)) === EXIT_OK) passed.push(`seed ${seed}: ${JSON.stringify(text)}`);
    }
    expect(passed.slice(0, 3)).toEqual([]);
  });
});
