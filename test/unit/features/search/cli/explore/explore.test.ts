import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { UsageError } from '#session/terminal/options/values.ts';
import { readArguments } from '#entry/cli/arguments.ts';
import { EXIT_INTERRUPTED, EXIT_OK, EXIT_UNKNOWN, EXIT_VIOLATION } from '#session/launch/exit-codes.ts';
import { exploreCommand } from '#features/search/cli/explore/options.ts';
import { explore } from '#features/search/cli/explore/explore.ts';
import { parseRunFile } from '#cluster/run-file/run-file.ts';
import { labRanges } from '#features/fuzz/window/contract.ts';
import { explorable } from '#protocols/proofs.ts';
import { Exploration } from '#features/search/explore/explore-job.ts';
import { searchConclusion } from '#features/search/search-conclusion.ts';
import { sample } from '#test/support/breadth.ts';
import { SLOW } from '#test/support/tiers.ts';

const request = {
  type: 'explore',
  protocol: 'paxos',
  mutant: null,
  nodes: 3,
  proposers: 2,
  values: 2,
  rounds: 2,
  crashes: 1,
  statesMax: 10_000_000,
  symmetry: true,
  reduction: true,
};

let folder = '';
beforeEach(() => (folder = mkdtempSync(join(tmpdir(), 'synod-explore-'))));
afterEach(() => {
  vi.restoreAllMocks();
  rmSync(folder, { recursive: true });
});

async function runExplore(...args: string[]): Promise<{ code: number; text: string }> {
  let text = '';
  vi.spyOn(process.stdout, 'write').mockImplementation((chunk) => {
    text += String(chunk);
    return true;
  });
  vi.spyOn(process.stderr, 'write').mockImplementation(() => true);
  const code = await explore(exploreCommand.read(args));
  return { code, text };
}

test('explore without options uses the defaults', () => {
  expect(readArguments(['explore'])).toEqual({
    type: 'explore',
    request,
    from: null,
    branch: null,
    cluster: null,
    out: null,
    json: false,
    seconds: null,
    requireComplete: true,
    requireEvidence: true,
  });
});

test('explore parses every option', () => {
  const given = [
    '--nodes',
    '4',
    '--proposers=3',
    '--values',
    '1',
    '--max-ballot',
    '3',
    '--crashes',
    '0',
    '--mutant',
    'copy-counted',
  ];
  const rest = [
    '--config',
    '{"nacks":true}',
    '--states',
    '9',
    '--no-symmetry',
    '--no-reduction',
    '--out',
    'there',
    '--json',
  ];
  expect(exploreCommand.read([...given, ...rest])).toEqual({
    type: 'explore',
    request: {
      ...request,
      nodes: 4,
      proposers: 3,
      values: 1,
      rounds: 3,
      crashes: 0,
      mutant: 'copy-counted',
      config: { nacks: true },
      statesMax: 9,
      symmetry: false,
      reduction: false,
    },
    from: null,
    branch: null,
    cluster: null,
    out: 'there',
    json: true,
    seconds: null,
    requireComplete: true,
    requireEvidence: true,
  });
});

test.each([
  [['--nodes', '6'], '--nodes must be a whole number from 1 to 5, not "6"'],
  [['--proposers', '4'], '--proposers must be a whole number from 1 to 3, not "4"'],
  [['--protocol', 'twophase'], '--protocol must be one of paxos, multipaxos, raft, zab, not "twophase"'],
  [['--mutant', 'nothing'], '--mutant: paxos has none called "nothing"'],
  [['--config', '[]'], '--config must be an object as JSON, not "[]"'],
  [['here'], 'too many arguments'],
])('the command line %o is refused', (args, text) => {
  expect(() => exploreCommand.read(args)).toThrow(UsageError);
  expect(() => exploreCommand.read(args)).toThrow(text);
});

test.each(sample(explorable, 1))('a --quick search of %s completes', SLOW, async (protocol) => {
  // Uses the lab's default limit, to prove that its default search completes too.
  const limit = `--states=${labRanges.statesMax.first}`;
  expect(await runExplore('--quick', '--protocol', protocol, limit)).toMatchObject({
    code: EXIT_OK,
  });
});

