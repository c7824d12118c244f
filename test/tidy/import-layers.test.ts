/** Defines and enforces the import rules between folders (docs/internals/architecture.md, *Folders*). */
import { describe, expect, it } from 'vitest';
import { importedPath } from '#build/check/imports.mjs';
import { importsOf, read, repositoryFiles } from './files.ts';

const ENGINE = [
  'src/util',
  'src/protocols/kit',
  'src/protocols/log-service',
  'src/protocols',
  'src/cluster/network',
  'src/cluster',
];
/** Shared by the CLI and the main process, which must not import each other. */
const BELOW_FRONT_ENDS = [
  ...ENGINE,
  'src/view/picture',
  'src/cluster/checks',
  'src/scenario',
  'src/cluster/inline',
  'src/util/system',
  'src/features/search/futures',
  'src/features/experiments',
  'src/features/teaching',
  'src/session/contract',
  'src/view',
  'src/session/launch',
  'src/view/exports',
  'src/entry/workers',
];
/** What the window may import of `src`: code that needs neither Node nor threads. */
const SHARED = [
  ...ENGINE,
  'src/view/picture',
  'src/cluster/checks',
  'src/scenario/quantity.ts',
  'src/scenario/sweep.ts',
  'src/session/jobs/job.ts',
  'src/features/fuzz/finding-text.ts',
  'src/features/fuzz/checks.ts',
  'src/features/fuzz/program/target.ts',
  ...['coverage', 'report', 'stages'].map((name) => `src/features/fuzz/test/${name}.ts`),
  'src/features/experiments/sweep',
  'src/features/teaching/challenge/verdict.ts',
  'src/session/contract',
];

const WINDOW_BASE = ['src/view/model', 'renderer/lib', 'renderer/run'];

