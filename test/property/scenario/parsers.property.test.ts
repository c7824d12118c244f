// @module-tag slow
/** On mistyped input, each parser returns a value or throws a readable `Refusal`. */
import { describe, expect, test } from 'vitest';
import { parseSecondInstance } from '#electron/main/launch/second-instance.ts';
import { readOptions } from '#electron/main/launch/options.ts';
import { readHistory } from '#cluster/checks/linearizability/read-file.ts';
import { readArguments } from '#entry/cli/arguments.ts';
import { readJson } from '#cluster/run-file/json.ts';
import { fileText } from '#session/files/file-text.ts';
import { createRandom, nextInteger, nextItem, type Random } from '#util/random.ts';
import { Refusal } from '#util/refusal.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { conditionForms, readCondition } from '#scenario/expectations/conditions.ts';
import { expectationForms, readExpectation } from '#scenario/expectations/expectations.ts';
import { rate, rateText, share, shareText, timeUs } from '#scenario/quantity.ts';
import { timeText } from '#util/format.ts';

const TEXTS = 3000;
const pieces = [
  ...'0123456789 \t\n"\'\\{}[]()<>:;,.-+%=/*#&|!?@_~^$',
  ...[
    'n1',
    'n99',
    'after',
    'within',
    'chosen',
    'never',
    'null',
    'true',
    '1e999',
    '-0',
    '__proto__',
    '\0',
    '\u202e',
    '🌱',
    'é',
    '\ud800',
    '--',
    '--seed',
    '999999999999999999',
  ],
];

function mistyped(random: Random, text: string): string {
  let given = text;
  for (let times = nextInteger(random, 1, 4); times > 0; times--) {
    const at = nextInteger(random, 0, given.length);
    const end = at + nextInteger(random, 0, 4);
    const put = nextInteger(random, 0, 5) === 0 ? given.slice(at, at + 20).repeat(2) : nextItem(random, pieces);
    given = given.slice(0, at) + put + given.slice(end);
  }
  return given;
}

const vocabulary = { protocol: protocolNamed('multipaxos'), nodes: [1, 2, 3], clients: 2 };
const history =
  '{"synod":"history","operations":[{"client":1,"begin":0,"end":5,"operation":{"type":"put","key":"x","value":"1"},"result":{"type":"done"}}]}';
const limits = { name: 'a', line: 1, listMax: 100 };
const words = (text: string): string[] => text.split(' ');

const parsers: [string, readonly string[], (text: string) => unknown][] = [
  ['JSON', ['{"a":[1,2.5e3,"\\u0041\\n",null,true,{"b":{}}],"c":-1}', history], (text) => readJson(text, limits)],
  ['conditions', conditionForms, (text) => readCondition(text, vocabulary)],
  ['expectations', expectationForms, (text) => readExpectation(text, vocabulary)],
  ['histories', [history], (text) => readHistory(text, 'a.json')],
  [
    'the command line',
    [
      'run a.yaml --seed 1 --until 30 --out x',
      'fuzz --runs 10 --mutant x',
      'check a.json --svg b.svg',
      'explore --nodes 3',
    ],
    (text) => readArguments(words(text)),
  ],
  [
    'the options of the window',
    ['a.yaml --seed 7', '--nodes=3 --protocol paxos --clients 2'],
    (text) => readOptions(words(text)),
  ],
  [
    'what a second start hands over',
    [Buffer.from('{"args":["a.yaml"],"folder":"/"}').toString('base64')],
    (text) => parseSecondInstance({ start: text }, [text], text, false),
  ],
];

test.each(parsers)('the parser of %s accepts mistyped input or refuses it with a sentence', (_name, sound, parse) => {
  const random = createRandom(0x9a45e);
  for (let index = 0; index < TEXTS; index++) {
    const text = mistyped(random, nextItem(random, sound));
    try {
      parse(text);
    } catch (error) {
      if (!(error instanceof Refusal)) throw new Error(`on ${JSON.stringify(text)}`, { cause: error });
      expect(error.message, text).toMatch(/\S{2}.*\s.*\S{2}/s);
    }
  }
});

describe('round trips', () => {
  const random = createRandom(0x9a45f);

  test('JSON values survive formatting and parsing', () => {
    const value = (depth: number): unknown => {
      const kind = nextInteger(random, 0, depth === 0 ? 3 : 5);
      if (kind === 0) return nextInteger(random, -1e9, 1e9) / 8 || 0;
      if (kind === 1) return nextItem(random, [null, true, false]);
      if (kind < 4) return Buffer.from(mistyped(random, 'text')).toString();
      const list = Array.from({ length: nextInteger(random, 0, 4) }, () => value(depth - 1));
      return kind === 4 ? list : Object.fromEntries(list.map((one, index) => [`k${index}`, one]));
    };
    for (let index = 0; index < TEXTS; index++) {
      const given = value(4);
      expect(readJson(JSON.stringify(given), limits)).toEqual(given);
    }
  });

  test('times, shares and rates survive formatting and parsing', () => {
    for (let index = 0; index < TEXTS; index++) {
      const us = nextInteger(random, 0, 10 ** nextInteger(random, 1, 10));
      expect(timeUs(timeText(us))).toBe(us);
      const probability = nextInteger(random, 0, 1000) / 1000;
      expect(share(shareText(probability))).toBeCloseTo(probability, 12);
      const bytes = nextInteger(random, 1, 1_000_000);
      expect(rate(rateText(bytes))).toBe(bytes);
    }
  });

  test('UTF-8 and UTF-16 files are decoded, and invalid bytes are refused', () => {
    for (let index = 0; index < TEXTS; index++) {
      // Buffer replaces lone surrogates, which no editor saves.
      const text = Buffer.from(`synod: 1 ${mistyped(random, 'Übungen – 共識 🌱')}`.replaceAll('\0', '')).toString();
      const utf16 = Buffer.from(`\ufeff${text}`, 'utf16le');
      for (const bytes of [Buffer.from(text), Buffer.from(`\ufeff${text}`), utf16, Buffer.from(utf16).swap16()])
        expect(fileText(bytes)).toBe(text);
      const broken = Buffer.concat([Buffer.from(text), Buffer.from([nextInteger(random, 0x80, 0xff)])]);
      expect(() => fileText(broken)).toThrow(Refusal);
    }
  });
});
