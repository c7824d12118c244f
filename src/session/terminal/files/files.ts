import { saveText } from '#util/system/write-file.ts';
import { readScenarioSource } from '#scenario/parse.ts';
import { STDIO } from '../options/values.ts';
import { write } from '../output.ts';
import { printable } from '#util/printable.ts';
import { inputName } from './input.ts';

/** Prints YAML warnings on standard error, and returns the other `remarks`. */
export function warnAboutYaml(text: string, file: string, remarks: readonly string[] = []): string[] {
  const warnings = readScenarioSource(text, inputName(file), (written) => written.warnings);
  printWarnings(warnings);
  return remarks.filter((remark) => !warnings.includes(remark));
}

export function printWarnings(warnings: readonly string[]): void {
  for (const warning of warnings) process.stderr.write(`synod: warning: ${printable(warning)}\n`);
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
