import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  readdirSync,
  rmSync,
  statSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { withLock } from '#build/setup/lock.mjs';
import { isComplete, newStagingFolder, publish, runtimesDir } from '#build/setup/runtime-folder.mjs';
import { unzip } from '#build/setup/unzip.mjs';
import { zipOf } from '../zip-writer.ts';
import { POSIX } from '#test/support/system.ts';
import { SLOW } from '#test/support/tiers.ts';

const setupModule = (name: string) => fileURLToPath(new URL(`../../../../build/setup/${name}.mjs`, import.meta.url));
let folder = '';

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'synod-setup-'));
  process.env.SYNOD_CACHE_DIR = folder;
});

afterEach(() => {
  delete process.env.SYNOD_CACHE_DIR;
  rmSync(folder, { recursive: true, force: true });
});

describe('a cached runtime', () => {
  const target = () => join(runtimesDir(), '1.0.0-test');

  function publishOne(): void {
    const staged = join(newStagingFolder(), 'runtime');
    mkdirSync(join(staged, 'resources'), { recursive: true });
    writeFileSync(join(staged, 'electron'), 'program');
    writeFileSync(join(staged, 'resources', 'a.pak'), 'resource');
    publish(staged, target());
  }

  it('a cached runtime is complete only after it is published', () => {
    expect(isComplete(target())).toBe(false);
    publishOne();
    expect(isComplete(target())).toBe(true);
  });

  it('a cached runtime is incomplete if a file is truncated or missing, and can be published again', () => {
    publishOne();
    truncateSync(join(target(), 'electron'), 3);
    expect(isComplete(target())).toBe(false);
    publishOne();
    expect(isComplete(target())).toBe(true);
    rmSync(join(target(), 'resources', 'a.pak'));
    expect(isComplete(target())).toBe(false);
  });

  it('a cached runtime is staged in a new folder after leftovers of interrupted work are removed', () => {
    writeFileSync(join(newStagingFolder(), 'half'), 'half');
    const staging = newStagingFolder();
    expect(readdirSync(staging)).toEqual([]);
    expect(readdirSync(join(staging, '..'))).toHaveLength(1);
  });
});

describe('unzip', () => {
  const entries = [
    { name: 'Top/', content: '', mode: 0o040755 },
    { name: 'Top/program', content: 'run', mode: 0o100755 },
    { name: 'Top/deep/er/text', content: 'words', mode: 0o100644 },
    { name: 'Top/left/out', content: 'not wanted', mode: 0o100644 },
  ];
  const strip = (name: string) => (name.startsWith('Top/left') ? null : name.slice(4));

  it.runIf(POSIX)('unzip keeps contents and modes, and skips filtered entries', async () => {
    const zip = join(folder, 'a.zip');
    writeFileSync(zip, zipOf(entries));
    const target = join(folder, 'unpacked');
    mkdirSync(target);
    const fractions: number[] = [];
    await unzip(zip, target, strip, (fraction: number) => fractions.push(fraction));
    expect(readFileSync(join(target, 'program'), 'utf8')).toBe('run');
    expect(statSync(join(target, 'program')).mode & 0o777).toBe(0o755);
    expect(readFileSync(join(target, 'deep/er/text'), 'utf8')).toBe('words');
    expect(existsSync(join(target, 'left'))).toBe(false);
    expect(fractions.at(-1)).toBe(1);
  });

  it('unzip rejects a truncated zip', async () => {
    const zip = join(folder, 'a.zip');
    const whole = zipOf(entries);
    for (const length of [0, 10, whole.length / 2, whole.length - 1]) {
      writeFileSync(zip, whole.subarray(0, length));
      await expect(unzip(zip, folder, strip, () => {})).rejects.toThrow(/signature|end of|central directory|range/i);
    }
  });

  it('unzip rejects a path outside the target folder', async () => {
    const zip = join(folder, 'a.zip');
    writeFileSync(zip, zipOf(entries));
    const target = join(folder, 'unpacked');
    mkdirSync(target);
    await expect(
      unzip(
        zip,
        target,
        (name: string) => `../../${name}`,
        () => {},
      ),
    ).rejects.toThrow(/outside its folder/);
    expect(readdirSync(folder).sort()).toEqual(['a.zip', 'unpacked']);
  });
});

describe('the set-up lock', () => {
  it('the set-up lock admits one holder at a time and reports waiting', async () => {
    const order: string[] = [];
    const hold = async (name: string) => {
      order.push(`${name} in`);
      await new Promise((done) => setTimeout(done, 50));
      order.push(`${name} out`);
    };
    await Promise.all([
      withLock(folder, () => hold('first')),
      withLock(
        folder,
        () => hold('second'),
        () => order.push('second waits'),
      ),
    ]);
    expect(order.filter((entry) => entry !== 'second waits')).toEqual([
      'first in',
      'first out',
      'second in',
      'second out',
    ]);
    expect(order).toContain('second waits');
  });

  it('the set-up lock is released when its holder is killed', SLOW, async () => {
    const script = `import { withLock } from ${JSON.stringify(setupModule('lock'))};
      await withLock(${JSON.stringify(folder)}, () => new Promise(() => setInterval(() => console.log('held'), 20)));`;
    const holder = spawn(process.execPath, ['--input-type=module', '--eval', script]);
    await once(holder.stdout, 'data');
    let waited = false;
    const mine = withLock(
      folder,
      async () => 'mine',
      () => {
        waited = true;
        holder.kill('SIGKILL');
      },
    );
    expect(await mine).toBe('mine');
    expect(waited).toBe(true);
  });
});

describe('a failed set-up command', () => {
  it('a failed set-up command prints the step, the reason and the fix, and exits with code 1', () => {
    const script = `import { runCommand, runStep, SetupError } from ${JSON.stringify(setupModule('steps'))};
      await runCommand(() => runStep('the moon', async (step) => {
        step.progress(0.25);
        step.progress(0.29);
        throw new SetupError('the moon', 'it is far', 'npm run rocket');
      }));`;
    const run = spawnSync(process.execPath, ['--input-type=module', '--eval', script], { encoding: 'utf8' });
    expect(run.status).toBe(1);
    expect(run.stdout).toBe('the moon ... 20% failed\n');
    expect(run.stderr).toBe('\nFailed at: the moon\nWhy:       it is far\nRun this:  npm run rocket\n');
  });

  it('a failed set-up command prints one line and exits with code 2 for an unknown option', SLOW, () => {
    const script = `import { parseArgs } from 'node:util';
      import { runCommand } from ${JSON.stringify(setupModule('steps'))};
      await runCommand(async () => void parseArgs({ args: ['--moon'] }));`;
    const run = spawnSync(process.execPath, ['--input-type=module', '--eval', script], { encoding: 'utf8' });
    expect(run.status).toBe(2);
    expect(run.stderr).toBe("Unknown option '--moon'. See CONTRIBUTING.md for the options.\n");
  });
});
