/** Tells whether Linux has killed a process for lack of memory. The signal itself does not say who sent it. */
import { readFileSync } from 'node:fs';
import { SystemFailure } from '../system-failure.ts';

/** A kill is counted before the process is gone, which can take seconds, so the latest sample is not enough. */
const SAMPLES_KEPT = 10;
const GROUPS = '/sys/fs/cgroup';
/** A shell's exit code after SIGKILL has ended its child. */
const KILLED_CODE = 137;
/** What a shell, Go or another wrapper prints about a killed child, whatever code it then exits with. */
const KILLED_TEXT = /\bKilled\b|signal: killed|\bSIGKILL\b/;

export const UNKNOWN_KILLER = 'Synod did not kill it, and cannot tell whether the system did, for lack of memory.';

/** Kills so far in Synod's control group, which its children share, and on the whole computer. */
interface KillCounts {
  readonly group: number | null;
  readonly computer: number | null;
}

export interface ProcessEnd {
  readonly code: number | null;
  readonly signal: string | null;
  readonly stderr: string;
}

/** Create one before its process starts. */
export class MemoryKills {
  readonly #read: (path: string) => string;
  readonly #samples: KillCounts[] = [];

  /** @param read returns a file's text, or the empty text */
  constructor(read = systemFile) {
    this.#read = read;
    this.sample();
  }

  /** Call this regularly, so that a kill of long ago excuses nothing. */
  sample(): void {
    if (this.#samples.push(this.#count()) > SAMPLES_KEPT) this.#samples.shift();
  }

  /** Whether lack of memory ended a process that Synod did not kill. */
  explains({ code, signal, stderr }: ProcessEnd): 'yes' | 'no' | 'unknown' {
    const isKilled = signal === 'SIGKILL' || code === KILLED_CODE;
    if (!isKilled && !KILLED_TEXT.test(stderr)) return 'no';
    const [before, now] = [this.#samples[0]!, this.#count()];
    const [inGroup, onComputer] = [hasRisen(before.group, now.group), hasRisen(before.computer, now.computer)];
    if (inGroup ?? onComputer) return 'yes';
    // A kill in another group may have hit a stranger, or a container that the process started.
    return !isKilled || (onComputer ?? inGroup) === false ? 'no' : 'unknown';
  }

  #count(): KillCounts {
    const countIn = (path: string): number | null => {
      const count = /^oom_kill (\d+)$/m.exec(this.#read(path))?.[1];
      return count === undefined ? null : Number(count);
    };
    const counts = groupFiles(this.#read('/proc/self/cgroup')).map(countIn);
    return { group: counts.find((count) => count !== null) ?? null, computer: countIn('/proc/vmstat') };
  }
}

/** @param victim such as `the program` */
export function memoryFailure(victim: string, advice = ''): SystemFailure {
  return new SystemFailure({
    reason: `the system killed ${victim} for lack of memory`,
    remedy: `Close other programs or raise the memory limit, and try again. ${advice}`.trimEnd(),
    isMemoryKill: true,
  });
}

/** The counter's place under control groups of version 1 or 2. A container may see its own group as the root. */
function groupFiles(membership: string): string[] {
  const first = /^\d+:memory:(.*)$/m.exec(membership)?.[1];
  if (first !== undefined) return [first, ''].map((group) => `${GROUPS}/memory${group}/memory.oom_control`);
  const second = /^0::(.*)$/m.exec(membership)?.[1];
  return second === undefined ? [] : [second, ''].map((group) => `${GROUPS}${group}/memory.events`);
}

function hasRisen(before: number | null, now: number | null): boolean | null {
  return before === null || now === null ? null : now > before;
}

function systemFile(path: string): string {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    // Other systems have no such file, and a sandbox may hide it.
    return '';
  }
}
