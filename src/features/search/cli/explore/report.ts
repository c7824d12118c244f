import { failedChecksText, violationText } from '../../finding-text.ts';
import type { RetoldFinding } from '#features/search/explore/as-trace.ts';
import type { Exploration } from '#features/search/explore/explore-job.ts';
import { plural } from '#util/plural.ts';
import { faceOf } from '#protocols/kits.ts';
import { withNames } from '#util/names.ts';
import { namedText } from '#protocols/kit/named-text.ts';
import type { ExploreOptions } from './options.ts';

export interface SavedFindingPaths {
  readonly run: string;
  readonly scenario: string | null;
}

export function exploreSummary(
  exploration: Exploration,
  seconds: number,
  written: SavedFindingPaths | null,
  trace: RetoldFinding | null = null,
): object {
  const { progress, complete, sometimes, counterexample } = exploration;
  const { distinct, generated, depth, frontier, bytes } = progress;
  return {
    distinct,
    generated,
    depth,
    complete,
    statesPerSecond: Math.round(distinct / seconds),
    bytesPerState: Number((bytes / distinct).toFixed(1)),
    frontier,
    seconds: Number(seconds.toFixed(3)),
    sometimes: sometimes.map(({ name, seen }) => ({ name, seen })),
    violation:
      counterexample === null
        ? null
        : {
            check: counterexample.check,
            text: counterexample.text,
            length: counterexample.steps.length,
            steps: counterexample.steps,
            ...(trace !== null && { trace: trace.steps, traceScenario: trace.scenario }),
            live: counterexample.finding.violation.check,
            ...(written !== null && {
              file: written.run,
              ...(written.scenario !== null && { scenario: written.scenario }),
            }),
          },
  };
}

export function exploreText(
  exploration: Exploration,
  seconds: number,
  written: SavedFindingPaths | null,
  trace: RetoldFinding | null = null,
): string {
  const { progress, complete, sometimes, counterexample } = exploration;
  const { distinct, bytes, frontier } = progress;
  const speed = `${seconds.toFixed(1)} s, ${count(Math.round(distinct / seconds))} states a second, ${Math.round(bytes / distinct)} bytes each`;
  const lines = [`${describeProgress(exploration)} (${speed})`];
  if (counterexample !== null) {
    const { check, text, steps, finding } = counterexample;
    const { names, protocol } = finding.run.header;
    withNames(names, () => {
      const { action, rule } = violationText(protocol, { check, text, slot: finding.violation.slot });
      lines.push(action, ...(rule === '' ? [] : [rule]));
      lines.push(...steps.map((step, index) => `${String(index + 1).padStart(4)}  ${namedText(step)}`));
    });
    if (trace !== null)
      lines.push('The same as a trace, for synod run or synod app:', trace.scenario.trimEnd().replace(/^/gm, '  '));
    // The search checks a model. Replayed on real nodes, its path can fail a different check, so name both.
    lines.push(failedChecksText([check, finding.violation.check]));
    if (written !== null)
      lines.push(
        `The run is in ${written.run}${written.scenario === null ? '' : `, as a scenario in ${written.scenario}`}.`,
      );
  } else {
    const unsearched = `Not all states were searched: ${count(frontier)} are to go. Narrow the scope, as with --quick, or raise the limit.`;
    const found = exploration.violatedBefore ? 'Nothing further is broken' : 'Nothing is broken in any of them';
    lines.push(complete ? `All states were searched. ${found}.` : unsearched);
  }
  const never = sometimes.filter(({ seen }) => !seen);
  // A search stops at its counterexample, so what it has not seen by then says nothing about the scope.
  if (never.length > 0 && counterexample === null)
    lines.push('What did not happen in any of them:', ...never.map(({ meaning }) => `  ${meaning}`));
  return `${lines.join('\n')}\n`;
}

/** @param running the only checks that judge the run, if it leaves some out */
export function exploreHeadline({ request, from }: ExploreOptions, running?: readonly string[]): string {
  const { protocol, mutant, nodes, proposers, values, rounds, crashes, only = running } = request;
  const where = from === null ? [plural(nodes, 'node')] : [`from the end of ${from}`];
  const parts = [
    ...where,
    plural(proposers, faceOf({ name: protocol }).words.proposer),
    plural(values, 'value'),
    rounds === 1 ? 'round 1' : `rounds 1 to ${rounds}`,
    crashes === 0 ? 'no crash' : `at most ${plural(crashes, 'crash')}`,
    ...(only === undefined ? [] : [`only ${only.join(', ')}`]),
    ...(mutant === null ? [] : [`broken: ${mutant}`]),
  ];
  return `${protocol}: ${parts.join(', ')}\n`;
}

export function describeProgress({ progress: { distinct, generated, depth, frontier } }: Exploration): string {
  return `${count(distinct)} distinct states, ${count(generated)} generated, depth ${depth}, ${count(frontier)} to go`;
}

function count(value: number): string {
  return value.toLocaleString('en-US');
}
