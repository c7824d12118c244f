import { shallowRef, watch, type Ref } from 'vue';
import type { Reachability } from '#protocols/kit/reachability.ts';
import { capital } from '#util/format.ts';
import { withoutNames } from '#util/names.ts';
import type { GivenDraftStart } from './draft.ts';

export interface ReachVerdict {
  readonly title: string;
  readonly text: string;
  readonly isWarning: boolean;
  readonly history?: readonly string[];
}

/** The search blocks the window, so it waits until the user stops typing. */
const PAUSE_MS = 200;

const CHECKING: ReachVerdict = { title: 'Checking whether a run can reach this state…', text: '', isWarning: false };

function verdictOf(found: Reachability): ReachVerdict {
  if (found.type === 'reachable') {
    const text = 'A run with fixed members and sound disks can reach it. Empty fields get the values in italics.';
    const [caveat, history] = [found.caveat?.() ?? null, found.history().steps];
    if (caveat === null) return { title: 'This state is reachable', text, isWarning: false, history };
    return { title: 'This state is reachable, with a caveat', text: `${capital(caveat)}.`, isWarning: true, history };
  }
  const title =
    found.type === 'unreachable' ? 'This state is unreachable' : 'Too large to decide whether a run can reach it';
  return { title, text: `${capital(found.why)}. You can still start from it.`, isWarning: true };
}

/** Says whether a run can reach the editor's state. An earlier state's verdict never stays on the screen. */
export function useReachVerdict(start: Readonly<Ref<GivenDraftStart | null>>): Readonly<Ref<ReachVerdict>> {
  const verdict = shallowRef(CHECKING);
  watch(
    start,
    (current, _, onCleanup) => {
      verdict.value = CHECKING;
      if (current === null) return;
      const timer = setTimeout(() => (verdict.value = withoutNames(() => verdictOf(current.reach()))), PAUSE_MS);
      onCleanup(() => clearTimeout(timer));
    },
    { immediate: true },
  );
  return verdict;
}
