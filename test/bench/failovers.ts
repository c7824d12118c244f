import { ComparedCluster } from '#features/experiments/compare/run/cluster.ts';
import { experiments } from '#scenario/experiments.ts';
import { sweepIn } from '#features/experiments/sweep/read.ts';

const STEP_US = 100_000;

export function pointsOf(name, edit = (text) => text) {
  const { cells, axes, until } = sweepIn(edit(experiments[name]), name);
  return cells.map(({ start: { header }, at }) => ({ header, until, label: axes[0].values[at[0]].label }));
}

/** Milliseconds from the crash to the next leader, ascending; Infinity where the run ended first. */
export function failoversOf({ header, until }, seeds) {
  return Array.from({ length: seeds }, (_, i) => {
    const one = new ComparedCluster(
      { title: '', header: { ...header, seed: i + 1 }, expected: null },
      { checks: false },
    );
    while (one.cluster.now < until) {
      one.runUntil(one.cluster.now + STEP_US);
      const crash = one.cluster.scheduler.journal.find(({ command }) => command.type === 'crash');
      if (crash?.refused) throw new Error(`seed ${i + 1} had no leader to crash`);
      const next = crash && one.measures.world.terms.find(({ from }) => from > crash.at);
      if (next) return (next.from - crash.at) / 1000;
    }
    return Infinity;
  }).sort((a, b) => a - b);
}
