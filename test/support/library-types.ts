import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type TypeScript from 'typescript';
import { writeDeclarations } from '#build/declarations.mjs';

// An import would first scan the compiler's 9 MB for its exports.
const ts: typeof TypeScript = createRequire(import.meta.url)('typescript');

/** Compiles TypeScript beside the library's published declarations, and returns the errors. */
export function typeErrors(source: string): string[] {
  const folder = mkdtempSync(join(tmpdir(), 'synod-types-'));
  try {
    writeDeclarations(folder);
    const file = join(folder, 'use.cts');
    // The full libraries would take seconds to load.
    writeFileSync(file, `${source}\ndeclare global { interface AbortSignal {} }\n`);
    const options = { strict: true, module: ts.ModuleKind.Node16, lib: ['lib.es5.d.ts'], types: [] };
    const errors = ts.getPreEmitDiagnostics(ts.createProgram([file], { ...options, skipDefaultLibCheck: true }));
    return errors.map(({ messageText }) => ts.flattenDiagnosticMessageText(messageText, ' ').slice(-300));
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** Returns an error for each value that does not fit its type of src/entry/library/types.ts, or has a field that the type lacks. */
export function undeclaredFields(values: Readonly<Record<string, readonly unknown[]>>): string[] {
  const constants = Object.entries(values).flatMap(([type, all]) =>
    all.map((value, i) => `export const a${type}${i}: types.${type} = ${JSON.stringify(value)};`),
  );
  return typeErrors(`import type * as types from './types.cjs';\n${constants.join('\n')}`);
}
