/** The files in each target's package, as electron-builder's own matchers choose them. */
import fs, { readdirSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join, relative } from 'node:path';
import { describe, expect, it } from 'vitest';
import { builderConfig } from '#build/electron-builder.mjs';
import { distDir, root } from '#build/setup/paths.mjs';
import { replace } from '../../support/disks/windows.ts';

const require = createRequire(import.meta.url);
const { FileMatcher, getMainFileMatchers, getNodeModuleFileMatcher } = require('app-builder-lib/out/fileMatcher.js');
const electron = { version: '1.2.3', folder: '', path: '', source: 'official' } as const;
const LEVEL = 'node_modules/classic-level';

/** The files that a matcher keeps. Like electron-builder, it does not enter an excluded folder. */
function kept(matcher: typeof FileMatcher, files: readonly string[]): string[] {
  const filter = matcher.createFilter();
  return files.filter((file) =>
    file
      .split('/')
      .every(
        (part, depth, parts) =>
          part === 'node_modules' ||
          filter(join(root, ...parts.slice(0, depth + 1)), { isDirectory: () => depth < parts.length - 1 }),
      ),
  );
}

const level = readdirSync(join(root, LEVEL), { recursive: true, withFileTypes: true })
  .filter((entry) => entry.isFile())
  .map((entry) => relative(root, join(entry.parentPath, entry.name)).replaceAll('\\', '/'));

describe.each([
  ['linux', 'x64', 'linux-x64', '7f454c46'],
  ['linux', 'arm64', 'linux-arm64', '7f454c46'],
  ['darwin', 'x64', 'darwin-x64+arm64', 'cafebabe'],
  ['darwin', 'arm64', 'darwin-x64+arm64', 'cafebabe'],
  ['win32', 'x64', 'win32-x64', '4d5a9000'],
] as const)('the package for %s on %s', (platform, arch, prebuild, magic) => {
  const config = builderConfig(electron, '1.0.0', { platform, arch, env: {} });
  const info = { config, projectDir: root, buildResourcesDir: config.directories!.buildResources, debugLogger: {} };
  const unpacked = new FileMatcher(root, distDir, String, config.asarUnpack);

  it('the package has LevelDB for that machine only, outside the archive', () => {
    const files = kept(getNodeModuleFileMatcher(root, distDir, String, {}, info), level);
    const binaries = files.filter((file) => file.endsWith('.node'));
    expect(new Set(binaries.map((file) => file.split('/').at(-2)))).toEqual(new Set([prebuild]));
    for (const file of binaries) expect(readFileSync(join(root, file)).toString('hex', 0, 4)).toBe(magic);
    for (const name of ['package.json', 'index.js', 'binding.js']) expect(files).toContain(`${LEVEL}/${name}`);
    expect(files.filter((file) => /\/deps\/|\.cc$/.test(file))).toEqual([]);
    expect(kept(unpacked, files)).toEqual(files);
  });

  it('the package has the bundles and no sources, with workers outside the archive', () => {
    const outside = ['out/main/node-worker.cjs', 'out/main/router-worker.cjs', 'out/cli/cli.cjs'];
    const wanted = [
      ...outside,
      'package.json',
      'out/main/main.cjs',
      'out/preload/preload.cjs',
      'out/renderer/index.html',
    ];
    const [matcher] = getMainFileMatchers(root, distDir, String, {}, { info }, distDir, false);
    expect(
      kept(matcher, [...wanted, 'out/main/main.cjs.map', 'out/app/app.cjs', 'src/cluster/inline/inline.ts']),
    ).toEqual(wanted);
    expect(kept(unpacked, wanted)).toEqual(outside);
  });
});

it('no package is built for a machine without a LevelDB binary', () => {
  expect(() => builderConfig(electron, '1.0.0', { platform: 'win32', arch: 'arm64' })).toThrow(
    'no binary for win32-arm64',
  );
});

it('the macOS bundle gets the licences that lie beside Electron.app', async () => {
  const copies: string[][] = [];
  replace(fs, 'copyFileSync', (from: string, to: string) => copies.push([from, to]));
  replace(fs, 'rmSync', () => {});
  const { afterPack } = builderConfig({ ...electron, folder: 'runtime' }, '1.0.0', { platform: 'darwin', arch: 'x64' });
  await (afterPack as (context: object) => unknown)({ appOutDir: 'mac' });
  const resources = join('mac', 'Synod.app', 'Contents', 'Resources');
  expect(copies).toContainEqual([join('runtime', 'LICENSE'), join(resources, 'LICENSE.electron.txt')]);
  expect(copies).toContainEqual([join('runtime', 'LICENSES.chromium.html'), join(resources, 'LICENSES.chromium.html')]);
});
