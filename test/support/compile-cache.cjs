// Caches the compiled code of bundles, as Node 22 can by itself. The tests start thousands of processes and threads,
// and compiling is half of each start.
const { existsSync, mkdirSync, readFileSync, renameSync, statSync, writeFileSync } = require('node:fs');
const Module = require('node:module');
const { dirname, join, relative, sep } = require('node:path');
const { Script } = require('node:vm');
const { threadId } = require('node:worker_threads');

const out = join(__dirname, '..', '..', 'out') + sep;
const cache = join(out, '.compiled');
const load = Module._extensions['.js'];

Module._extensions['.js'] = (module, filename) => {
  if (!filename.startsWith(out) || !filename.endsWith('.cjs')) return load(module, filename);
  // V8 compares only the length of the source, so an entry begins with the bundle's time.
  const stamp = Buffer.from(`${statSync(filename).mtimeMs}\n`);
  const entry = join(cache, relative(out, filename).replaceAll(sep, '-'));
  const kept = existsSync(entry) ? readFileSync(entry) : undefined;
  const cachedData = kept?.subarray(0, stamp.length).equals(stamp) ? kept.subarray(stamp.length) : undefined;
  const script = new Script(Module.wrap(readFileSync(filename, 'utf8').replace(/^#!/, '//')), { filename, cachedData });
  const { exports } = module;
  script.runInThisContext().call(exports, exports, Module.createRequire(filename), module, filename, dirname(filename));
  // Another process must not read half a file, and Windows cannot replace one that is being read.
  if (script.cachedDataRejected === false || process.platform === 'win32') return;
  const draft = `${entry}.${process.pid}.${threadId}`;
  mkdirSync(cache, { recursive: true });
  writeFileSync(draft, Buffer.concat([stamp, script.createCachedData()]));
  renameSync(draft, entry);
};
