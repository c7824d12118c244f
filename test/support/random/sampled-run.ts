import { CommandError } from '#cluster/commands/command-error.ts';
import type { Command } from '#cluster/commands/commands.ts';
import { handViewIn } from '#cluster/by-hand/cluster-view.ts';
import type { RunHeader } from '#cluster/setup/run.ts';
import { sampleStep } from '#features/fuzz/full/by-hand.ts';
import type { TraceStep } from '#protocols/kit/trace.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { nextFloat, nextInteger, nextItem, shuffled, type Random } from '#util/random.ts';
import { runOf } from '../scenarios.ts';

export const MODES = ['By hand', 'timed', 'timed, then By hand'] as const;
const PLACES = 3;

/** Returns a random scenario, so that at every place a script knows the future, and the places where it can stop. */
export function sampleRun(
  random: Random,
  protocol: string,
  mode: (typeof MODES)[number],
  more = {},
  values: readonly string[] = [],
) {
  // With a constant latency, many events share an instant.
  const fields = { protocol, nodes: 3, seed: nextInteger(random, 1, 9999), network: { latency: '200 ms' }, ...more };
  const cluster = new InlineCluster(runOf(JSON.stringify({ synod: 1, title: 'Past', ...fields })).header);
  const { scheduler } = cluster;
  const places = new Set<number>();
  const attempt = (command: Command): void => {
    try {
      cluster.command(command);
    } catch (error) {
      if (!(error instanceof CommandError)) throw error;
    }
  };
  for (let second = 1; second <= (mode === 'By hand' ? 0 : 8); second++) {
    const node = nextItem(random, scheduler.servers);
    if (!scheduler.stateOf(node).up) attempt({ type: 'restart', node, disk: 'kept' });
    else if (second > 1 && nextFloat(random) < 0.2) attempt({ type: 'crash', node, point: 'now' });
    else attempt({ type: 'propose', node: second === 1 ? 1 : node, value: values[second % 3] ?? `v${second}` });
    while (cluster.step(second * 1_000_000)) if (mode === 'timed' && cluster.now > 0) places.add(scheduler.log.seq);
    cluster.runUntil(second * 1_000_000);
  }
  if (mode !== 'timed') attempt({ type: 'by-hand', on: true });
  // A script ends at a step that gets stuck.
  for (let left = mode === 'timed' ? 0 : 40; left > 0 && !scheduler.hand!.isStuck; left--) {
    places.add(scheduler.log.seq);
    attempt({ type: 'step', step: nextStep(random, cluster, values) });
  }
  places.delete(scheduler.log.seq);
  const script = scheduler.journal.map(({ at, command }) => ({ at, command }));
  const header: RunHeader = { ...scheduler.header, script };
  return { header, until: cluster.now + 1, places: shuffled(random, [...places]).slice(0, PLACES) };
}

function nextStep(random: Random, { scheduler }: InlineCluster, values: readonly string[]): TraceStep {
  const [node, draw] = [nextItem(random, scheduler.servers), nextFloat(random)];
  if (!scheduler.stateOf(node).up) return { type: 'restart', nodes: [node] };
  if (draw < 0.04) return { type: 'crash', nodes: [node] };
  if (draw < 0.12) return { type: 'propose', node, value: values[node - 1] ?? `by${node}` };
  if (draw < 0.16) return { type: 'talk' };
  if (draw < 0.22) return scheduler.router.groups.length > 1 ? { type: 'heal' } : { type: 'cut-off', nodes: [node] };
  return sampleStep(random, scheduler.protocol, handViewIn(scheduler));
}
