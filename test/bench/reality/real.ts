/** Measures a case on real clusters, each of which trial.py starts and removes. */
import { execFile, spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { availableParallelism, cpus, release } from 'node:os';
import { setTimeout } from 'node:timers/promises';
import { promisify } from 'node:util';
import { assignToRegions, regionPresets } from '#cluster/network/region-presets.ts';
import { CLIENT_FIRST } from '#protocols/kit/protocol.ts';
import { nodesOf } from '#scenario/schema.ts';
import { Refusal } from '#util/refusal.ts';
import { endsWithLeader, hasRegions, TITLES, variesWidely, type Case, type System } from './cases.ts';

const ZOOKEEPER_JAR = '/usr/share/java/zookeeper.jar';
/** A trial is repeated if the relay delayed its packets by more than this on average. */
const LATE_MS_MAX = 2;
const ATTEMPTS = 3;
/** The time between the starts of trials that run side by side. */
const STAGGER_MS = 7000;

interface Trial {
  readonly value: number;
  readonly lateMs: number;
  readonly load: number;
}

export interface Series {
  readonly values: readonly number[];
  /** The relay's mean lateness in the worst trial. */
  readonly lateMs: number;
  /** The machine's highest load average at the end of a trial. */
  readonly load?: number;
}

/** Returns what a command prints, or `null` if it is missing or fails. */
function outputOf(command: string, ...args: string[]): string | null {
  const { status, stdout } = spawnSync(command, args, { encoding: 'utf8' });
  return status === 0 ? stdout : null;
}

/** @throws Refusal listing everything that this machine lacks. */
export function checkMachine(): void {
  if (process.platform !== 'linux')
    throw new Refusal('The reality bench needs Linux, root, and Debian’s etcd-server and zookeeper.');
  const packages = Object.entries({
    gcc: outputOf('cc', '--version'),
    zookeeper: existsSync(ZOOKEEPER_JAR) && outputOf('java', '--version'),
    iproute2: outputOf('ip', '-V'),
    python3: outputOf('python3', '--version'),
  }).flatMap(([name, found]) => (found ? [] : [name]));
  const needs = [
    ...(outputOf('unshare', '--net', '--mount', 'true') === null
      ? ['root, to make network namespaces (a container must be privileged)']
      : []),
    ...(existsSync('/dev/net/tun') ? [] : ['/dev/net/tun: modprobe tun']),
    ...(outputOf('etcd', '--version')?.includes('Version: 3.5.')
      ? []
      : ['etcd 3.5 on the PATH, such as Debian 13’s etcd-server']),
    ...(packages.length === 0 ? [] : [`packages: apt-get install ${packages.join(' ')}`]),
  ];
  if (needs.length > 0) throw new Refusal(['Nothing was measured. The reality bench needs:', ...needs].join('\n  '));
}

export function describeMachine(): string {
  const version = (text: string | null): string => /\d+\.\d+(\.\d+)?/.exec(text ?? '')?.[0] ?? '(unknown version)';
  const etcd = version(outputOf('etcd', '--version'));
  const zookeeper = version(outputOf('java', '-cp', ZOOKEEPER_JAR, 'org.apache.zookeeper.Version'));
  const congestion = readFileSync('/proc/sys/net/ipv4/tcp_congestion_control', 'utf8').trim();
  const cores = `${availableParallelism()} cores of ${cpus()[0]!.model.trim()}`;
  return `etcd ${etcd} and ZooKeeper ${zookeeper} on Linux ${version(release())} with ${congestion}; ${cores}`;
}

/** @throws Refusal if a trial fails, or the machine stays too busy. */
export async function measureReal(one: Case, system: System): Promise<Series> {
  const trials: Trial[] = [];
  if (endsWithLeader(one) && one.steps.length > 1) {
    // These clusters wait for minutes.
    const start = (index: number) => setTimeout(index * STAGGER_MS).then(() => punctualTrial(one, system));
    trials.push(...(await Promise.all([0, 1, 2, 3, 4].map(start))));
  } else while (trials.length < (variesWidely(one, system) ? 11 : 3)) trials.push(await punctualTrial(one, system));
  const worst = (key: keyof Trial): number => Math.max(...trials.map((trial) => trial[key]));
  return { values: trials.map(({ value }) => value), lateMs: worst('lateMs'), load: worst('load') };
}

async function punctualTrial(one: Case, system: System): Promise<Trial> {
  // A shared sync releases its replies in one burst, whose lateness is small beside the sync.
  const syncs = one.steps.map((step) => (step[0] === 'disk' && step[1] === 'all' ? step[2] : 0));
  const lateMsMax = Math.max(LATE_MS_MAX, ...syncs.map((ms) => ms / 25));
  for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
    const trial = await runTrial(one, system);
    if (trial.lateMs <= lateMsMax) return trial;
    process.stderr.write(`  discarded a trial of ${TITLES[system]}: packets were ${trial.lateMs} ms late\n`);
  }
  throw new Refusal('The machine is too busy to deliver packets on time. Stop other work and try again.');
}

async function runTrial(one: Case, system: System): Promise<Trial> {
  const continents = regionPresets.find(({ name }) => name === 'three-continents')!.regions;
  const hosts = { voters: nodesOf(one.servers), nonVoting: [], clients: [CLIENT_FIRST] };
  const regions = hasRegions(one) ? assignToRegions(continents, hosts) : [];
  const plan = JSON.stringify({ ...one, system, regions, timers: one.timers?.[system] ?? {} });
  const { stdout } = await promisify(execFile)('python3', ['-B', 'test/bench/reality/trial.py', plan]).catch(
    (error: Error & { stderr?: string }) => {
      throw new Refusal(`${TITLES[system]}, ${one.title}: ${error.stderr?.trim() || error.message}`);
    },
  );
  return JSON.parse(stdout);
}
