import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, describe, expect, it, vi } from 'vitest';
import { UsageError } from '#session/terminal/options/values.ts';
import { readArguments } from '#entry/cli/arguments.ts';
import { exportCommand } from '#entry/cli/export/options.ts';
import { exportRun } from '#entry/cli/export/export.ts';
import { formatNames } from '#view/exports/formats.ts';
import { replayCommand } from '#entry/cli/replay/options.ts';
import { replay } from '#entry/cli/replay/replay.ts';
import { runFileText } from '#cluster/run-file/run-file.ts';
import { logGroups } from '#view/text/log.ts';
import { shortRunFile } from '#test/support/run-files.ts';
import { SLOW } from '#test/support/tiers.ts';

const UNTIL = 4_000_000;
const run = shortRunFile(7, UNTIL);
let folder = '';
let file = '';
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'synod-export-'));
  file = join(folder, 'short.synod');
  writeFileSync(file, runFileText(run));
});
afterAll(() => rmSync(folder, { recursive: true }));
afterEach(() => void vi.restoreAllMocks());

async function printed(work: () => Promise<number>): Promise<string> {
  let text = '';
  vi.spyOn(process.stdout, 'write').mockImplementation((chunk) => ((text += String(chunk)), true));
  expect(await work()).toBe(0);
  return text;
}

const exported = (...args: readonly string[]) => printed(() => exportRun(exportCommand.read([file, ...args])));

describe('synod export', () => {
  it('synod export parses a file, a format and filters', () => {
    const usual = {
      type: 'export',
      file: 'a.synod',
      format: 'csv',
      branch: null,
      cluster: null,
      only: logGroups,
      stretch: { from: 0, until: Infinity },
      untilEvent: null,
      out: null,
      overwrite: false,
      step: null,
    };
    expect(readArguments(['export', 'a.synod', '--format', 'csv'])).toEqual(usual);
    expect(
      readArguments([
        'export',
        'a.synod',
        '--format',
        'csv',
        '--only',
        'faults,checks',
        '--until-event',
        '9',
        '--branch',
        'B',
        '--out',
        'a.csv',
      ]),
    ).toEqual({ ...usual, only: ['faults', 'checks'], untilEvent: 9, branch: 'B', out: 'a.csv' });
    expect(readArguments(['export', 'a.synod', '--format', 'mermaid'])).toMatchObject({
      only: ['messages', 'decisions', 'faults', 'requests', 'checks'],
    });
    expect(() => readArguments(['export', '--format', 'csv'])).toThrow('missing required argument');
    expect(() => readArguments(['export', 'a', 'b', '--format', 'csv'])).toThrow('too many arguments');
    expect(() => readArguments(['export', 'a.synod'])).toThrow(
      '--format is missing: it must be one of jsonl, csv, shiviz, mermaid, plantuml',
    );
    expect(() => readArguments(['export', 'a.synod', '--format', 'pdf'])).toThrow('results-markdown, page, not "pdf"');
  });

  it('synod export writes the same events as replay --json', SLOW, async () => {
    const lines = (await printed(() => replay(replayCommand.read([file, '--json', '--no-require-complete'])))).split(
      '\n',
    );
    expect(await exported('--format', 'jsonl')).toBe(`${lines.slice(1, -2).join('\n')}\n`);
  });

  it('synod export writes a CSV row for each event', async () => {
    const [head, first, ...rows] = (await exported('--format', 'csv')).trimEnd().split('\n');
    expect(head).toBe('seq,seconds,type,group,nodes,text');
    expect(first).toBe('0,0,start,faults,n1,n1 started');
    expect(rows).toHaveLength(run.end.seq - 1);
    expect(rows.find((row) => row.includes('heron'))).toContain(
      String.raw`,0.1,request,requests,n1,"you asked n1: propose ""heron \""blue\"" \u2028 ` + '\ufffd',
    );
  });

  it('synod export stops at --until-event and writes to the --out file', async () => {
    const out = join(folder, 'some.csv');
    expect(await exported('--format', 'csv', '--until-event', '7', '--out', out)).toBe('');
    expect(readFileSync(out, 'utf8').split('\n')).toHaveLength(9);
  });

  it('synod export exports only the time range from --from to --until', SLOW, async () => {
    const times = (text: string): number[] =>
      text
        .trimEnd()
        .split('\n')
        .slice(1)
        .map((line) => Number(line.split(',')[1]));
    const all = times(await exported('--format', 'csv'));
    const some = times(await exported('--format', 'csv', '--from', '0.1', '--until', '0.3'));
    expect(some).toEqual(all.filter((at) => at >= 0.1 && at <= 0.3));
    expect(some.length).toBeGreaterThan(3);
    expect(() => exportCommand.read([file, '--format', 'csv', '--from', '3', '--until', '2'])).toThrow(
      '3 s is not before 2 s',
    );
    expect(() => exportCommand.read([file, '--format', 'csv', '--from', 'noon'])).toThrow(
      'a time such as 500ms, not "noon"',
    );
  });

  it('synod export rejects a run that does not replay exactly, and writes no file', async () => {
    const other = join(folder, 'other.synod');
    const out = join(folder, 'other.csv');
    const { header } = run.run;
    writeFileSync(other, runFileText({ ...run, run: { ...run.run, header: { ...header, seed: header.seed + 1 } } }));
    const wrong = exportRun(exportCommand.read([other, '--format', 'csv', '--out', out]));
    await expect(wrong).rejects.toThrow(UsageError);
    await expect(wrong).rejects.toThrow('synod replay other.synod says where');
    expect(() => readFileSync(out)).toThrow('ENOENT');
  });

  it.each(formatNames)('synod export produces identical %s output each time', async (format) => {
    const text = await exported('--format', format, '--until-event', '500');
    expect(text).toBe(await exported('--format', format, '--until-event', '500'));
    expect(text.length).toBeGreaterThan(format.startsWith('results-') ? 250 : 1000);
  });
});