test('--json prints one line with the state counts of a scope without violations', async () => {
  const { code, text } = await runExplore('--max-ballot', '1', '--crashes', '0', '--json');
  expect(code).toBe(EXIT_OK);
  expect(text).toMatch(/^[^\n]*\n$/);
  expect(JSON.parse(text)).toMatchObject({
    distinct: 781,
    generated: 1519,
    depth: 13,
    complete: true,
    frontier: 0,
    violation: null,
  });
});

test.each([
  ['--mutant copy-counted --states 5', EXIT_UNKNOWN, /Incomplete: the search gave up .*--no-require-complete\.\n$/],
  ['--mutant copy-counted --states 5 --no-require-complete', EXIT_OK, /Passed: .* Accepted: the search gave up.*\n$/],
  ['--mutant copy-counted --no-require-complete', EXIT_VIOLATION, /Failed: ChosenByQuorum is violated\.\n$/],
  ['--quick --max-ballot 1', EXIT_OK, /Passed: no violation in the whole scope, which has 781 states\.\n$/],
])('explore %s exits with %i', async (line, code, last) => {
  expect(await runExplore(...line.split(' '))).toEqual({ code, text: expect.stringMatching(last) });
});

test.each(explorable)('a scope of %s has something to judge only if a decision is reached in it', (protocol) => {
  const exploration = new Exploration({
    ...request,
    type: 'explore',
    protocol,
    nodes: 1,
    proposers: 1,
    values: 1,
    crashes: 0,
    from: null,
  });
  const stateOf = (demands = {}) =>
    searchConclusion({ violated: null, complete: true, distinct: 1, sometimes: exploration.sometimes }, demands).state;
  expect([stateOf(), stateOf({ requireEvidence: false })]).toEqual(['incomplete', 'passed']);
  while (exploration.advance());
  expect(stateOf()).toBe('passed');
});

test('a counterexample is saved as a run and a scenario, and --from continues from it', async () => {
  const { code, text } = await runExplore('--mutant', 'copy-counted', '--out', folder, '--json');
  expect(code).toBe(EXIT_VIOLATION);
  const { violation } = JSON.parse(text);
  expect(violation).toMatchObject({ check: 'ChosenByQuorum', live: 'ChosenByQuorum', length: 5 });
  expect(violation.steps).toHaveLength(5);
  const { run } = parseRunFile(readFileSync(violation.file, 'utf8'), 'found');
  expect(run.header.mutant).toBe('copy-counted');
  expect(existsSync(violation.scenario)).toBe(true);
  const later = await runExplore('--from', violation.file, '--states', '50');
  expect(later.code).toBe(EXIT_VIOLATION);
  expect(later.text).toContain('Failed: ChosenByQuorum is violated in the run from which the search began.');
  expect(later.text).toContain('Not all states were searched');
});

test('the text output shows the scope, the violation and its steps', async () => {
  const { text } = await runExplore('--mutant', 'quorum-of-one', '--crashes', '0');
  expect(text).toContain('paxos: 3 nodes, 2 proposers, 2 values, rounds 1 to 2, no crash, broken: quorum-of-one');
  expect(text).toMatch(
    /\nIn instance 1, .*\nThat breaks the rule that a chosen value never changes\.\n {3}1 {2}n\d is asked for "/,
  );
  expect(text.match(/^\S.*Agreement.*/gm)).toEqual([
    'The check that failed: Agreement.',
    'Failed: Agreement is violated.',
  ]);
});

test.each([
  ['multipaxos', '2 proposers'],
  ['raft', '2 leaders'],
  ['zab', '2 leaders'],
])('the scope is described in the terms of %s', async (protocol, who) => {
  const { text } = await runExplore('--protocol', protocol, '--states', '1');
  expect(text).toContain(`${protocol}: 3 nodes, ${who}, 2 values, rounds 1 to 2, at most 1 crash\n`);
});

test('SIGINT stops the search and prints the counts so far', SLOW, async () => {
  const before = process.listeners('SIGINT');
  const going = runExplore('--json');
  while (process.listeners('SIGINT').at(-1) === before.at(-1)) await new Promise(setImmediate);
  process.listeners('SIGINT').at(-1)!('SIGINT');
  const { code, text } = await going;
  expect(code).toBe(EXIT_INTERRUPTED);
  expect(JSON.parse(text)).toMatchObject({ complete: false, violation: null });
});
