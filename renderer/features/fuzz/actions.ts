import { FlaskConical, ListChecks, Radar } from '@lucide/vue';
import type { FeatureAction } from '#renderer/lib/feature.ts';
import { hostHas } from '#renderer/lib/host.ts';
import { needsProgram } from '../programs/actions.ts';

const pastText = 'This is the past. Fork here first, or go live.';

export const labActions: readonly FeatureAction[] = [
  {
    id: 'test-program',
    replaces: 'lab',
    after: 'rerun-program',
    group: 'Run',
    title: 'Test the program…',
    meaning: 'Tries your program with partitions, loss and crashes, and explains the first failure.',
    icon: ListChecks,
    offered: (run) => hostHas('programs') && run.program !== null,
    blocked: needsProgram,
    perform: ({ lab }) => lab.show('test'),
  },
  {
    id: 'lab',
    menu: 'run',
    group: 'Run',
    title: 'Fuzz and search…',
    meaning:
      'Looks for violations in thousands of runs with random faults, or in every order of events of a small cluster.',
    icon: FlaskConical,
    chords: ['Mod+E'],
    perform: ({ lab }) => lab.show(),
  },
  {
    id: 'explore-here',
    menu: 'stage',
    group: 'Run',
    title: 'Explore from here…',
    meaning: 'Searches every state that can follow the current state of this run, within limits.',
    icon: Radar,
    needs: 'search',
    chords: ['Mod+Shift+E'],
    blocked: ({ run }) =>
      run.locked ??
      (run.past !== null
        ? pastText
        : run.session?.proven.explorableHere === true
          ? null
          : `The search cannot start from a run of ${run.protocol.title}.`),
    perform: ({ lab }) => lab.showHere(),
  },
];