describe('ShiViz vector clocks', () => {
  /** Parses the export with the default regular expression of ShiViz. */
  const events = async (...args: readonly string[]) =>
    [...(await exported('--format', 'shiviz', ...args)).matchAll(/(?<event>.*)\n(?<host>\S*) (?<clock>{.*})/g)].map(
      ({ groups }) => {
        return {
          text: groups!.event!,
          host: groups!.host!,
          clock: JSON.parse(groups!.clock!) as { readonly [host: string]: number },
        };
      },
    );

  it.each([
    ['all', []],
    ['decisions only', ['--only', 'decisions']],
  ])('clocks count from 1 per host and refer only to exported events: %s', async (_case, args) => {
    const counts = new Map<string, number>();
    const all = await events(...args);
    expect(all.length).toBeGreaterThan(20);
    const wrong = all.filter(({ host, clock }) => {
      counts.set(host, (counts.get(host) ?? 0) + 1);
      const isKnown = Object.entries(clock).every(([other, time]) => time <= (counts.get(other) ?? 0));
      return clock[host] !== counts.get(host) || !isKnown;
    });
    expect(wrong).toEqual([]);
  });

  it("a learner's clock follows the clocks of the votes that it learned from", async () => {
    const all = await events();
    const learned = all.find(({ text }) => text.includes('learned that'))!;
    const [, value, holders] = /that (".*") is .* by (.*)$/.exec(learned.text)!;
    for (const node of holders!.split(/, | and /)) {
      const vote = all.find(
        ({ host, text }) => host === node && text.startsWith(`${node} saved`) && text.includes(`= ${value}`),
      )!;
      expect(learned.clock[node]).toBeGreaterThanOrEqual(vote.clock[node]!);
    }
  });
});

describe('sequence diagrams', () => {
  it('a diagram has an arrow for each delivered or lost packet', async () => {
    const text = await exported('--format', 'mermaid');
    expect(text).toMatch(/^sequenceDiagram\n {2}participant n1\n {2}participant n2\n {2}participant n3\n/);
    const rows = (await exported('--format', 'csv')).split('\n').map((row) => row.split(',')[2]);
    const count = (type: string) => rows.filter((row) => row === type).length;
    expect(text.match(/^ {2}n\d->>n\d: /gm)).toHaveLength(count('deliver'));
    expect(text.match(/^ {2}n\d-xn\d: .*\(lost /gm)).toHaveLength(count('lost'));
    expect(text).toContain('Note over n1,n3: the network is partitioned');
    expect(text).toContain('Note over n2: n2 crashed');
  });

  it('diagram syntax in values is escaped', async () => {
    const odd = shortRunFile(9, UNTIL);
    const value = 'a; b #1 <b>%%{init}%% **bold** [[x]] style:#a;';
    const journal = odd.run.journal.map((entry) =>
      'value' in entry.command && entry.command.type === 'propose'
        ? { ...entry, command: { ...entry.command, value } }
        : entry,
    );
    writeFileSync(file, runFileText({ ...odd, run: { ...odd.run, journal }, digest: null, marks: [] }));
    const mermaid = (await exported('--format', 'mermaid', '--until-event', '300'))
      .split('\n')
      .filter((line) => line.includes('init'));
    expect(mermaid.length).toBeGreaterThan(0);
    for (const line of mermaid)
      expect(line.replaceAll(/#\d+;/g, '').slice(line.indexOf(':') + 1)).not.toMatch(/[#;<>%:]/);
    const plantuml = (await exported('--format', 'plantuml', '--until-event', '300'))
      .split('\n')
      .filter((line) => line.includes('init'));
    expect(plantuml.length).toBe(mermaid.length);
    for (const line of plantuml)
      expect(line.replaceAll(/<U\+[\dA-F]{4}>/g, '').split(' : ')[1]).not.toMatch(/\*\*|[<>%[\]]/);
  });
});
