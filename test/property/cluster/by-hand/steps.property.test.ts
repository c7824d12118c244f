/** Laws of steps that hold in every protocol. */
import { describe, expect, it } from 'vitest';
import { canJoin, joinedJournal } from '#cluster/world/by-hand/join.ts';
import { stepText } from '#cluster/step-syntax/step-text.ts';
import { handViewOf, stepForPacket, whyNotStep } from '#cluster/world/by-hand/world-view.ts';
import { isClient } from '#protocols/kit/protocol.ts';
import type { TraceStep } from '#protocols/kit/trace.ts';
import { protocols } from '#protocols/kits.ts';
import { createRandom, nextFloat, nextItem, type Random } from '#util/random.ts';
import { breadth } from '#test/support/breadth.ts';
import { drawSteps, nextStep, withTrace } from '#test/support/random/random-trace.ts';
import { SLOW, slowUnless } from '#test/support/tiers.ts';
import { headerWith, Played } from '#test/support/trace.ts';

const seeds = (count: number): number[] => Array.from({ length: count }, (_, at) => at + 1);
const transportOf = (seed: number) => (seed % 2 === 0 ? { transport: 'tcp' } : {});

/** Often returns a step like the last one, for another node. */
function nextClick(random: Random, played: Played): TraceStep {
  const { world } = played;
  const last = world.steps.at(-1)?.step;
  if (!last?.to || nextFloat(random) < 0.3) return nextStep(random, played);
  if (!('message' in last)) {
    const other = nextItem(random, [{}, {}, {}, { value: 'green' }, { slot: 2 }, { round: 1 }, { node: 1 }]);
    return { ...last, to: [nextItem(random, world.founders)], ...(['prepare', 'accept'].includes(last.type) && other) };
  }
  const clicks = [...world.packets.values()].map((packet) => stepForPacket(world, packet, last.type));
  return nextItem(random, [nextStep(random, played), ...clicks.filter(({ message }) => message === last.message)]);
}

function shown({ world, cluster }: Played) {
  const { seq: _seq, end: _end, messages, ...rest } = world.steps.at(-1)!;
  // A client's answer arrives at the end of a click, or of the line.
  const line = { ...rest, messages: messages.toSorted((a, b) => a.packet - b.packet) };
  const disks = world.founders.map((node) => cluster.stored(node));
  return { line, lines: world.steps.length, disks, standings: world.standings, packets: [...world.packets.keys()] };
}

describe.each(protocols.map(({ name }) => name))('%s', (protocol) => {
  for (const count of protocol === 'paxos' ? [2, breadth(6, 30)] : [breadth(6, 30)])
    it(`clicks do and say what their joined line does (${count} seeds)`, slowUnless(count === 2), () => {
      let joined = 0;
      for (const seed of seeds(count)) {
        const random = createRandom(seed);
        const [clicked, typed] = [1, 2].map(() => Played.byHand({ protocol, seed, nodes: 4, ...transportOf(seed) }));
        for (let left = 60; left > 0; left--) {
          const step = nextClick(random, clicked);
          if (whyNotStep(clicked.world, step) !== null) continue;
          const joins = canJoin(clicked.world, step);
          if (joins) joined++;
          else if (clicked.world.steps.length > 0) {
            typed.command(joinedJournal(clicked.cluster.run().journal).at(-1)!.command);
            const lines = clicked.world.steps.map((one) => stepText(one.step)).join('; ');
            expect(shown(clicked), `seed ${seed}: ${lines}`).toEqual(shown(typed));
          }
          clicked.command({ type: 'step', step: joins ? { ...step, joins } : step });
        }
      }
      expect(joined).toBeGreaterThan(5);
    });

  it('names change no digest, even that of an impossible step', slowUnless(protocol === 'paxos'), () => {
    for (const seed of seeds(breadth(3, 40))) {
      const random = createRandom(seed);
      const header = headerWith({ protocol, seed, ...transportOf(seed) });
      const steps = drawSteps(header, 12);
      const played = new Played(withTrace(header, steps)).runUntil(1);
      const refused = seeds(30)
        .map(() => nextStep(random, played))
        .find((step) => whyNotStep(played.world, step));
      const crash: TraceStep = { type: 'crash', nodes: [1] };
      const whole = withTrace(header, [...steps, refused ?? crash, crash]);
      const [plain, named] = [whole, { ...whole, names: ['A', 'B', 'C'] }].map((one) => new Played(one).runUntil(1));
      expect(named.world.steps.at(-1)).toMatchObject({ impossible: true, outcome: expect.not.stringMatching(/\bn\d/) });
      expect(named.cluster.digest).toBe(plain.cluster.digest);
    }
  });

  it.each([3, 5, 15])(
    'talk among %i servers ends, whatever is cut or down, and leaves nothing waiting',
    SLOW,
    (nodes) => {
      for (const seed of seeds(nodes === 15 ? breadth(2, 3) : breadth(4, 15))) {
        const random = createRandom(seed);
        const played = Played.byHand({ protocol, seed, nodes, ...transportOf(seed) });
        const attempt = (step: TraceStep) => whyNotStep(played.world, step) ?? played.command({ type: 'step', step });
        // Everyone competes at first, which causes the most messages.
        for (const node of seeds(nodes)) {
          attempt({ type: 'propose', node, value: `v${node}` });
          attempt({ type: 'timeout', node });
        }
        for (const turn of seeds(nodes === 15 ? 4 : 10)) {
          const { world } = played.command({ type: 'step', step: { type: 'talk' } });
          expect(
            world.steps.filter(({ step, impossible }) => impossible && step.type === 'talk'),
            `seed ${seed}`,
          ).toEqual([]);
          const left = handViewOf(world)
            .waiting(null, null)
            .filter(({ from, to }) => !isClient(from) && !isClient(to));
          expect(left, `seed ${seed}`).toEqual([]);
          const node = nextItem(random, world.founders);
          if (turn === 1) played.command({ type: 'cut', links: [{ from: node, to: (node % nodes) + 1 }] });
          if (turn === 2 || turn === 3) attempt({ type: turn === 2 ? 'crash' : 'cut-off', nodes: [node] });
          attempt({ type: 'timeout', node: nextItem(random, [node, nodes]) });
          for (const _ of seeds(3)) attempt(nextStep(random, played));
        }
      }
    },
  );
});
