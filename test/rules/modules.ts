/**
 * Loads a private copy of the repository's modules, with some files replaced. Unchanged files are compiled only once,
 * so a copy takes a fraction of the time that vitest needs to start.
 */
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { runInThisContext } from 'node:vm';
import { moduleRunnerTransform, transformWithOxc } from 'vite';

type Exports = Record<string, unknown>;
type Factory = (...helpers: unknown[]) => Promise<void>;

/** What Vite turns `import` and `export` into. */
const HELPERS = ['exports', 'exportName', 'exportAll', 'import', 'dynamic_import', 'import_meta'];

const factories = new Map<string, Factory>();
const paths = new Map<string, string>();

export class Modules {
  readonly #texts: ReadonlyMap<string, string>;
  readonly #loaded: Map<string, Exports>;

  /**
   * @param texts replaces the text of files, by absolute path
   * @param stubs replaces the exports of packages, by name, and of files, by absolute path
   */
  constructor(texts: ReadonlyMap<string, string>, stubs: Readonly<Record<string, Exports>>) {
    this.#texts = texts;
    this.#loaded = new Map(Object.entries(stubs));
  }

  async load(path: string): Promise<Exports> {
    const known = this.#loaded.get(path);
    if (known !== undefined) return known;
    if (path.endsWith('?raw')) return { default: readFileSync(path.slice(0, -'?raw'.length), 'utf8') };
    if (path.endsWith('.json')) {
      const json = JSON.parse(readFileSync(path, 'utf8'));
      return { ...json, default: json };
    }
    if (!path.endsWith('.ts') && !this.#texts.has(path)) return import(/* @vite-ignore */ path);

    const exports: Exports = {};
    this.#loaded.set(path, exports);
    const exportName = (name: string, get: () => unknown) =>
      Object.defineProperty(exports, name, { get, enumerable: true, configurable: true });
    const exportAll = (other: Exports) => Object.keys(other).forEach((name) => exportName(name, () => other[name]));
    const load = (specifier: string) => this.load(pathOf(specifier, path));
    const factory = await this.#factoryOf(path);
    await factory(exports, exportName, exportAll, load, load, {
      url: pathToFileURL(path).href,
      dirname: dirname(path),
    });
    return exports;
  }

  async #factoryOf(path: string): Promise<Factory> {
    const text = this.#texts.get(path);
    if (text !== undefined) return compile(path, text);
    if (!factories.has(path)) factories.set(path, await compile(path, readFileSync(path, 'utf8')));
    return factories.get(path)!;
  }
}

async function compile(path: string, text: string): Promise<Factory> {
  const { code: plain } = await transformWithOxc(text, path, { sourcemap: false });
  const { code } = (await moduleRunnerTransform(plain, { mappings: '' }, path, text))!;
  const parameters = HELPERS.map((name) => `__vite_ssr_${name}__`);
  return runInThisContext(`async (${parameters}) => { 'use strict'; ${code}\n}`, { filename: path });
}

function pathOf(specifier: string, importer: string): string {
  if (specifier.startsWith('.')) return resolve(dirname(importer), specifier);
  if (!specifier.startsWith('#')) return specifier;
  const [name, raw = ''] = specifier.split(/(?=\?)/) as [string, string?];
  if (!paths.has(name)) paths.set(name, createRequire(importer).resolve(name));
  return paths.get(name) + raw;
}
