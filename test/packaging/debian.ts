/**
 * A minimal Debian for installing the .deb. mmdebstrap builds it on a tmpfs from this machine's apt sources, in
 * namespaces that vanish with this process.
 */
import { execFile, spawn, spawnSync, type ChildProcess } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { ensureSystemPackages } from '#build/setup/system.mjs';

const SOURCES = ['debian.sources', 'ubuntu.sources']
  .map((name) => `/etc/apt/sources.list.d/${name}`)
  .concat('/etc/apt/sources.list');

/** Mounts the tmpfs, prints its PID, and keeps the namespaces alive until its input ends. */
const HOLDER = [
  'set -e',
  'read number others < /proc/self/stat',
  'mount -t tmpfs -o mode=755 tmpfs "$1"',
  'echo "$number"',
  'exec cat > /dev/null',
].join('\n');

/** The home folders of root and of the ordinary user inside the Debian system. */
export const ROOT_HOME = '/srv/admin';
export const USER_HOME = '/srv/person';

export interface DebianCommandResult {
  readonly code: number;
  readonly out: string;
  readonly error: string;
}

export class Debian {
  readonly #folder: string;
  readonly #holder: ChildProcess;
  readonly #number: string;

  private constructor(folder: string, holder: ChildProcess, number: string) {
    this.#folder = folder;
    this.#holder = holder;
    this.#number = number;
  }

  /** Returns the system, or the reason why this machine cannot create one. */
  static async make(): Promise<Debian | string> {
    const sources = SOURCES.find((file) => existsSync(file));
    if (process.platform !== 'linux' || sources === undefined) return 'it needs a Debian or Ubuntu';
    if (process.getuid?.() !== 0) return 'it needs to run as root';
    if (spawnSync('unshare', ['--mount', '--pid', '--fork', 'true']).status !== 0)
      return 'it needs mount and process namespaces';
    try {
      await ensureSystemPackages({ libraries: false, debian: true });
    } catch (error) {
      return `it needs mmdebstrap: ${(error as Error).message}`;
    }
    const folder = mkdtempSync(join(tmpdir(), 'synod-debian-'));
    const holder = spawn('unshare', ['--mount', '--pid', '--fork', '--kill-child', 'sh', '-c', HOLDER, 'sh', folder], {
      stdio: ['pipe', 'pipe', 'inherit'],
    });
    const [number] = (await createInterface(holder.stdout!)[Symbol.asyncIterator]().next()).value?.split(' ') ?? [];
    const debian = new Debian(folder, holder, number ?? '');
    const why = number === undefined ? 'it needs to mount a folder in memory' : await debian.#fill(sources);
    if (why === null) return debian;
    debian.end();
    return why;
  }

  async #fill(sources: string): Promise<string | null> {
    const suite = /^VERSION_CODENAME=(.*)$/m.exec(readFileSync('/etc/os-release', 'utf8'))?.[1] ?? 'stable';
    const made = await this.#enter([
      'mmdebstrap',
      '--quiet',
      '--variant=apt',
      '--dpkgopt=force-unsafe-io',
      '--aptopt=Acquire::Retries "3"',
      '--skip=cleanup/apt/lists,check/empty',
      suite,
      this.#folder,
      sources,
    ]);
    if (made.code !== 0) return `mmdebstrap failed: ${made.error.trim().split('\n').at(-1)}`;
    const prepare = [
      'cp /etc/resolv.conf /etc/hosts "$1/etc"',
      `mkdir "$1${ROOT_HOME}"`,
      'mount -t proc proc "$1/proc"',
      'mount --rbind /dev "$1/dev"',
      'mkdir -p /tmp/.X11-unix "$1/tmp/.X11-unix"',
      'mount --bind /tmp/.X11-unix "$1/tmp/.X11-unix"',
    ].join(' && ');
    const prepared = await this.#enter(['sh', '-c', prepare, 'sh', this.#folder]);
    return prepared.code === 0 ? null : prepared.error;
  }

  runAsRoot(words: readonly string[], env: Readonly<Record<string, string>> = {}): Promise<DebianCommandResult> {
    const clean = [
      'env',
      '-i',
      `HOME=${ROOT_HOME}`,
      'PATH=/usr/sbin:/usr/bin:/sbin:/bin',
      'LANG=C.UTF-8',
      'DEBIAN_FRONTEND=noninteractive',
    ];
    return this.#enter(['chroot', this.#folder, ...clean, ...assignments(env), ...words]);
  }

  runAsUser(words: readonly string[], env: Readonly<Record<string, string>> = {}): Promise<DebianCommandResult> {
    const person = [
      'setpriv',
      '--reuid=1000',
      '--regid=1000',
      '--clear-groups',
      'env',
      '-C',
      USER_HOME,
      `HOME=${USER_HOME}`,
    ];
    return this.runAsRoot([...person, ...assignments(env), ...words]);
  }

  /** Stops all processes inside and removes the system. */
  end(): void {
    this.#holder.stdin!.end();
    this.#holder.once('close', () => rmSync(this.#folder, { recursive: true, force: true }));
  }

  async copyIn(file: string, name: string): Promise<string> {
    const { code, error } = await this.#enter(['cp', file, join(this.#folder, 'tmp', name)]);
    if (code !== 0) throw new Error(error);
    return `/tmp/${name}`;
  }

  #enter(words: readonly string[]): Promise<DebianCommandResult> {
    return new Promise((resolve) => {
      const args = [`--target=${this.#number}`, '--mount', '--pid', ...words];
      execFile('nsenter', args, { maxBuffer: 64 * 1024 * 1024 }, (failure, out, error) => {
        resolve({ code: failure === null ? 0 : Number(failure.code ?? 1), out, error });
      });
    });
  }
}

function assignments(env: Readonly<Record<string, string>>): string[] {
  return Object.entries(env).map(([name, value]) => `${name}=${value}`);
}
