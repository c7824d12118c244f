import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import type { JournalEntry } from '#cluster/commands/commands.ts';
import type { Run } from '#cluster/setup/run.ts';
import { idOf, nameOf } from '#protocols/kit/protocol.ts';
import { clockText } from '#util/format.ts';
import { printableLine } from '#util/printable.ts';
import { saveFile } from '../files/save-file.ts';

const LAST_LINES = 6;
export const LOG_NAME = /^n\d+\.log$/i;

function linesOf(entries: readonly JournalEntry[]) {
  return entries.flatMap(({ at, command }) =>
    command.type === 'output' ? (command.stderr ?? []).map((text) => ({ at, node: command.node, text })) : [],
  );
}

function lineText({ at, node, text }: ReturnType<typeof linesOf>[number]): string {
  return `${clockText(at)}  ${nameOf(node)} | ${printableLine(text)}`;
}

function stderrText(entries: readonly JournalEntry[]): string {
  return linesOf(entries)
    .map((line) => `${lineText(line)}\n`)
    .join('');
}

export function printStderr(entries: readonly JournalEntry[]): void {
  const text = stderrText(entries);
  if (text !== '') process.stderr.write(text);
}

export function lastStderr({ header, journal }: Run): string[] {
  const lines = linesOf(journal);
  return header.nodes.flatMap((server) => lines.filter(({ node }) => node === server).slice(-LAST_LINES)).map(lineText);
}

/** Writes `n1.log`, `n2.log`, … into an existing folder. @throws WriteError */
export async function saveStderr(
  folder: string,
  { header, journal }: Run,
  warn: (text: string) => void,
): Promise<void> {
  const lines = linesOf(journal);
  for (const server of header.nodes) {
    const own = lines.filter(({ node }) => node === server);
    await saveFile(
      join(folder, `${idOf(server)}.log`),
      own.map(({ at, text }) => `${clockText(at)}  ${printableLine(text)}\n`).join(''),
      'log',
    );
  }
  const written = header.nodes.map((server) => `${idOf(server)}.log`);
  const earlier = (await readdir(folder)).filter((name) => LOG_NAME.test(name) && !written.includes(name));
  if (earlier.length > 0) warn(`${folder} also has logs of an earlier run: ${earlier.join(', ')}`);
}
