// The library's type declarations: those of src/index.ts, and of every file that they refer to.
import { readFileSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { basename, dirname, join } from 'node:path';
import { root } from './setup/paths.mjs';

const ts = createRequire(import.meta.url)('typescript');

/**
 * Translates each file on its own, which needs no type check of the engine.
 * @param {string} folder receives `index.d.cts` and the rest
 * @throws {Error} if an export has no explicit type, or exposes a type from outside src/entry/library
 */
export function writeDeclarations(folder) {
  const files = new Set([join(root, 'src', 'index.ts')]);
  for (const fileName of files) {
    const { outputText, diagnostics } = ts.transpileDeclaration(readFileSync(fileName, 'utf8'), { fileName, reportDiagnostics: true });
    if (diagnostics.length > 0) throw new Error(ts.formatDiagnostics(diagnostics, ts.createCompilerHost({})));
    const text = outputText.replace(/ from '(.+)';$/gm, (_, path) => {
      const imported = join(dirname(fileName), path);
      if (dirname(imported) !== join(root, 'src', 'entry', 'library')) throw new Error(`${fileName} exposes a type of ${path}`);
      files.add(imported);
      return ` from './${basename(path, '.ts')}.cjs';`;
    });
    writeFileSync(join(folder, `${basename(fileName, '.ts')}.d.cts`), text);
  }
}
