/** Keeps a student from handing in a worse solution than their best. */
import { onScopeDispose } from 'vue';
import { savedToast } from '#renderer/lib/host.ts';
import { useBridge } from '#renderer/run/bridge.ts';
import { useFiles } from '#renderer/stores/files.ts';
import { useRun } from '#renderer/stores/run.ts';
import { useUi } from '#renderer/stores/ui.ts';

const NOT_BEST = {
  topic: 'not-best',
  title: 'This is not your best solution',
  detail: 'The file holds the open attempt. To hand in your best, choose “Save best…” on the challenge’s card.',
  warning: true,
  aboutRun: true,
};
const OTHER_BRANCH = {
  ...NOT_BEST,
  detail:
    'A scenario holds only the open branch. To hand in your best, choose “Save solution…” on the challenge’s card.',
};

interface Attempt {
  /** Whether the open run is worse than the user's best solution. */
  lacksBest(): boolean;
  /** Whether another branch of the run solves the challenge better than the open one. */
  hasBetterBranch(): boolean;
}

export function useHandIn(attempt: Attempt) {
  const run = useRun();
  const ui = useUi();
  const files = useFiles();
  const bridge = useBridge();

  function warn(kind: 'run' | 'scenario'): void {
    if (attempt.lacksBest()) ui.problem(NOT_BEST);
    else ui.problem({ ...OTHER_BRANCH, resolved: kind === 'run' || !attempt.hasBetterBranch() });
  }
  files.afterSave = warn;
  onScopeDispose(() => {
    if (files.afterSave === warn) files.afterSave = null;
  });

  async function saveSolution(text: string): Promise<void> {
    const answer = await run.withErrorToast('Save the solution', bridge.request('challenge:save', { text }));
    if (!answer.ok || answer.value === null) return;
    ui.toast(savedToast(answer.value));
    ui.problem({ ...NOT_BEST, resolved: true });
  }

  return { saveSolution };
}
