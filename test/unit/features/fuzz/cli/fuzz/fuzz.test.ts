import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, test, vi } from 'vitest';
import { SLOW } from '#test/support/tiers.ts';
import { UsageError } from '#session/terminal/options/values.ts';
import { helpText, readArguments } from '#entry/cli/arguments.ts';
import { mergeShards } from '#features/fuzz/cli/fuzz/fuzz.ts';
import { fuzzCommand, type FuzzOptions } from '#features/fuzz/cli/fuzz/options.ts';
import {
  describeFinding,
  describeSummary,
  endingOf,
  findingLine,
  summaryOf,
  type FuzzSummary,
} from '#features/fuzz/cli/fuzz/report.ts';
import { fuzzShards, mergedSummary, optionsForResume, shardRequestOf } from '#features/fuzz/cli/fuzz/shard.ts';
import { parseShard, wholeJob } from '#session/terminal/jobs/shards.ts';
import { fuzzJob } from '#features/fuzz/fuzz-job.ts';
import { runJobInline } from '#test/support/jobs.ts';

const usual = {
  type: 'fuzz',
  protocol: 'paxos',
  mutant: null,
  runs: 1000,
  seed: 1,
  nodes: null,
  shrink: true,
  shard: null,
  out: null,
  json: false,
};

test('fuzz without options uses the defaults', () => expect(readArguments(['fuzz'])).toMatchObject(usual));

test.each([
  [['--protocol', 'multipaxos', '--runs', '5', '--seed', '9'], { protocol: 'multipaxos', runs: 5, seed: 9 }],
  [['--mutant', 'quorum-of-one', '--nodes', '3', '--no-shrink'], { mutant: 'quorum-of-one', nodes: 3, shrink: false }],
  [['--shard', '2/3', '--out', 'found', '--json'], { shard: { index: 2, of: 3 }, out: 'found', json: true }],
  [[], { plan: 'full' }],
  [['--seed', '1'], { plan: 'full' }],
  [['--seed', '1', '--plan', 'deep'], { plan: 'deep' }],
  [['--plan', 'basic', '--only', 'Agreement'], { plan: 'basic', only: ['Agreement'] }],
  [['--threads', '2'], { threads: 2 }],
])('fuzz %j is parsed', (args, options) => expect(fuzzCommand.read(args)).toMatchObject({ ...usual, ...options }));

test.each([
  [12, '--seed 3', 'full'],
  [11, '--seed 3', 'basic'],
  [11, '--seed 3 --plan full', 'full'],
  [11, '--runs 9', 'full'],
  [5, '--seed 3', 'basic'],
  [5, '--runs 9', 'deep'],
])('a resume folder of engine %i continues %s with the plan %s', (engine, args, plan) => {
  const options = fuzzCommand.read(args.split(' ')) as FuzzOptions;
  expect(optionsForResume({ folder: 'progress', engine, build: null }, options).plan).toBe(plan);
});

test('--list-mutants and --merge are parsed as separate commands', () => {
  expect(fuzzCommand.read(['--list-mutants', '--json'])).toEqual({ type: 'list-mutants', protocol: null, json: true });
  expect(fuzzCommand.read(['--merge', 'a.json', 'b.json'])).toEqual({
    type: 'fuzz-merge',
    files: ['a.json', 'b.json'],
    demands: expect.objectContaining({ requireComplete: true }),
    json: false,
  });
});

test.each([
  [['--runs', '0'], '--runs must be a whole number from 1 to 4294967295, not "0"'],
  [['--seed', '4294967295', '--runs', '2'], 'there are no 2 seeds from 4294967295'],
  [['--mutant', 'zap'], '--mutant: paxos has none called "zap"; there are quorum-of-one'],
  [['--protocol', 'zap'], '--protocol must be one of paxos'],
  [['--nodes', '16'], '--nodes must be a whole number from 1 to 15'],
  [['--shard', '0/3'], '--shard must be I/N, the I-th of N parts from 1/N to N/N, not "0/3"'],
  [['--shard', '4/3'], '--shard must be I/N'],
  [['--shard', '1/3', '--runs', '2'], '--shard: 2 runs cannot be split into 3 parts'],
  [['--plan', 'deeper'], '--plan must be one of full, deep, basic, not "deeper"'],
  [['--plan', 'basic', '--only', 'MessageCost'], 'the basic plan has no check "MessageCost" for paxos'],
  [['--threads', '0'], '--threads must be a whole number from 1'],
  [['a.yaml'], 'synod fuzz takes no file, not a.yaml; --merge does'],
  [['--merge'], '--merge needs the results of the shards'],
])('the command line %j is refused', (args, message) => {
  expect(() => fuzzCommand.read(args)).toThrow(UsageError);
  expect(() => fuzzCommand.read(args)).toThrow(message);
});

test('the help text names every option', () => {
  const names = ['runs', 'seed', 'mutant', 'nodes', 'no-shrink', 'shard', 'out', 'threads', 'merge', 'list-mutants'];
  for (const name of names) expect(helpText('fuzz')).toMatch(new RegExp(`--${name}[ \\n]`));
});

