import { expect, test } from 'vitest';
import { printable, visibleText } from '#util/printable.ts';
import { RunReport } from '#session/terminal/run/report.ts';
import { logGroups } from '#view/text/log.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { createHeader } from '#cluster/setup/run.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { escaped } from '#view/picture/svg.ts';
import { handoutPage } from '#view/stage/film/page.ts';

const nasty = 'a\u001b[2J\u009b1m\r\nEnded at 00:00.000\u202eb';

test('printable escapes control characters as JSON does, so JSON output keeps its meaning', () => {
  expect(printable('\u001b[31mred\u0007\tä🌱\n')).toBe('\\u001b[31mred\\u0007\tä🌱\n');
  expect(JSON.parse(printable(JSON.stringify({ nasty })))).toEqual({ nasty });
});

test('titles, values and errors cannot control the terminal or fake report lines', () => {
  const header = createHeader(protocolNamed('paxos'), { nodes: 3, seed: 1 });
  const cluster = new InlineCluster(header);
  const mark = cluster.scheduler.log.mark();
  cluster.command({ type: 'propose', node: 1, value: nasty });
  cluster.runUntil(3_000_000);
  let output = '';
  const report = new RunReport(header, {
    title: nasty,
    json: false,
    only: logGroups,
    expected: null,
    write: (text) => (output += text),
  });
  report.begin();
  report.events(cluster.scheduler.log.since(mark)!);
  report.problem('Strange', nasty);
  report.end({ at: 3_000_000, digest: cluster.digest });
  expect(output).toContain('"a\\u001b[2J\\u009b1m\\u000d\\nEnded at 00:00.000\\u202eb"');
  expect(output).not.toMatch(/(?!\n)\p{Cc}|\u202e/u);
  expect(output.split('\n').filter((line) => line.startsWith('Ended at'))).toHaveLength(1);
});

test('the window and pictures escape every control character and direction control', () => {
  const codes = '0000 0007 001b 007f 0085 061c 200e 200f 2028 2029 202a 202b 202c 202d 202e 2066 2067 2068 2069';
  for (const code of codes.split(' '))
    for (const show of [visibleText, escaped])
      expect(show(`a${String.fromCodePoint(parseInt(code, 16))}b`)).toBe(`a\\u${code}b`);
  expect(visibleText('שלום\u202e')).toBe('שלום\\u202e');
});

test('right-to-left writing, emoji and line breaks stay as typed', () => {
  for (const text of ['שלום (1)\u200f', 'می\u200cخواهم', '👩\u200d👩\u200d👧 ❤\ufe0f 🇺🇦', 'a\tb\r\nc\n'])
    expect(visibleText(text)).toBe(text);
});

test('the texts that a handout’s player inserts are escaped too', () => {
  const page = printable(handoutPage('', [{ name: nasty, notes: [{ text: nasty }], results: '' }] as never));
  const [reel] = JSON.parse(/id="data">(.*?)<\/script>/.exec(page)![1]!);
  expect(reel.name + reel.notes[0].text).not.toMatch(/(?![\r\n])\p{Cc}|\u202e/u);
});
