/** Runs must replay exactly, so only the folders that deal with the computer may use clocks, randomness or I/O. */
import { describe, expect, it } from 'vitest';
import { read, repositoryFiles } from './files.ts';

const PURE =
  /^src\/(?!(?:util\/system|cluster\/(?:threads|replayer)|session(?!\/contract|\/launch)|features\/\w+\/(?:cli|window|processes|go-lab)|entry)\/).*\.ts$/;
const FORBIDDEN = [
  /\bDate\.now\b/,
  /\bnew Date\(\)/,
  /\bperformance\.now\b/,
  /\bMath\.random\b/,
  /\bcrypto\b/,
  /\bset(?:Timeout|Interval|Immediate)\s*\(/,
  /\bqueueMicrotask\b/,
  /(?<!\bthis\.)\bprocess\./,
  /\bconsole\./,
  /\bfetch\s*\(/,
  /\bstructuredClone\b/,
  /\bglobalThis\b/,
  /\brequire\s*\(/,
];
/** A runner's checkpoint copies messages, whose shape only the protocol knows. */
const CLONES = 'src/cluster/runner/runner.ts';
// These would hide a forbidden global from the compiler. The Base64 functions are pure.
const SILENCERS = /@ts-(?:ignore|expect-error|nocheck)|\bdeclare (?:const|function|global|var)\b(?! atob\(| btoa\()/;

describe('pure source', () => {
  const files = repositoryFiles(PURE);

  it('the file pattern finds the pure source files', () => {
    expect(files.length).toBeGreaterThan(10);
  });

  it('pure source uses no clock, randomness or I/O', () => {
    const found = files.flatMap((name) =>
      code(name === CLONES ? read(name).replaceAll('structuredClone', '') : read(name)).flatMap((line, index) => {
        return FORBIDDEN.some((pattern) => pattern.test(line)) ? [`${name}:${index + 1} ${line.trim()}`] : [];
      }),
    );
    expect(found).toEqual([]);
  });

  it('pure source suppresses no compiler errors and declares no globals', () => {
    expect(files.filter((name) => SILENCERS.test(read(name)))).toEqual([]);
  });
});

function code(text: string): string[] {
  const blank = (comment: string) => comment.replace(/[^\n]/g, ' ');
  return text
    .replace(/\/\*[\s\S]*?\*\//g, blank)
    .replace(/(^|\s)\/\/.*$/gm, blank)
    .split('\n');
}
