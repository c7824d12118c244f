/** Actions whose titles state a fact about the run: its seed, its exactness and its expectations. */
import { Dices, ListChecks, Repeat } from '@lucide/vue';
import type { Action, ActionContext } from './action.ts';

/** Verification trails a playing run, so a lag of fewer events than this counts as caught up. */
const LAG_EVENTS_MAX = 5000;

export function exactnessOf({ run, timeline }: Pick<ActionContext, 'run' | 'timeline'>) {
  const { state, checked } = timeline.exactness;
  if (state === 'diverged' || state === 'differs') return 'not exact';
  if (state !== 'checking') return state;
  if (run.isWallClock) return 'recorded';
  return checked > 0 && timeline.total - checked < LAG_EVENTS_MAX ? 'exact' : 'being checked';
}

export function expectationsText({ expectations, conclusion }: ActionContext['timeline']): string {
  if (expectations.length === 0) return 'none';
  const broken = expectations.filter(({ state }) => state === 'broken').length;
  if (broken > 0) return `${broken} broken`;
  const met = expectations.filter(({ state, warning }) => state === 'met' && warning === undefined).length;
  return `${conclusion.state === 'incomplete' ? 'incomplete, ' : ''}${met} of ${expectations.length} met`;
}

export const statusActions: readonly Action[] = [
  {
    id: 'copy-seed',
    group: 'Run',
    title: ({ run }) => `Copy seed ${run.session?.header.seed ?? ''}`,
    meaning: 'Copies the number from which Synod draws this run’s random choices.',
    icon: Dices,
    blocked: ({ run }) => (run.session === null ? 'No run is open.' : null),
    perform: ({ run, files }) => files.copy(String(run.session!.header.seed)),
  },
  {
    id: 'exactness',
    group: 'Run',
    title: (context) => `This run is ${exactnessOf(context)}`,
    meaning: 'Shows whether the run replays exactly, and how Synod checks that.',
    icon: Repeat,
    perform: ({ ui }) => ui.showChecksPart('Replay'),
  },
  {
    id: 'expectations',
    group: 'Run',
    title: ({ timeline }) => `Expectations: ${expectationsText(timeline)}`,
    meaning: 'Shows what the scenario expects, and what has come true.',
    icon: ListChecks,
    blocked: ({ timeline }) => (timeline.expectations.length === 0 ? 'This run has no expectations.' : null),
    perform: ({ ui }) => ui.showChecksPart('Expectations'),
  },
];
