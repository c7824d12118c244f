/** A cluster resumed from any checkpoint, any number of times, produces the same events byte for byte. */
import { describe, expect, it } from 'vitest';
import { CommandError } from '#cluster/commands/commands.ts';
import { readEvents } from '#cluster/events/event-log.ts';
import { InlineCluster, type ClusterCheckpoint } from '#cluster/inline/inline.ts';
import { finish, replayTo } from '#cluster/inline/replay.ts';
import { createRandom, nextInteger, nextItem } from '#util/random.ts';
import { LOG_START } from '#test/support/events.ts';
import { wildCommand, wildRun } from '#test/support/random/wild-run.ts';
import { breadth } from '#test/support/breadth.ts';
import { SLOW } from '#test/support/tiers.ts';

const SECONDS = 8;
const SEEDS_PER_TEST = 50;
const shares = (seeds: number): number[] =>
  Array.from({ length: seeds / SEEDS_PER_TEST }, (_, i) => i * SEEDS_PER_TEST + 1);

const everySeed = (from: number, check: (seed: number) => void): void => {
  for (let seed = from; seed < from + SEEDS_PER_TEST; seed++) check(seed);
};

const coveredCases = new Set<string>();

function liveRun(seed: number): {
  readonly cluster: InlineCluster;
  readonly checkpoints: readonly ClusterCheckpoint[];
} {
  const { header } = wildRun(seed, SECONDS);
  const random = createRandom(seed, 11);
  const cluster = new InlineCluster(header);
  const checkpoints: ClusterCheckpoint[] = [];
  for (let i = nextInteger(random, 10, 60); i > 0; i--) {
    if (nextInteger(random, 0, 2) > 0) cluster.runUntil(cluster.now + nextInteger(random, 0, 400_000));
    else for (let steps = nextInteger(random, 1, 12); steps > 0; steps--) cluster.step();
    if (nextInteger(random, 0, 4) === 0) checkpoints.push(cluster.checkpoint());
    try {
      cluster.command(wildCommand(random, header));
    } catch (error) {
      if (!(error instanceof CommandError)) throw error;
    }
    if (nextInteger(random, 0, 4) === 0) checkpoints.push(cluster.checkpoint());
  }
  cluster.runUntil(cluster.now + 1_000_000);
  return { cluster, checkpoints };
}

describe('a run with every kind of fault', SLOW, () => {
  it.each(shares(breadth(SEEDS_PER_TEST, 400)))(
    'a run with every kind of fault replays to the same digest (seeds from %i)',
    (from) => {
      everySeed(from, (seed) => {
        const { header: bare, script, until } = wildRun(seed, SECONDS);
        const header = { ...bare, script };
        const cluster = new InlineCluster(header);
        cluster.runUntil(until);
        for (const event of readEvents(cluster.scheduler.log.since(LOG_START)!)) {
          coveredCases.add(event.type === 'lost' ? event.cause : event.type === 'start' ? event.disk : event.type);
        }
        const again = new InlineCluster(header);
        const end = { at: cluster.now, seq: cluster.scheduler.log.seq };
        expect(finish(replayTo(again, cluster.run().journal, end)), `seed ${seed}`).toBeNull();
        expect(again.digest, `seed ${seed}`).toBe(cluster.digest);
      });
    },
  );

  it('the random runs cover every event type, loss cause and disk state', () => {
    const wanted = [
      ...[
        'request',
        'deliver',
        'timer',
        'synced',
        'send',
        'save',
        'setTimer',
        'cancelTimer',
        'reply',
        'chosen',
        'note',
      ],
      ...[
        'duplicate',
        'crash',
        'partition',
        'network',
        'client',
        'configure',
        'link',
        'cut',
        'mend',
        'fault',
        'hold',
        'held',
      ],
      ...[
        'retimed',
        'loss',
        'cut',
        'dead',
        'corrupt',
        'queue',
        'dropped',
        'new',
        'kept',
        'last-lost',
        'last-torn',
        'erased',
      ],
    ];
    expect(wanted.filter((one) => !coveredCases.has(one))).toEqual([]);
  });
});

describe('a checkpoint', () => {
  it.each(shares(breadth(SEEDS_PER_TEST, 200)))(
    'a checkpoint resumes to the same digest, also after structured cloning (seeds from %i)',
    SLOW,
    (from) => {
      everySeed(from, (seed) => {
        const { cluster, checkpoints } = liveRun(seed);
        const run = cluster.run();
        const end = { at: cluster.now, seq: cluster.scheduler.log.seq };
        const random = createRandom(seed, 12);
        if (checkpoints.length === 0) return;
        for (let i = 0; i < 4; i++) {
          const checkpoint = nextItem(random, checkpoints);
          const resumed = InlineCluster.resume(run, i % 2 === 0 ? checkpoint : structuredClone(checkpoint));
          expect(finish(replayTo(resumed, run.journal, end)), `seed ${seed}`).toBeNull();
          expect(resumed.digest, `seed ${seed}, from event ${checkpoint.scheduler.log.seq}`).toBe(cluster.digest);
        }
      });
    },
  );

  it('a checkpoint is not mutated by runs resumed from it', () => {
    const { cluster, checkpoints } = liveRun(3);
    const before = checkpoints.map((one) => JSON.stringify(structuredClone(one), plain));
    const run = cluster.run();
    const end = { at: cluster.now, seq: cluster.scheduler.log.seq };
    for (const one of checkpoints) finish(replayTo(InlineCluster.resume(run, one), run.journal, end));
    expect(checkpoints.map((one) => JSON.stringify(structuredClone(one), plain))).toEqual(before);
  });
});

/**
 * A JSON replacer that drops the copy-on-write `owner` fields, whose content is irrelevant: they are compared only by
 * identity.
 */
function plain(key: string, value: unknown): unknown {
  if (key === 'owner') return null;
  if (value instanceof Map) return [...(value as Map<unknown, unknown>)];
  return value instanceof Uint8Array ? [...value] : value;
}
