import { RefreshCw, Square, SquareTerminal } from '@lucide/vue';
import { PROGRAM } from '#protocols/program/config.ts';
import type { FeatureAction } from '#renderer/lib/feature.ts';
import { hostHas } from '#renderer/lib/host.ts';

export const needsProgram: NonNullable<FeatureAction['blocked']> = ({ run }) =>
  run.program === null ? 'This run has no program of yours. Choose one in “New run…”.' : null;

export const programActions: readonly FeatureAction[] = [
  {
    id: 'new-program-run',
    group: 'Run',
    title: 'New run of your program…',
    meaning: 'Runs your own node, in any language, over Maelstrom’s protocol.',
    icon: SquareTerminal,
    offered: () => hostHas('programs'),
    perform: ({ ui }) => ui.open({ name: 'new-run', protocol: PROGRAM }),
  },
  {
    id: 'rerun-program',
    replaces: 'given',
    group: 'Run',
    title: 'Rerun the program',
    meaning: 'Runs your program as it is now, with the same scenario, seed and commands.',
    icon: RefreshCw,
    chords: ['F6'],
    offered: (run) => hostHas('programs') && run.program !== null,
    blocked: needsProgram,
    perform({ run, ui, bridge }) {
      // Old toasts would seem to be about the new run.
      ui.dismissAll();
      return run.switchRun('Rerun the program', bridge.request('program:again', undefined));
    },
  },
  {
    id: 'stop-program',
    replaces: 'play-pause',
    group: 'Run',
    title: 'Stop the program',
    meaning: 'Ends the processes. You can still scrub, replay and save the recording.',
    icon: Square,
    offered: (run) => hostHas('programs') && run.isWallClock,
    blocked: ({ run }) => (run.isRecording ? null : 'No program is being recorded.'),
    perform: ({ run, bridge }) => run.switchRun('Stop the program', bridge.request('program:stop', undefined)),
  },
];
