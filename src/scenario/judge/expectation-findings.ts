/** What the states of a run's expectations mean for its verdict, in the terminal and the window alike. */
import type { ExpectationState } from '#cluster/replay/timeline.ts';
import type { Failure, Gap } from './verdict.ts';

export function brokenIn(states: readonly ExpectationState[]): Failure[] {
  return states.flatMap(({ text, state }) =>
    state === 'broken' ? { kind: 'broken', text: `"${text}" is broken` } : [],
  );
}

/** Returns the warning about an expectation at the end of its run, if it has one. */
export function warningsOf({ text, state, why, warning }: ExpectationState): string[] {
  if (state === 'open') return [`"${text}" was not judged: the run ended before the scenario's end`];
  if (state === 'not-evaluated') return [`"${text}" was not judged: ${why}`];
  return warning === undefined ? [] : [`"${text}" ${warning}`];
}

/** @param missed a clause for each command that did not do its work. They matter only to a file with expectations */
export function gapsIn(states: readonly ExpectationState[], missed: readonly string[] = []): Gap[] {
  const unjudged = states.flatMap((one) => {
    const requirement = one.state === 'met' ? 'requireEvidence' : 'requireComplete';
    return one.state === 'broken' ? [] : warningsOf(one).map((text): Gap => ({ text, requirement }));
  });
  const unrun = states.length === 0 ? [] : missed.map((text): Gap => ({ text, requirement: 'requireCommands' }));
  return [...unjudged, ...unrun];
}