describe('shards', () => {
  const options: FuzzOptions = {
    ...usual,
    type: 'fuzz',
    plan: 'deep',
    threads: 1,
    mutant: 'disk-lost-at-restart',
    runs: 70,
    shrink: false,
  };

  function fuzzSummaryFor(given: FuzzOptions): FuzzSummary {
    const { findings, result } = runJobInline(fuzzJob(shardRequestOf(given)));
    return summaryOf(
      given,
      result,
      findings.map((finding) => findingLine(options, finding, null, null)),
      2,
    );
  }
  const readSummary = (text: string, name: string) => parseShard(fuzzShards, text, name, '--merge').content;
  function merged(parts: readonly { name: string; summary: FuzzSummary }[]): FuzzSummary {
    const files = parts.map(({ name, summary }) => parseShard(fuzzShards, JSON.stringify(summary), name, '--merge'));
    return mergedSummary(wholeJob(fuzzShards, files).map(({ content }) => content));
  }
  const shards = [1, 2, 3].map((index) => ({
    name: `${index}.json`,
    summary: fuzzSummaryFor({ ...options, shard: { index, of: 3 } }),
  }));

  test('shards merged in reverse order equal the unsharded result', SLOW, () => {
    const whole = fuzzSummaryFor(options);
    expect(whole.findings.length).toBeGreaterThan(1);
    const { perSecond: _, ...together } = merged([...shards].reverse());
    expect(whole).toMatchObject(together);
    expect(together.runs).toBe(70);
  });

  test('the command printed with a finding reproduces it', () => {
    const finding = shards[1]!.summary.violation!;
    expect(fuzzSummaryFor(readArguments(finding.command!.split(' ').slice(1))).violation).toEqual(finding);
  });

  test('a shard is read from the last line of the --json output', () => {
    const { summary } = shards[0]!;
    expect(readSummary(`${JSON.stringify({ type: 'finding' })}\n${JSON.stringify(summary)}\n`, 'a.json')).toEqual(
      summary,
    );
    expect(() => readSummary('zap', 'a.json')).toThrow('the last line of a.json is not JSON');
    expect(() => readSummary('{"runs":1}', 'a.json')).toThrow('the last line of a.json is not a summary');
  });

  test('shards that PowerShell wrote in UTF-16 can be merged', async () => {
    const folder = mkdtempSync(join(tmpdir(), 'synod-shards-'));
    const files = shards.map(({ name, summary }) => {
      const path = join(folder, name);
      writeFileSync(path, `\uFEFF${JSON.stringify(summary)}\r\n`, 'utf16le');
      return path;
    });
    const printed = vi.spyOn(process.stdout, 'write').mockReturnValue(true);
    await mergeShards({ type: 'fuzz-merge', files, json: true, demands: {} });
    const [text] = printed.mock.calls[0]!;
    printed.mockRestore();
    rmSync(folder, { recursive: true });
    expect(JSON.parse(String(text))).toMatchObject({ runs: 70, shard: null, conclusion: { state: 'failed' } });
  });

  test.each([
    ['a shard is missing', shards.slice(1), 'shard 1/3 is missing'],
    ['a shard is given twice', [...shards, shards[0]!], 'shard 1/3 is given twice: 1.json, 1.json'],
    [
      'a shard has other seeds',
      [shards[0]!, { name: 'b', summary: { ...shards[1]!.summary, seed: 5 } }],
      'its seed is 5, not 1',
    ],
    [
      'a shard has another shard count',
      [shards[0]!, { name: 'b', summary: { ...shards[1]!.summary, shard: { index: 2, of: 4 } } }],
      'b is one of 4 shards',
    ],
    [
      'a shard has another plan',
      [shards[0]!, { name: 'b', summary: { ...shards[1]!.summary, plan: 'basic' } }],
      'its plan is basic, not deep',
    ],
    [
      'a shard is from another engine',
      [shards[0]!, { name: 'b', summary: { ...shards[1]!.summary, engine: 6 } }],
      'its engine is 6, not 5 or earlier',
    ],
    [
      'a shard is from a newer engine',
      [{ name: 'b', summary: { ...shards[0]!.summary, engine: 99 } }],
      'with engine 99',
    ],
    ['a result is not a shard', [{ name: 'b', summary: { ...shards[0]!.summary, shard: null } }], 'b is not a shard'],
    [
      'a shard was interrupted',
      [{ name: 'b', summary: { ...shards[0]!.summary, complete: false } }],
      'b was interrupted',
    ],
  ])('merging is refused when %s', (_, parts, message) => {
    expect(() => merged(parts)).toThrow(UsageError);
    expect(() => merged(parts)).toThrow(message);
  });

  test('findings and summaries are formatted as text', () => {
    const { summary } = shards[0]!;
    const finding = {
      check: 'P1a',
      text: 'n1 accepted',
      slot: 1,
      seed: 5,
      size: { nodes: 2, commands: 1, packets: 7, events: 20 },
      before: null,
    };
    expect(describeFinding('paxos', { ...finding, file: 'a.synod', scenario: null })).toBe(
      `seed 5: n1 accepted.\n  That breaks the rule that an acceptor refuses any ballot below its promise.\n  2 nodes, 1 command, 7 packets, 20 events\n  a.synod\n`,
    );
    const findings = ['P1a', 'Agreement'].map((check) => ({ ...finding, check, file: null, scenario: null }));
    expect(describeSummary({ ...summary, findings })).toContain('\nThe checks that failed: P1a, Agreement.\n');
    expect(describeSummary({ ...summary, complete: false })).toContain(', of 70 asked for,');
  });

  test('a shard owes only its own runs', () => {
    expect(shards.map(({ summary }) => endingOf(summary).asked - summary.runs)).toEqual([0, 0, 0]);
  });
});
