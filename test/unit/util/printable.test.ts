import { expect, test } from 'vitest';
import { printable } from '#util/printable.ts';
import { RunReport } from '#session/terminal/run/report.ts';
import { logGroups } from '#view/text/log.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { createHeader } from '#cluster/setup/run.ts';
import { protocolNamed } from '#protocols/kits.ts';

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
