/**
 * A child process for kill tests. It sends random commands to an autosaved cluster, and prints a JSON line after each
 * sync.
 */
import { writeSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { CommandError } from '#cluster/commands/command-error.ts';
import type { JournalEntry } from '#cluster/commands/commands.ts';
import { createHeader } from '#cluster/setup/run.ts';
import { ThreadCluster } from '#cluster/threads/thread-cluster.ts';
import { SessionJournal } from '#session/files/session-journal.ts';
import { completeNetwork } from '#cluster/network/settings.ts';
import { createRandom, nextInteger } from '#util/random.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { randomLogHeader } from '../random/random-log.ts';
import { randomCommand } from '../random/random-run.ts';

export type JournalChildMessage =
  | { readonly type: 'command'; readonly entry: JournalEntry }
  /** The journal is synced up to this event. */
  | { readonly type: 'mark'; readonly seq: number }
  | { readonly type: 'problem'; readonly text: string };

const [folder, seedText, router, node] = process.argv.slice(2) as [string, string, string, string];

function say(said: JournalChildMessage): void {
  writeSync(1, `${JSON.stringify(said)}\n`);
}

async function main(): Promise<void> {
  const seed = Number(seedText);
  const random = createRandom(seed);
  const network = completeNetwork({ latency: { distribution: 'uniform', min: 5000, max: 30_000 } });
  // Every third seed adds and removes servers.
  const header =
    seed % 3 === 0
      ? randomLogHeader(seed, network)
      : createHeader(protocolNamed('paxos'), { nodes: 3, seed, network, client: { interval: 50_000 } });
  const start = { at: 0, seq: 0 };
  const branch = {
    id: 1,
    name: 'Branch 1',
    parent: null,
    forkedAt: null,
    chosen: 0,
    run: { header, journal: [] },
    end: start,
    digest: null,
  };
  const journal = new SessionJournal({
    folder: join(folder, 'autosave'),
    session: { title: `Seed ${seed}`, app: '0.0.0', branches: [branch], live: 1 },
    onProblem: ({ title, detail }) => say({ type: 'problem', text: `${title}: ${detail}` }),
    markEveryMs: 10,
  });
  const cluster = await ThreadCluster.start({
    header,
    run: 1,
    directory: join(folder, 'disks'),
    workers: { router, node },
    playback: { playing: true, speed: 16 },
    observe: false,
  });
  cluster.onProblem = ({ title, detail }) => say({ type: 'problem', text: `${title}: ${detail}` });
  cluster.onJournal = (entries, { end, digest }) => {
    void journal.append({ entries, ...end, digest }).then(() => {
      for (const entry of entries) say({ type: 'command', entry });
      say({ type: 'mark', seq: end.seq });
    });
  };
  for (;;) {
    await cluster.command(randomCommand(random, header)).catch((error: unknown) => {
      if (!(error instanceof CommandError)) throw error;
    });
    await sleep(nextInteger(random, 0, 20));
  }
}

void main();
