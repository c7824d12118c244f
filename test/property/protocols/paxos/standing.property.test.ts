/** By hand, Paxos reads only the entries that an input can change, and steps find messages through an index. */
import { expect, test } from 'vitest';
import { handViewIn } from '#cluster/by-hand/cluster-view.ts';
import { handViewOf, whyNotStep } from '#cluster/world/by-hand/world-view.ts';
import { mutantsOf } from '#protocols/kits.ts';
import { replay } from '#cluster/inline/replay.ts';
import { createRandom, nextItem } from '#util/random.ts';
import { breadth } from '#test/support/breadth.ts';
import { nextStep } from '#test/support/random/random-trace.ts';
import { headerWith, Played } from '#test/support/trace.ts';

/** The distant instances push the first out of the latest ones. */
const SLOTS = [1, 1, 1, 1, 2, 34, 70];
const SEEDS = Array.from({ length: breadth(6, 120) }, (_, at) => at + 1);
const numbersOf = (packets: readonly { packet: number }[]) => packets.map(({ packet }) => packet);

test.each(SEEDS)('a trace goes as if every entry and every message were read, seed %i', (seed) => {
  const random = createRandom(seed);
  const mutant = seed % 2 === 0 && { mutant: nextItem(random, mutantsOf('paxos')).name };
  const header = headerWith({
    protocol: 'paxos',
    nodes: 3,
    seed,
    ...mutant,
    ...(seed % 3 === 0 && { transport: 'tcp' }),
  });
  const played = new Played(header).command({ type: 'by-hand', on: true });
  const { cluster } = played;
  for (let left = 100; left > 0; left--) {
    const drawn = nextStep(random, played);
    const step = ['prepare', 'accept', 'propose'].includes(drawn.type)
      ? { ...drawn, slot: nextItem(random, SLOTS) }
      : drawn;
    if (whyNotStep(played.world, step) !== null) continue;
    const { world } = played.command({ type: 'step', step });
    const held = numbersOf([...world.packets.values()].filter((one) => one.held)).sort((a, b) => a - b);
    for (const view of [handViewOf(world), handViewIn(cluster.scheduler)])
      expect(numbersOf(view.waiting(null, null))).toEqual(held);
  }
  const { protocol } = cluster.scheduler;
  const byHand = { ...protocol.byHand!, watch: (state: unknown) => protocol.byHand!.watch(state, null) };
  expect(replay(cluster.run(), 1, { protocol: { ...protocol, byHand } }).digest).toBe(cluster.digest);
});