/** The folders, files and packages that each layer may import, besides itself. */
const allowedImports: Record<string, readonly string[]> = {
  'src/util': [],
  'src/protocols/kit': ['src/util'],
  'src/protocols/log-service': ['src/util', 'src/protocols/kit'],
  'src/protocols': ['src/util', 'src/protocols/kit', 'src/protocols/log-service'],
  'src/cluster/network': ['src/util', 'src/protocols/kit'],
  'src/cluster': [...ENGINE, 'zod', 'jsonc-parser', 'fflate'],
  'src/view/picture': ENGINE,
  'src/cluster/checks': [...ENGINE, 'src/view/picture', 'edn-data'],
  'src/scenario': [...ENGINE, 'src/cluster/checks', 'yaml', 'zod'],
  'src/cluster/inline': [...ENGINE, 'src/cluster/checks'],
  'src/util/system': [
    ...ENGINE,
    'src/cluster/checks',
    'src/cluster/inline',
    'node',
    'classic-level',
    'cross-spawn',
    'which',
  ],
  'src/features/experiments/compare': [
    ...ENGINE,
    'src/cluster/checks',
    'src/scenario',
    'src/cluster/inline',
    'src/view/picture',
    'zod',
  ],
  'src/features/teaching/challenge': [
    ...ENGINE,
    'src/cluster/checks',
    'src/scenario',
    'src/cluster/inline',
    'src/features/search/futures',
  ],
  'src/features/search/futures': [...ENGINE, 'src/cluster/checks', 'src/scenario', 'src/cluster/inline'],
  'src/features/teaching/practice': [
    ...ENGINE,
    'src/view/picture',
    'src/scenario',
    'src/cluster/inline',
    'src/features/search/futures',
    'src/features/teaching/lesson',
    'yaml',
  ],
  'src/features/teaching/lesson': [...ENGINE, 'src/scenario', 'src/cluster/inline', 'src/features/search/futures'],
  'src/features/experiments/atlas': [
    ...ENGINE,
    'src/cluster/checks',
    'src/scenario',
    'src/cluster/inline',
    'src/features/search/futures',
    'src/view/picture',
  ],
  'src/features/experiments/sweep': [
    ...ENGINE,
    'src/cluster/checks',
    'src/scenario',
    'src/cluster/inline',
    'src/view/picture',
    'src/features/experiments/compare',
    'echarts',
    'yaml',
  ],
  'src/session/contract': [
    ...ENGINE,
    'src/features/experiments/atlas',
    'src/features/experiments/sweep',
    'src/scenario/sweep.ts',
    'src/cluster/checks',
    'src/features/teaching/challenge/verdict.ts',
    'src/features/experiments/compare',
    'src/features/search/futures',
    'src/view/picture',
    'src/scenario/compared.ts',
    'src/features/teaching/lesson/view.ts',
    'src/features/teaching/practice/diagnosis.ts',
    'zod',
  ],
  'src/session/launch': [...ENGINE, 'src/scenario', 'src/features/experiments', 'src/util/system', 'node:path'],
  'src/view/exports': [
    ...ENGINE,
    'src/cluster/checks',
    'src/scenario',
    'src/cluster/inline',
    'src/view/picture',
    'src/session/contract',
    'src/view',
    'src/util/system/turn.ts',
  ],
  'src/entry/workers': [
    ...ENGINE,
    'src/scenario',
    'src/cluster/checks',
    'src/cluster/inline',
    'src/util/system',
    'src/features/search/futures',
    'src/features/experiments',
    'node:worker_threads',
  ],
  'src/session/terminal': [...BELOW_FRONT_ENDS, 'package.json', 'node', 'yaml'],
  'src/session/terminal': [
    ...BELOW_FRONT_ENDS,
    'src/session',
    'src/session/terminal',
    'package.json',
    'node',
    'zod',
    'yaml',
    'commander',
    'yauzl',
    'tinyglobby',
  ],
  'src/entry/library': [...BELOW_FRONT_ENDS, 'src/session/terminal', 'node'],
  'src/session': [...BELOW_FRONT_ENDS, 'zod', 'fflate'],
  'src/entry/page': [...BELOW_FRONT_ENDS, 'src/session', 'package.json', 'zod'],
  'electron/main': [...BELOW_FRONT_ENDS, 'src/session', 'node', 'electron', 'zod', 'shell-path'],
  'electron/dev': ['electron/main'],
  'electron/preload': ['src/session/contract', 'electron'],
  // The window's layers: model, then stores, then components.
  'src/view/model': SHARED,
  'src/view/stage': [...SHARED, 'src/view/model'],
  'renderer/chart': [...SHARED, 'renderer/lib', 'vue'],
  'renderer/stores': [...SHARED, ...WINDOW_BASE, 'vue', 'pinia'],
  'renderer/components': [
    ...SHARED,
    ...WINDOW_BASE,
    'renderer/actions',
    'renderer/stores',
    'vue',
    'reka-ui',
    '@lucide/vue',
  ],
  'renderer/actions': [...SHARED, ...WINDOW_BASE, 'renderer/stores', 'vue', '@lucide/vue'],
  renderer: [
    ...SHARED,
    'src/view/model',
    'src/view/stage',
    'src/features/experiments/atlas',
    'renderer',
    'vue',
    'pinia',
    'marked',
    'reka-ui',
    'zod',
    '@lucide/vue',
  ],
};

const SOURCE = /^(src|electron|renderer)\/.*\.(ts|vue)$/;

interface Import {
  readonly from: string;
  readonly to: string;
}

function importsIn(from: string): Import[] {
  const own = importsOf(read(from)).filter((name) => !name.endsWith('.css') && !name.startsWith('@fontsource'));
  return own.map((name) => ({ from, to: importedPath(from, name) }));
}

const layerOf = (path: string) => Object.keys(allowedImports).find((layer) => path.startsWith(`${layer}/`));

