import { expect, test } from 'vitest';
import { findCommand, readArguments } from '#entry/cli/arguments.ts';
import { extensionWarnings } from '#entry/cli/output-names.ts';

const read = (line: string) => readArguments(line.split(' '));
const warningsOf = (line: string) => extensionWarnings(findCommand(line.split(' ')[0])!, read(line));

test.each([
  ['run --out x.HTML', '--out - | synod export - --out x.HTML'],
  ['run --out x.yaml', 'ends in .synod'],
  ['compare blocked --out x.csv', 'move that folder away and use --csv > x.csv'],
  ['compare blocked --out x.svg', '--svg x.svg'],
  ['compare blocked --svg x.png', 'writes SVG'],
  ['check a --svg x.pdf', 'writes SVG'],
  ['fuzz --out x.json', '--json > x.json'],
  ['explore --out x.synod', 'as a folder'],
  ['atlas --out x.svg', 'as a folder'],
])("%s warns about the output file's extension", (line, advice) => {
  expect(warningsOf(line)).toEqual([expect.stringContaining(advice)]);
});

test.each([
  'run --out x.synod',
  'run --out x.json',
  'run --out -',
  'export a --out x.csv',
  'compare blocked --out week.2 --svg x.SVG',
  'library',
])("%s gives no warning about the output file's name", (line) => {
  expect(warningsOf(line)).toEqual([]);
});

test.each([
  ['export a --out x.png', 'there is no format for .png'],
  ['compare blocked --seeds 2 --out x.csv', '--csv > FILE'],
])("%s is refused with advice about the output file's name", (line, advice) => {
  expect(() => read(line)).toThrow(advice);
});
