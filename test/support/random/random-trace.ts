/** Random traces of every protocol, for the oracles. */
import { handViewIn } from '#cluster/by-hand/cluster-view.ts';
import { stepForPacket, whyNotStep } from '#cluster/world/by-hand/world-view.ts';
import type { RunHeader } from '#cluster/setup/run.ts';
import { sampleStep } from '#features/fuzz/full/by-hand.ts';
import { TRACE_UNTIL, type TraceStep } from '#protocols/kit/trace.ts';
import { mutantsOf, protocols } from '#protocols/kits.ts';
import { scriptOf } from '#scenario/trace/trace.ts';
import { createRandom, nextFloat, nextItem, type Random } from '#util/random.ts';
import { headerWith, Played } from '../trace.ts';

const STEPS = 25;

/** Returns one of the fuzzer's steps, or a crash, a restart, a proposal or a click on a packet. */
export function nextStep(random: Random, { cluster: { scheduler }, world }: Played): TraceStep {
  const draw = nextFloat(random);
  const node = nextItem(random, scheduler.servers);
  if (!world.nodes.get(node)!.up && draw < 0.3) return { type: 'restart', nodes: [node] };
  if (draw < 0.05) return { type: 'crash', nodes: [node] };
  if (draw < 0.15) return { type: 'propose', node, value: nextItem(random, ['red', 'by hand']) };
  const waiting = [...world.packets.values()].filter(({ held }) => held);
  if (draw < 0.3 && waiting.length > 0) return stepForPacket(world, nextItem(random, waiting), 'deliver');
  return sampleStep(random, scheduler.protocol, handViewIn(scheduler));
}

export const withTrace = (header: RunHeader, steps: readonly TraceStep[], thenRuns = false): RunHeader => ({
  ...header,
  script: scriptOf({ steps, thenRuns }),
});

/** Returns steps that are all possible. */
export function drawSteps(header: RunHeader, count = STEPS): TraceStep[] {
  const random = createRandom(header.seed);
  const played = new Played(header).command({ type: 'by-hand', on: true });
  const steps: TraceStep[] = [];
  while (steps.length < count) {
    // Single deliveries would seldom finish an election.
    const needsLeader = played.cluster.scheduler.protocol.leaders && played.world.terms.length === 0;
    const step: TraceStep =
      needsLeader && nextFloat(random) < 0.7
        ? nextItem(random, [{ type: 'talk' }, { type: 'timeout', node: nextItem(random, header.nodes) }])
        : nextStep(random, played);
    if (whyNotStep(played.world, step) !== null) continue;
    if (played.command({ type: 'step', step }).world.steps.at(-1)!.impossible) break;
    steps.push(step);
  }
  return steps;
}

/** For each protocol, `count` traces: some over TCP, some of a mutant, and some after which the cluster runs. */
export function randomTraces(count: number) {
  return protocols.flatMap(({ name: protocol }) =>
    Array.from({ length: count }, (_, at) => {
      const seed = at + 1;
      const thenRuns = seed % 2 === 0;
      const fields = {
        nodes: seed % 5 === 4 ? 5 : 3,
        ...(seed % 3 === 2 && { transport: 'tcp' }),
        ...(seed % 7 === 3 && { mutant: nextItem(createRandom(seed), mutantsOf(protocol)).name }),
      };
      const header = headerWith({ protocol, seed, ...fields });
      let script: RunHeader['script'];
      return {
        name: `${protocol}, trace ${seed}`,
        until: thenRuns ? 5_000_000 : TRACE_UNTIL,
        header: {
          ...header,
          // Drawing plays the trace, which only the tests that run should pay for.
          get script() {
            return (script ??= withTrace(header, drawSteps(header), thenRuns).script);
          },
        },
      };
    }),
  );
}

/** Returns a run cut off after each of its steps. */
export function tracePrefixes(header: RunHeader): RunHeader[] {
  const { script = [] } = header;
  return script.flatMap(({ at, command }, index) =>
    at === 0 && command.type === 'step' ? { ...header, script: script.slice(0, index + 1) } : [],
  );
}
