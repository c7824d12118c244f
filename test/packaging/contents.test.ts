import { isAscii } from 'node:buffer';
import { existsSync, mkdtempSync, readFileSync, readdirSync, rmSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { extractFile } from '@electron/asar';
import { afterAll, describe, expect, it } from 'vitest';
import { builderConfig, PACKED } from '#build/electron-builder.mjs';
import { fonts, NOTICES } from '#build/notices.mjs';
import { RUN_EXTENSION } from '#session/files/file-access.ts';
import { archive, archiveFiles, distribution, licenceFolder, resources, unpacked } from './distribution.ts';

const WORKERS = ['cached', 'compare', 'router', 'node', 'replayer', 'job', 'program'].map(
  (name) => `out/main/${name}-worker.cjs`,
);
const CLI_CHUNKS = readdirSync(new URL('../../out/cli', import.meta.url)).filter((name) => name.endsWith('.cjs'));
/** Bundles that are loaded as plain files, and so must be outside the asar archive. */
const LOADED = [...WORKERS, 'out/page/page.html', ...CLI_CHUNKS.map((name) => `out/cli/${name}`)];
const manifest = JSON.parse(readFileSync(new URL('../../package.json', import.meta.url), 'utf8')) as {
  version: string;
};

describe('the packaged application', () => {
  const files = archiveFiles();
  const names = [...files.keys()];

  it('the package contains the main, preload and page bundles', () => {
    const needed = [
      'package.json',
      'out/cli/cli.cjs',
      'out/main/main.cjs',
      'out/main/icon.png',
      'out/preload/preload.cjs',
      'out/renderer/index.html',
      ...LOADED,
    ];
    expect(names).toEqual(expect.arrayContaining(needed));
  });

  it('the package contains no development files', () => {
    expect(
      names.filter((name) => !/^(?:package\.json|out\/(?:main|cli|preload|renderer|page)\/|node_modules\/)/.test(name)),
    ).toEqual([]);
    expect(names.filter((name) => /\.(?:map|ts|vue|cc|h|gyp)$|(?:^|\/)(?:test|deps|\.bin)\//.test(name))).toEqual([]);
    const packages = new Set(
      names.filter((name) => name.startsWith('node_modules/')).map((name) => name.split('/')[1]),
    );
    expect(
      [...packages].filter((name) => /^(?:electron|vite|vitest|vue|typescript|playwright|oxlint)/.test(name ?? '')),
    ).toEqual([]);
  });

  it('the package has no code that loads the page from the dev server', () => {
    const scripts = names.filter((name) => /^out\/.*\.(?:c?js|html)$/.test(name));
    const knowsServer = (name: string) =>
      /SYNOD_DEV_SERVER|@vite\/client/.test(extractFile(archive, join(name)).toString());
    expect(scripts.filter(knowsServer)).toEqual([]);
  });

  it('the package has ASCII-only thread bundles, which take one byte per character in memory', () => {
    expect(LOADED.filter((name) => !isAscii(readFileSync(join(unpacked, name))))).toEqual([]);
  });

  it('the package keeps workers and the native module outside the archive, where threads load them', () => {
    const outside = names.filter((name) => name.startsWith('node_modules/') || LOADED.includes(name));
    expect(outside.filter((name) => files.get(name) !== true)).toEqual([]);
    for (const worker of LOADED) expect(existsSync(join(unpacked, worker))).toBe(true);
    const prebuilt = join(unpacked, 'node_modules', 'classic-level', 'prebuilds');
    expect(readdirSync(prebuilt)).toEqual([
      `${process.platform}-${process.platform === 'darwin' ? 'x64+arm64' : process.arch}`,
    ]);
  });

  it('the package unpacks only the files that threads load', () => {
    const packed = names.filter((name) => files.get(name) === true && !name.startsWith('node_modules/'));
    expect(packed.sort()).toEqual([...LOADED].sort());
  });

  it('the package matches the latest build', () => {
    const built = PACKED.flatMap((folder) =>
      readdirSync(new URL(`../../out/${folder}`, import.meta.url), { recursive: true, withFileTypes: true }),
    )
      .filter((entry) => entry.isFile() && !/\.map$|licenses\.md$/.test(entry.name))
      .map((entry) => join(entry.parentPath, entry.name));
    expect(built.length).toBeGreaterThan(10);
    const root = fileURLToPath(new URL('../..', import.meta.url));
    const stale = built
      .map((file) => relative(root, file))
      .filter((name) => !readFileSync(join(root, name)).equals(extractFile(archive, name)));
    expect(stale).toEqual([]);
  });

  it('the package states its version, and that of the fallback runtime if it uses one', () => {
    const packaged = JSON.parse(extractFile(archive, 'package.json').toString()) as { version: string; main: string };
    expect(packaged.version).toBe(distribution.version);
    expect(packaged.main).toBe('out/main/main.cjs');
    const [plain, ...suffix] = distribution.version.split('+');
    expect(plain).toBe(manifest.version);
    for (const text of suffix) expect(text).toMatch(/^fallback-electron-\d+\.\d+\.\d+$/);
  });

  it('the package has a page that loads only packaged files, and no inline script', () => {
    const page = extractFile(archive, join('out', 'renderer', 'index.html')).toString();
    const links = [...page.matchAll(/(?:src|href)="([^"]+)"/g)].map((match) => match[1] ?? '');
    expect(links.length).toBeGreaterThan(0);
    for (const link of links) expect(names).toContain(`out/renderer/${link.replace(/^\.\//, '')}`);
    expect(page).not.toMatch(/<script(?![^>]*\ssrc=)/);
  });

  it('the package carries the licences of the runtime, of itself and of what it bundles', () => {
    for (const name of ['LICENSE.txt', 'LICENSE.electron.txt', 'LICENSES.chromium.html']) {
      expect(existsSync(join(licenceFolder, name)), name).toBe(true);
    }
    // Checks one dependency of each kind (bundled, native, loaded at run time, font), since no single bundler sees them
    // all.
    const titles = readFileSync(join(licenceFolder, NOTICES), 'utf8')
      .match(/^## .*\)$/gm)
      ?.join('\n');
    const some = ['@vue/runtime-core - ', 'zod - ', 'LevelDB (', 'Snappy (', 'node-gyp-build - ', ...fonts()];
    for (const name of some) expect(titles).toContain(`## ${name}`);
    expect(fonts()).toHaveLength(2);
  });

  it('the package contains no leftovers of the stock Electron runtime', () => {
    const left = ['app', 'default_app.asar', 'app-update.yml', '../synod-runtime.json'];
    expect(left.filter((name) => existsSync(join(resources, name)))).toEqual([]);
  });
});

describe('the packaged storage module', () => {
  const folder = mkdtempSync(join(tmpdir(), 'synod-packaging-'));
  afterAll(() => rmSync(folder, { recursive: true, force: true }));

  it('the packaged storage module opens, writes and reads using only packaged files', async () => {
    const requirePackaged = createRequire(join(unpacked, 'out', 'main', 'node-worker.cjs'));
    expect(requirePackaged.resolve('classic-level').startsWith(unpacked)).toBe(true);
    const { ClassicLevel } = requirePackaged('classic-level') as typeof import('classic-level');
    const database = new ClassicLevel<string, string>(join(folder, 'disk'));
    await database.put('promised', '3.1', { sync: true });
    await database.close();
    const again = new ClassicLevel<string, string>(join(folder, 'disk'));
    expect(await again.get('promised')).toBe('3.1');
    await again.close();
  });
});

describe('the association of run files', () => {
  it("the run file association is the same on every system, and uses the saved files' extension", () => {
    const electron = { version: '1.2.3', folder: '' } as Parameters<typeof builderConfig>[0];
    expect(builderConfig(electron, '0.0.0').fileAssociations).toEqual([
      { ext: RUN_EXTENSION, name: 'Synod run', mimeType: 'application/x-synod-run', role: 'Editor' },
    ]);
  });
});
