/** Prints the released runs as JSON. It runs apart, because Playwright's compiler cannot load the engine. */
import { readFileSync } from 'node:fs';
import { globSync } from 'tinyglobby';
import { isRunFile, parseRunFile } from '#cluster/run-file/run-file.ts';

const runs = globSync('test/released/**/*.synod').flatMap((name) => {
  const text = readFileSync(name, 'utf8');
  if (!isRunFile(text)) return [];
  const { run, end, digest } = parseRunFile(text, name);
  return { name, digest, request: JSON.stringify({ type: 'load', run, end, number: 1, expectations: null }) };
});
process.stdout.write(JSON.stringify(runs));
