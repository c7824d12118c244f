/** Builds the lock-step node around etcd's raft library, from Debian's packages. */
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { outDir, root } from '#build/setup/paths.mjs';
import { ensureSystemPackages } from '#build/setup/system.mjs';
import { unpackPackages } from '../support/debian-packages.ts';

const run = promisify(execFile);
const folder = join(outDir, 'etcd');
const sources = join(folder, 'sources');

/** Unpacked, not installed: the rest of etcd depends on 140 more packages. */
const PACKAGES = ['golang-etcd-server-dev', 'golang-github-gogo-protobuf-dev', 'golang-github-golang-protobuf-1-3-dev'];

/** Returns the path of the program. */
export async function buildEtcdNode(): Promise<string> {
  await ensureSystemPackages({ libraries: false, go: true });
  await unpackPackages(PACKAGES, sources);
  const program = join(folder, 'etcd-node');
  const env = { ...process.env, GO111MODULE: 'off', CGO_ENABLED: '0', GOPATH: join(sources, 'usr', 'share', 'gocode') };
  await run('go', ['build', '-o', program], { env, cwd: join(root, 'test', 'etcd') });
  return program;
}
