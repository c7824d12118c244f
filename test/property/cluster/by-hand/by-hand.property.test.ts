/** By hand can be entered and left at any moment of any run. */
import { describe, expect, it } from 'vitest';
import { commandSchema } from '#cluster/commands/commands.ts';
import { stepText } from '#cluster/step-syntax/step-text.ts';
import { whyNotStep } from '#cluster/world/by-hand/world-view.ts';
import { executing } from '#features/fuzz/execute.ts';
import { withStepsByHand } from '#features/fuzz/full/by-hand.ts';
import { sampleFuzzRun } from '#features/fuzz/fuzz-run.ts';
import { fuzzProfileOf } from '#protocols/proofs.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { finish, replayTo } from '#cluster/inline/replay.ts';
import { kitNamed, protocols } from '#protocols/kits.ts';
import { readStep } from '#test/support/read-step.ts';
import { createRandom, nextFloat, nextInteger, nextItem, type Random } from '#util/random.ts';
import { breadth } from '#test/support/breadth.ts';
import { eventsOf } from '#test/support/events.ts';
import { nextStep } from '#test/support/random/random-trace.ts';
import { headerWith, Played } from '#test/support/trace.ts';
import { SLOW, slowUnless } from '#test/support/tiers.ts';
import { directionKey, directionsWhere } from '#cluster/network/topology.ts';

const SECOND = 1_000_000;

const SETTINGS = [
  {},
  { network: { loss: '20 %', duplication: '20 %' } },
  { transport: 'tcp' },
  {
    commands: [1, 2].map((node) => ({ at: 0, type: 'fault', node, fault: 'slow-disk', settings: { sync: '900 ms' } })),
  },
  {
    commands: [
      { at: '1 s', type: 'partition', groups: [[1, 2], [3]] },
      { at: '2 s', type: 'fault', node: 2, fault: 'freeze', settings: { duration: '6 s' } },
    ],
  },
];

/** Plays random steps, and checks each. @returns how many were possible */
function visit(random: Random, played: Played): number {
  const { cluster } = played;
  const { header, log } = cluster.scheduler;
  const { now } = cluster;
  const before = played.command({ type: 'by-hand', on: true }).world.steps.length;
  for (let left = 25; left > 0; left--) {
    const step = nextStep(random, played);
    expect(commandSchema.parse({ type: 'step', step })).toEqual({ type: 'step', step });
    expect(readStep(stepText(step), header)).toEqual(step);
    const why = whyNotStep(played.world, step);
    const mark = log.mark();
    if (why !== null)
      expect(() => played.command({ type: 'step', step })).toThrow(expect.objectContaining({ message: why }));
    else
      expect(played.command({ type: 'step', step }).world.steps.at(-1)).toMatchObject({
        step,
        end: log.seq,
        outcome: expect.stringMatching(/\.$/),
      });
    cluster.runUntil(now + 60 * SECOND);
    const events = eventsOf(log, mark);
    const heartbeat = step.type === 'talk' ? kitNamed(header.protocol).hand?.heartbeat : undefined;
    // ZAB's election repeats its votes, and ends with a wait.
    const own = step.type === 'ask-votes' ? ['vote', 'settle'] : [heartbeat];
    expect(events.filter(({ type, name }) => type === 'timer' && !own.includes(name))).toHaveLength(
      why === null && step.type === 'timeout' ? 1 : 0,
    );
    if (why !== null || step.type === 'drop' || step.type === 'duplicate')
      expect(events.filter(({ type }) => type === 'deliver')).toEqual([]);
  }
  expect(cluster.now).toBe(now);
  return played.command({ type: 'by-hand', on: false }).world.steps.length - before;
}

describe.each(protocols.map(({ name }, at) => [name, at] as const))('%s', (protocol, at) => {
  it.each(Array.from({ length: breadth(3, 60) }, (_, seed) => seed + 3 * at))(
    'time stands still, the world foresees each refusal, and the run stays safe and exact (seed %i)',
    slowUnless(protocol === 'paxos'),
    (seed) => {
      const random = createRandom(seed);
      const client = protocol === 'paxos' || protocol === 'twophase' ? { client: {} } : {};
      const played = new Played(headerWith({ protocol, seed, ...client, ...SETTINGS[seed % SETTINGS.length] }));
      const { cluster } = played;
      let possible = 0;
      // Idle two-phase commit refuses most steps, so it may take further visits to play enough of them.
      for (let visits = 0; visits < (possible > 5 ? 3 : 6); visits++) {
        // The second visit may follow the first at once, and any may begin between two events of one instant.
        if (nextFloat(random) < 0.8) cluster.runUntil(cluster.now + nextInteger(random, 0, 8 * SECOND));
        for (let steps = nextInteger(random, 0, 3); steps > 0; steps--) cluster.step();
        possible += visit(random, played);
      }
      expect(possible).toBeGreaterThan(5);

      for (const node of cluster.scheduler.servers)
        if (!cluster.scheduler.stateOf(node).up) played.command({ type: 'restart', node, disk: 'kept' });
      played.command({ type: 'partition', groups: [[...cluster.scheduler.actors]] });
      const links = directionsWhere(cluster.scheduler.actors, (from, to) =>
        played.world.cuts.has(directionKey(from, to)),
      );
      if (links.length > 0) played.command({ type: 'mend', links });
      const { chosenCount } = played.world;
      for (let tries = 0; tries < 30 && played.world.chosenCount === chosenCount; tries++)
        cluster.runUntil(cluster.now + 10 * SECOND);
      expect(played.world.chosenCount).toBeGreaterThan(chosenCount);
      expect(played.world.violations).toEqual([]);
      expect([...played.world.nodes.values()].flatMap(({ error }) => error ?? [])).toEqual([]);

      // The replay continues from a checkpoint in the middle of a step.
      const run = cluster.run();
      const { seq } = nextItem(random, played.world.steps);
      const { at } = run.journal.find((entry) => entry.seq === seq)!;
      const first = new InlineCluster(run.header);
      finish(replayTo(first, run.journal, { at, seq: seq + 1 }));
      const second = InlineCluster.resume(run, structuredClone(first.checkpoint()));
      expect(finish(replayTo(second, run.journal, { at: cluster.now, seq: cluster.scheduler.log.seq }))).toBeNull();
      expect(second.digest).toBe(cluster.digest);
    },
  );
});

it.each(protocols.map(({ name }) => name))(
  'the fuzzer plays steps of %s By hand, and finds no fault',
  SLOW,
  (protocol) => {
    let steps = 0;
    for (let seed = 1; seed <= breadth(2, 25) || (steps === 0 && seed < 20); seed++) {
      const drawn = sampleFuzzRun({ protocol, mutant: null, plan: 'full' }, seed);
      if (drawn.until === Infinity) continue;
      const { violation, run } = finish(executing(withStepsByHand(createRandom(seed), drawn, fuzzProfileOf(protocol))));
      expect(violation, `seed ${seed}`).toBeNull();
      steps += run.journal.filter(({ command }) => command.type === 'step').length;
    }
    expect(steps).toBeGreaterThan(0);
  },
);
