// @module-tag slow
/**
 * The CLI keeps the flags, exit codes and `--json` field types of the release (cli.txt). Fields and flags may be added,
 * but never removed.
 */
import { copyFileSync, cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { root } from '#build/setup/paths.mjs';
import { changedFields, fieldsOf, readFields, type Fields } from './fields.ts';
import { inProcess } from './in-process.ts';
import { filesEnding, FILES, HISTORIES, interruptedSynod, jsonLines, LIBRARY, synod } from './released.ts';
import { POSIX } from '../support/system.ts';

const released = readFileSync(join(root, 'test', 'released', 'cli.txt'), 'utf8');
const part = (from: string, to: string): string => released.slice(released.indexOf(from), released.indexOf(to));

/** The release passed these, although it had not judged them. */
const CORRECTED = { 'run library/majority.yaml --until 3 --host inline': 7 };

/** Parses lines such as `6  synod run --mutant x`. */
const ended = [...part('== Exit codes', '== The last lines').matchAll(/^ +(\d+) {2}synod ?(.*?)(?: {3}→.*)?$/gm)].map(
  ([, code, line]) => ({ code: CORRECTED[line!.trim()] ?? Number(code), line: line!.trim() }),
);

const folder = mkdtempSync(join(tmpdir(), 'synod-released-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

beforeAll(() => {
  mkdirSync(join(folder, 'library'));
  for (const name of filesEnding('.yaml', LIBRARY))
    copyFileSync(join(LIBRARY, `${name}.yaml`), join(folder, 'library', `${name}.yaml`));
  cpSync(HISTORIES, folder, { recursive: true });
  for (const name of filesEnding('.synod')) copyFileSync(join(FILES, `${name}.synod`), join(folder, `${name}.synod`));
  const run = readFileSync(join(FILES, 'paxos-every-command.synod'), 'utf8');
  copyFileSync(join(FILES, 'paxos-seven-nodes.synod'), join(folder, 'paxos-bridge.synod'));
  writeFileSync(join(folder, 'bad.synod'), run.replace(/"seed": \d+/, '"seed": 99'));
  const broken =
    'synod: 1\ntitle: Broken\nprotocol: paxos\nuntil: 5 s\ncommands:\n  - { at: 1 s, type: propose, node: n1, value: red }\nexpect:\n  - never red chosen\n';
  writeFileSync(join(folder, 'a-scenario-with-a-broken-expectation.yaml'), broken);
});

/** The fields that `--json` printed, by command and line type. */
const found: Fields = new Map();

function note(command: string, output: string): void {
  const [list] = command === 'fuzz --list-mutants' ? [JSON.parse(output) as unknown] : [null];
  for (const line of list === null ? jsonLines(output) : [list]) fieldsOf(command, line, found);
}

describe('exit codes', () => {
  it('cli.txt lists at least 30 exit codes', () => {
    expect(ended.length).toBeGreaterThanOrEqual(30);
  });

  it.for(ended)('the exit code is still $code for synod $line', async ({ code, line }, { skip }) => {
    skip(!POSIX && line.endsWith('(Ctrl-C)'), 'it needs signals');
    const args = line
      .replace('(Ctrl-C)', '')
      .split(' ')
      .filter((word) => word !== '');
    const outcome = await (line.endsWith('(Ctrl-C)') ? interruptedSynod : synod)(args, { cwd: folder });
    expect({ code: outcome.code, errors: outcome.code === code ? '' : outcome.errors }).toEqual({ code, errors: '' });
    if (!args.includes('--json')) return;
    const shard = /--shard (\d)/.exec(line)?.[1];
    if (shard !== undefined) return writeFileSync(join(folder, `s${shard}.json`), outcome.output);
    const special = args.find((word) => word === '--merge' || word === '--list-mutants');
    note(special === undefined ? args[0]! : `${args[0]} ${special}`, outcome.output);
  });
});

describe('fields of --json', () => {
  // One released file is skipped: it names an unknown check, which used to count as met and is now refused.
  const ofFiles = filesEnding('.yaml').filter((name) => name !== 'paxos-unknown-check');
  const scenarios = [
    ...ofFiles.map((name) => join(FILES, name)),
    ...filesEnding('.yaml', LIBRARY).map((name) => join(LIBRARY, name)),
  ];
  it.each(scenarios.map((path) => [basename(path), path]))(
    'the released scenario %s still runs',
    async (name, path) => {
      const out = join(folder, `${name}.out.synod`);
      const { code, output, errors } = await inProcess('run', `${path}.yaml`, '--out', out);
      // A verdict may have been corrected since, but the run must still reach one.
      expect({ errors, ended: [0, 5, 6, 7].includes(code) }).toEqual({ errors: '', ended: true });
      note('run', output);
    },
  );

  it('every released JSON field is still printed, with the same type', () => {
    const changed = changedFields(readFields(released.slice(released.indexOf('== Fields of --json'))), found);
    // runs.test.ts checks the fields of exact replays.
    expect(changed.filter((change) => !change.startsWith('replay: ') || change.includes(': divergence'))).toEqual([]);
  });
});
