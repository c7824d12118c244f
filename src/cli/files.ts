import { basename } from 'node:path';
import { runFileText } from '#engine/cluster/run-file/run-file.ts';
import { InlineCluster } from '#simulator/inline.ts';
import { readRunText, readStreamText } from '#host/run-file.ts';
import { saveText } from '#host/write-file.ts';
import { parseScenario, readScenarioSource } from '#scenario/parse.ts';
import { writtenExpectations } from '#scenario/run-file.ts';
import { scenarioRun } from '#scenario/start.ts';
import manifest from '#package.json' with { type: 'json' };
import { STDIO } from './argument-values.ts';
import { write } from './output.ts';
import { printable } from '#util/printable.ts';
import { findStory } from '#launch/file-or-story.ts';
import { storyText } from '#launch/stories.ts';

export function inputName(file: string): string {
  return file === STDIO ? 'standard input' : basename(file);
}

/** @param storyAs whether a story's name yields its scenario or its finished run */
export async function readInput(file: string, storyAs?: 'scenario' | 'run'): Promise<string> {
  if (file === STDIO) return readStreamText(process.stdin, inputName(file));
  const story = storyAs === undefined ? null : findStory(file);
  if (story === null) return readRunText(file);
  return storyAs === 'run' ? playStory(story) : storyText(story);
}

/** Prints YAML warnings on standard error, and returns the other `remarks`. */
export function warnAboutYaml(text: string, file: string, remarks: readonly string[] = []): string[] {
  const warnings = readScenarioSource(text, inputName(file), (written) => written.warnings);
  printWarnings(warnings);
  return remarks.filter((remark) => !warnings.includes(remark));
}

export function printWarnings(warnings: readonly string[]): void {
  for (const warning of warnings) process.stderr.write(`synod: warning: ${printable(warning)}\n`);
}

function playStory(name: string): string {
  const { title, header, until, expected, notes } = scenarioRun(parseScenario(storyText(name), name), 1);
  const cluster = new InlineCluster(header);
  // Every story has expectations, and so an end.
  cluster.runUntil(until!);
  const { seq, digest } = cluster.scheduler.log;
  const expect = writtenExpectations(expected);
  return runFileText({
    title,
    app: manifest.version,
    run: cluster.run(),
    end: { at: cluster.now, seq },
    digest,
    marks: [],
    expect,
    notes,
  });
}

/** Writes the text to a file or, for `-`, to standard output. A pipe gets the same bytes as a file. */
export async function saveOutput(file: string, text: string): Promise<void> {
  if (file !== STDIO) await saveText(file, text);
  else process.stdout.write(process.stdout.isTTY ? printable(text) : text);
}

/** Prints a command's result, or saves the same text as UTF-8 if `--out` names a file. */
export async function printOrSave(out: string | null, text: string): Promise<void> {
  if (out === null || out === STDIO) write(text);
  else await saveText(out, printable(text));
}

/** Returns the report's writer: standard error if `file` is standard output, else standard output. */
export function reportWriterFor(file: string | null): (text: string) => void {
  return file === STDIO ? (text) => void process.stderr.write(printable(text)) : write;
}
