/** What a build hands to Go. The Go here is a script and a few lines of a runtime; test/go uses the real one. */
import { mkdirSync, mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { buildGoLab } from '#features/programs/go-lab/build.ts';
import { executableOf } from '#features/programs/go-lab/executable.ts';
import { layoutOf } from '#features/programs/go-lab/layout.ts';
import { labOverlay, MAIN_PACKAGE } from '#features/programs/go-lab/overlay.ts';
import { runtimeOverlay } from '#features/programs/go-lab/runtime.ts';
import { probeProgram } from '#features/programs/processes/probe.ts';
import { goLabOf } from '#protocols/program/go-lab/command.ts';
import { writeLab } from '#test/support/programs/go-lab.ts';

const POSIX = process.platform !== 'win32';
const RUNTIME = {
  'select.go': 'j := cheaprandn(uint32(norder + 1))',
  'rand.go': 'globalRand.state.Init(*seed)\nfunc rand() uint64 {\n}',
  'proc.go': 'func retake(now int64) uint32 {\n}',
  'mgcscavenge.go': 'func (s *scavengerState) wake() {\n}',
};
/** Its "executable" holds the arguments and the overlay. */
const GO = `#!/bin/sh
if [ "$1" = env ]; then echo "\${0%/go}"; echo go1.22.5; exit; fi
all="$*"
while [ "$1" != -overlay ]; do shift; done
{ echo "$all"; cat "$2"; } > "$4"`;

let folder: string;
const runtimeFile = (name: string): string => join(folder, 'src', 'runtime', name);

beforeEach(() => {
  folder = realpathSync(mkdtempSync(join(tmpdir(), 'synod-overlay-')));
  mkdirSync(runtimeFile(''), { recursive: true });
  for (const [name, text] of Object.entries(RUNTIME)) writeFileSync(runtimeFile(name), text);
});
afterEach(() => {
  vi.unstubAllEnvs();
  rmSync(folder, { recursive: true });
});

async function built(): Promise<{ given: string; warnings: string[] }> {
  writeFileSync(join(folder, 'go'), GO, { mode: 0o755 });
  vi.stubEnv('PATH', `${folder}${delimiter}${process.env.PATH}`);
  vi.stubEnv('SYNOD_CACHE_DIR', join(folder, 'cache'));
  writeLab(join(folder, 'lab'), 2023, 'elects');
  const [lab, warnings] = [goLabOf('go-lab lab')!, [] as string[]];
  await buildGoLab(lab, { cwd: folder, warn: (warning) => warnings.push(warning) });
  return { given: readFileSync(executableOf(lab, folder), 'utf8'), warnings };
}

test.each([
  ['the clock', 'time_fake.go', 'package runtime'],
  ['the choice of a select', 'select.go', 'j := uint32(synodRand() % uint64(uint32(norder + 1)))'],
  ['the order of maps', 'rand.go', 'return synodRand()'],
  ['the keys of the hash function', 'rand.go', 'Init([32]byte{1})'],
  ['preemption', 'proc.go', 'return synodMonitor()'],
  ['the scavenger', 'mgcscavenge.go', 'if faketime != 0 { return }'],
])('the overlay takes control of %s', (_, file, text) => {
  expect(String(runtimeOverlay(folder)?.[runtimeFile(file)])).toContain(text);
});

test.runIf(POSIX)('a lab is built with Synod’s clock and labrpc', async () => {
  const { given, warnings } = await built();
  for (const part of ['-tags=faketime', runtimeFile('time_fake.go'), 'labrpc/synod_rpc.go'])
    expect(given).toContain(part);
  expect(warnings).toEqual([]);
});

test.runIf(POSIX)('a lab runs in wall-clock time, with a warning, if one edit does not fit the runtime', async () => {
  writeFileSync(runtimeFile('proc.go'), 'func renamed() {}');
  const { given, warnings } = await built();
  expect(given).not.toContain('faketime');
  expect(warnings).toEqual([expect.stringContaining('runs are recorded, not exact')]);
});

test('the probe builds a lab', async () => {
  const options = { command: 'go-lab typo', cwd: folder, folder, worker: join(folder, 'none.cjs') };
  await expect(probeProgram({ ...options, nodes: 3, firstName: 1 })).rejects.toThrow('typo does not exist');
});

test('the relative imports of a lab of 2020 lead to its packages', () => {
  writeLab(join(folder, 'lab'), 2020, 'elects');
  const layout = layoutOf(join(folder, 'lab'));
  const main = join(layout.root, MAIN_PACKAGE);
  const imports = labOverlay(layout, '')[join(main, 'main.go')]!.matchAll(/^import \w+ "(.+)"/gm);
  expect([...imports].map(([, path]) => join(main, path!))).toEqual(
    ['labrpc', 'raft', 'raft'].map((name) => join(folder, 'lab', 'src', name)),
  );
});
