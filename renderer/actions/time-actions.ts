import {
  ChevronsRight,
  GitCompareArrows,
  GitFork,
  ListTree,
  Redo2,
  SkipBack,
  SkipForward,
  StepBack,
  Undo2,
} from '@lucide/vue';
import type { Action, ActionContext } from './action.ts';

function undoTitle(verb: string, action = ''): string {
  return action === '' ? verb : `${verb} ${action}`;
}

/** Returns the event count at the previous mark or note, or `null` if there is none. */
function stopBefore({ timeline, notes }: ActionContext): number | null {
  const mark = timeline.markBefore();
  const stops = [...(mark === null ? [] : [mark.seq + 1]), ...notes.moments().filter((seq) => seq < timeline.position)];
  return stops.length === 0 ? null : Math.max(...stops);
}

function stopAfter({ timeline, notes }: ActionContext): number | null {
  const mark = timeline.markAfter();
  const stops = [
    ...(mark === null ? [] : [mark.seq + 1]),
    ...notes.moments().filter((seq) => seq > timeline.position && seq < timeline.total),
  ];
  return stops.length === 0 ? null : Math.min(...stops);
}

/** A note shows only at its own moment, even if that lies within a step. */
function goToStop({ timeline, notes }: ActionContext, seq: number): void {
  if (notes.moments().includes(seq)) timeline.seek(seq);
  else timeline.seekStep(seq);
}

export const timeActions: readonly Action[] = [
  {
    id: 'step-back',
    group: 'Time',
    title: 'Step back',
    meaning: 'Pauses, and shows the run one step earlier. Nothing is undone.',
    icon: StepBack,
    chords: [','],
    repeats: true,
    blocked: ({ timeline }) => (timeline.position === 0 ? 'This is the beginning of the run.' : null),
    perform: ({ stepping, byHand }) => byHand.back() || stepping.back(),
  },
  {
    id: 'previous-mark',
    group: 'Time',
    title: 'Previous mark',
    meaning: 'Goes back to the last decision, fault, command, violation or note before this moment.',
    icon: SkipBack,
    chords: ['<'],
    repeats: true,
    blocked: (context) => (stopBefore(context) === null ? 'There is no earlier mark.' : null),
    perform: (context) => goToStop(context, stopBefore(context)!),
  },
  {
    id: 'next-mark',
    group: 'Time',
    title: 'Next mark',
    meaning: 'Goes to the next decision, fault, command, violation or note after this moment.',
    icon: SkipForward,
    chords: ['>'],
    repeats: true,
    blocked: (context) => (stopAfter(context) === null ? 'There is no later mark.' : null),
    perform: (context) => goToStop(context, stopAfter(context)!),
  },
  {
    id: 'go-live',
    group: 'Time',
    title: 'Go live',
    meaning: 'Leaves the past and shows the run as it is now.',
    icon: ChevronsRight,
    chords: ['End'],
    blocked: ({ timeline }) => (timeline.isPast ? null : 'You are already live.'),
    perform: ({ timeline }) => timeline.goLive(),
  },
  {
    id: 'fork',
    group: 'Time',
    title: 'Fork here',
    meaning: 'Continues from this moment in a new branch. The current branch is kept.',
    icon: GitFork,
    needs: 'fork',
    chords: ['F'],
    blocked: ({ run }) => ((run.session?.readOnly ?? '') === '' ? null : run.locked),
    // The target of a pending seek takes precedence over the moment on screen.
    perform: ({ run, timeline }) => run.fork(timeline.seekTarget ?? undefined),
  },
  {
    id: 'undo',
    group: 'Time',
    title: ({ branches }) => undoTitle('Undo', branches.undoLabels?.undo),
    meaning: 'Undoes your last action.',
    icon: Undo2,
    needs: 'undo',
    chords: ['Mod+Z'],
    asksAnyway: true,
    blocked: ({ branches }) => (branches.undoLabels?.undo === '' ? 'There is nothing to undo.' : null),
    perform: ({ branches }) => branches.undo(),
  },
  {
    id: 'redo',
    group: 'Time',
    title: ({ branches }) => undoTitle('Redo', branches.undoLabels?.redo),
    meaning: 'Returns to where the run was before the last undo.',
    icon: Redo2,
    needs: 'undo',
    chords: ['Mod+Shift+Z', 'Mod+Y'],
    asksAnyway: true,
    blocked: ({ branches }) => (branches.undoLabels?.redo === '' ? 'There is nothing to redo.' : null),
    perform: ({ branches }) => branches.redo(),
  },
  {
    id: 'show-branches',
    group: 'Time',
    title: 'Branches',
    meaning: 'Shows the tree of forks.',
    icon: ListTree,
    needs: 'fork',
    chords: ['B'],
    perform: ({ ui }) => ui.showBeside('branches'),
  },
  {
    id: 'compare-branches',
    group: 'Time',
    title: 'Compare branches',
    meaning: 'Shows the results of this branch and another side by side.',
    icon: GitCompareArrows,
    needs: 'fork',
    blocked: ({ branches }) =>
      branches.counterpart ? null : 'Go back and do something else first: there is one branch.',
    perform: ({ branches }) => branches.showComparison(),
  },
];
