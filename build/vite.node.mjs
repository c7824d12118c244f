// Vite configuration of one bundle for Node or Electron: a single CommonJS file, as a worker or a sandboxed preload
// has to be, with everything inside but the runtime itself and the native module.
import { builtinModules } from 'node:module';
import { basename, dirname } from 'node:path';
import { root } from './setup/paths.mjs';

/** Modules that a bundle takes from where it runs: Electron's own, and what finds and loads LevelDB's native part. */
export const EXTERNAL = ['electron', 'classic-level/binding.js'];

/** All else of LevelDB goes into the bundle: every thread of a node would look for twenty files before it starts. */
const nativePart = {
  name: 'native-part',
  enforce: 'pre',
  resolveId(source, importer) {
    const binding = source === './binding' && /[\\/]classic-level[\\/]/.test(importer ?? '');
    return binding ? { id: 'classic-level/binding.js', external: true } : null;
  },
};

/** Bundles undici. Electron's downloader loads it with a `require` of its own, and without it silently uses no proxy. */
const proxySupport = {
  name: 'proxy-support',
  transform: {
    filter: { id: /@electron[\\/]get[\\/]dist[\\/]proxy\.js$/ },
    handler: (code) => ({ code: code.replace('const require = createRequire(import.meta.url);', ''), map: null }),
  },
};

/**
 * With one character beyond ASCII, every thread has to decode its bundle, and keeps two bytes for each character of it. In
 * `String.raw` the escape stays as it is, which is the same only to a regular expression.
 */
const asciiOnly = {
  name: 'ascii-only',
  generateBundle(_options, files) {
    const escaped = (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;
    for (const file of Object.values(files)) if (file.type === 'chunk') file.code = file.code.replace(/[\u0080-\uffff]/g, escaped);
  },
};

/**
 * @param {string} entry absolute path of the TypeScript module to start from
 * @param {string} file absolute path of the bundle
 * @param {(string | RegExp)[]} [external] what is left out of the bundle besides Node's own modules
 * @param {boolean} [split] whether what is imported on demand goes into files of its own
 * @returns {import('vite').InlineConfig}
 */
export function nodeBundle(entry, file, external = EXTERNAL, split = false) {
  return {
    root,
    configFile: false,
    publicDir: false,
    logLevel: 'warn',
    plugins: [nativePart, proxySupport, asciiOnly],
    ssr: { noExternal: true },
    build: {
      ssr: true,
      outDir: dirname(file),
      emptyOutDir: false,
      target: 'node20',
      minify: false,
      sourcemap: true,
      // The licences of what the bundle contains go where the bundle goes.
      license: { fileName: `${basename(file)}.licenses.md` },
      rolldownOptions: {
        input: entry,
        external: [/^node:/, ...builtinModules, ...external],
        output: {
          format: 'cjs',
          entryFileNames: basename(file),
          chunkFileNames: `${basename(file, '.cjs')}-[name].cjs`,
          codeSplitting: split,
          // Every thread reads its bundle, and keeps it in memory.
          comments: { legal: true, annotation: false, jsdoc: false },
        },
      },
    },
  };
}
