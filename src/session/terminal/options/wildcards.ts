/** Expands `*` and `?` in file arguments. Unix shells do that themselves; cmd.exe and PowerShell do not. */
import { join, parse } from 'node:path';
import { escapePath, globSync } from 'tinyglobby';

/** Returns the matching files and folders in order of name. Like a Unix shell, keeps a pattern that matches nothing. */
export function expandWildcards(path: string, windows = process.platform === 'win32'): string[] {
  // The root of a long path has a question mark: \\?\C:\
  const { root } = parse(path);
  const parts = path.slice(root.length).split(/[\\/]/).filter(Boolean);
  const first = parts.findIndex((part) => /[*?]/.test(part));
  if (!windows || first < 0) return [path];
  const folder = root + join('.', ...parts.slice(0, first));
  // Brackets, braces and parentheses are ordinary characters on Windows, as in "run (2).synod".
  const pattern = parts.slice(first).map((part) => part.replace(/[^*?]+/g, (text) => escapePath(text)));
  const found = globSync(pattern.join('/'), {
    cwd: folder,
    caseSensitiveMatch: false,
    onlyFiles: false,
    expandDirectories: false,
  });
  return found.length === 0 ? [path] : found.map((name) => join(folder, name.replace(/\/$/, ''))).sort();
}
