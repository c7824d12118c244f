import type { FeatureParts } from '#renderer/lib/feature.ts';
import { onDemand } from '#renderer/lib/on-demand.ts';
import RerunButton from './RerunButton.vue';

const NodeStderr = onDemand(() => import('./NodeStderr.vue'));
const ProgramFields = onDemand(() => import('./ProgramFields.vue'));
const ProgramVerdict = onDemand(() => import('./ProgramVerdict.vue'));
const StderrPanel = onDemand(() => import('./StderrPanel.vue'));

export const parts: FeatureParts = {
  afterRunMenu: RerunButton,
  lowerView: { value: 'stderr', panel: StderrPanel, kept: false },
  verdict: ProgramVerdict,
  programFields: ProgramFields,
  startProgram: ({ run, bridge }, choice) =>
    run.switchRun('Start the program', bridge.request('program:start', choice)),
  processDetails: NodeStderr,
};
