import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { assertFileKind } from '#session/terminal/files/file-kind.ts';
import { kindOf } from '#cluster/run-file/kind.ts';
import { runFileText } from '#cluster/run-file/run-file.ts';
import { readRunText } from '#session/files/run-file.ts';
import { shortRunFile } from '#test/support/run-files.ts';

const yaml = 'title: Test\nsynod: 1\nprotocol: paxos\n';
const json = '{ "title": "Test", "synod": 1, "protocol": "paxos" }';
const history = '{\n  "format": "synod-history", "version": 1, "operations": [] }';

function read(text: string): Promise<string> {
  const folder = mkdtempSync(join(tmpdir(), 'synod-text-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const path = join(folder, 'a.yaml');
  writeFileSync(path, text);
  return readRunText(path);
}

test('readRunText reports Markdown fences copied with the text', async () => {
  await expect(read(`\`\`\`yaml\n${yaml}\`\`\`\n`)).rejects.toThrow(
    'a.yaml, line 1: ``` is from the page that this text was copied from: remove the lines that begin with it',
  );
  expect(await read(yaml)).toBe(yaml);
});

test.each(['', '\uFEFF', ' \n\n'])('readRunText reports a blank file as empty: %j', async (text) => {
  await expect(read(text)).rejects.toThrow('a.yaml: the file is empty');
});

describe('a file for another command', () => {
  let run: string;
  beforeAll(() => void (run = runFileText(shortRunFile())));

  test('a file for another command is recognised by its first fields', () => {
    expect([run, yaml, json, history, 'hello', '{}', '[]'].map(kindOf)).toEqual([
      'run',
      'scenario',
      'scenario',
      'history',
      null,
      null,
      null,
    ]);
  });

  test('a file for another command is rejected, naming the right command', () => {
    expect(() => assertFileKind(['scenario'], 'a', run)).toThrow(
      expect.objectContaining({ name: 'UsageError', message: 'a is a saved run; to replay it: synod replay a' }),
    );
    expect(() => assertFileKind(['run', 'history'], 'a', yaml)).toThrow(
      'a is a scenario; to run it: synod run a --out my.synod, then',
    );
    expect(() => assertFileKind(['run'], 'a', history)).toThrow('a is a history; to check it: synod check a');
    expect(() => assertFileKind(['run'], 'a', '{"synod":"journal","version":1}\n')).toThrow(
      'a is the journal of a session',
    );
    for (const text of [run, history, 'hello'])
      expect(() => assertFileKind(['run', 'history'], 'a', text)).not.toThrow();
  });
});
