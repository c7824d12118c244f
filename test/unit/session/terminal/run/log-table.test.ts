import { expect, it } from 'vitest';
import { RunReport } from '#session/terminal/run/report.ts';
import { libraryText } from '#scenario/library.ts';
import { LOG_START } from '#test/support/events.ts';
import { played, runOf } from '#test/support/scenarios.ts';

function report(scenario: string | object) {
  const run = runOf(
    typeof scenario === 'string' ? scenario : JSON.stringify({ synod: 1, title: 'T', protocol: 'raft', ...scenario }),
  );
  let text = '';
  const made = new RunReport(run.header, {
    title: '',
    json: false,
    only: [],
    expected: null,
    write: (more) => (text += more),
  });
  made.events(played(run).scheduler.log.since(LOG_START)!);
  made.end({ at: 0, digest: null });
  expect(text.split('\n').filter((line) => line.length > 100)).toEqual([]);
  return { text, steps: made.summary({ at: 0, digest: null }).steps! };
}

it('figure 8 has the logs of the paper, and tells the term of an entry from that of its commit', () => {
  const { text, steps } = report(libraryText('trace-figure-8'));
  const logs = (step: number) =>
    steps[step - 1]!.servers!.map(({ log }) => log.map(({ round }) => round).join('')).join(' ');
  expect([2, 4, 8].map(logs)).toEqual(['12 12 1 1 1', '12 12 1 1 13', '124 12 12 1 13']);
  expect(text).toContain('in 2: "no-op", of term 3, committed in term 5 by');
  expect(text).toContain('in 3: "no-op", term 5, appended by');
});

it('shows gaps, and tells equal operations of two clients apart', () => {
  expect(report(libraryText('trace-gap')).text).toMatch(/\[2\] +1\.1 put y = 2 +\(gap\)\n/);
  expect(report(libraryText('trace-next-id')).text).toMatch(/1\.1 c1’s begin +2\.5 c2’s begin/);
});

it('folds a long log, and keeps the rows that the step has changed', () => {
  const log = [...Array<number>(20).fill(1), ...Array.from({ length: 20 }, (_, at) => at + 2)];
  const { text } = report({ nodes: 3, given: { n1: { log } }, trace: ['n1 wins', 'n1 replicates 22 to n2'] });
  const rows = text.slice(text.indexOf('n1 replicates')).match(/(?<=\[)[\d–]+/g);
  expect(rows).toEqual(['1–20', '21', '22', '23', '24–38', '39', '40', '41']);
  expect(text).toMatch(/t1 ×20 +t1 ×20\n/);
});

it.each([5, 9])('fits %i servers with long names and values', (count) => {
  const names = Array.from({ length: count }, (_, at) => `Data-centre-no-${at}`);
  const trace = ['n1 wins', `n1 writes x = ${'long'.repeat(40)}7`, 'n1 replicates to all'];
  const { text } = report({ names, trace });
  expect(text.slice(text.indexOf('replicates')).match(/t1 put \S+7/g)).toHaveLength(count);
  expect(text.match(/ role /g)).toHaveLength(trace.length * Math.ceil(count / 5));
});

it('gives a transaction its zxid, whose counter starts again in each epoch', () => {
  const trace = ['n3 wins', 'n3 writes x = 1', 'all talk', 'n3 crashes', 'n2 wins', 'n2 writes x = 2'];
  const { text, steps } = report({ protocol: 'zab', nodes: 3, trace });
  expect(text).toContain('n2 appends transaction (2, 1) at index 2');
  expect(text).toMatch(/\[2\] +\(2,1\) put x = 2/);
  expect(steps.at(-1)!.servers![1]!.log[1]).toMatchObject({ slot: 2, round: 2, counter: 1 });
});

it('names every member in a narrow cell', () => {
  const { text } = report({ nodes: 5, trace: ['n1 wins', 'all talk', 'n1 is asked to remove n3'] });
  expect(text).toMatch(/\[2\] +t1 members n1 n2\n +n4 n5\n/);
});