function isAllowed({ from, to }: Import): boolean {
  if (from === 'src/index.ts') return to.startsWith('src/entry/library/');
  const layer = layerOf(from);
  if (layer === undefined) return false;
  return [layer, ...allowedImports[layer]!].some((one) => {
    if (one === 'node') return to.startsWith('node:');
    return to === one || to.startsWith(`${one}/`);
  });
}

describe('import layers', () => {
  it('every import form is parsed, and forbidden imports are rejected', () => {
    expect(
      importsOf(
        "import x, { type Y } from './a.ts';\nexport * from './b.ts';\nawait import('./c.ts');\nimport './d.css';",
      ),
    ).toEqual(['./a.ts', './b.ts', './c.ts', './d.css']);
    expect(isAllowed({ from: 'src/kit/x.ts', to: 'src/engine/cluster/y.ts' })).toBe(false);
    expect(isAllowed({ from: 'src/engine/cluster/x.ts', to: 'node:fs' })).toBe(false);
    expect(isAllowed({ from: 'src/exports/x.ts', to: 'node:fs' })).toBe(false);
    expect(isAllowed({ from: 'electron/main/x.ts', to: 'src/session/terminal/files/files.ts' })).toBe(false);
    expect(isAllowed({ from: 'src/api/x.ts', to: 'src/session/terminal/files/files.ts' })).toBe(false);
    expect(isAllowed({ from: 'renderer/App.vue', to: 'src/cluster/inline/inline.ts' })).toBe(false);
  });

  it('every source file imports only from its allowed layers', () => {
    const imports = repositoryFiles(SOURCE).flatMap(importsIn);
    expect(imports.length).toBeGreaterThan(1000);
    expect(imports.filter((one) => !isAllowed(one)).map(({ from, to }) => `${from} imports ${to}`)).toEqual([]);
  });

  it('the handlers and the live page load nothing of Node, even through other modules', () => {
    const reached = new Set(repositoryFiles(/^src\/(app|page)\/.*\.ts$/));
    const found: string[] = [];
    for (const from of reached) {
      for (const name of importsOf(read(from).replace(/^(import|export) type [^;]*;/gm, ''))) {
        const to = importedPath(from, name);
        if (to.endsWith('.ts')) reached.add(to);
        else if (to.startsWith('node:')) found.push(`${from} imports ${to}`);
      }
      if (/\bBuffer\.|(?<![.\w])process\.(?:env|platform|pid|cwd|hrtime)|__dirname/.test(read(from))) found.push(from);
    }
    expect(reached).toContain('src/cluster/threads/router-server.ts');
    expect(found).toEqual([]);
  });

  it('an import from another room, or from three folders up, uses the name of the room', () => {
    const roomOf = (path: string) => /^(?:src\/)?[^/]+/.exec(path)![0];
    const isNear = (from: string, name: string) =>
      !name.startsWith('../../../') && roomOf(importedPath(from, name)) === roomOf(from);
    const relative = repositoryFiles(SOURCE)
      .filter((from) => from !== 'src/index.ts')
      .flatMap((from) => importsOf(read(from)).map((name) => ({ from, name })))
      .filter(({ name }) => /^\..*\.(?:ts|vue|mjs)$/.test(name));
    expect(relative.length).toBeGreaterThan(1000);
    expect(relative.filter(({ from, name }) => !isNear(from, name))).toEqual([]);
  });

  it('the rules follow the order of the folder table in the architecture page', () => {
    const table = read('docs/internals/architecture.md');
    const groups: string[] = table.match(/(?<=^\| `)(?:src\/\w+|electron|renderer)(?=`)/gm) ?? [];
    const rowOf = (path: string) => groups.findIndex((group) => `${path}/`.startsWith(`${group}/`));
    const wrong = Object.entries(allowedImports).flatMap(([layer, allowed]) =>
      allowed.filter((one) => rowOf(one) > rowOf(layer)).map((one) => `${layer} may import ${one}`),
    );
    expect(Object.keys(allowedImports).filter((layer) => rowOf(layer) < 0)).toEqual([]);
    expect(wrong).toEqual([]);
  });
});
