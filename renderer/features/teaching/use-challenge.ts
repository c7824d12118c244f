import { computed, shallowRef, watch } from 'vue';
import type { ChallengeStatus } from '#features/teaching/challenge/verdict.ts';
import { nextWait } from '#cluster/execute/challenge-rules.ts';
import { useBridge } from '#renderer/run/bridge.ts';
import { useBranches } from '#renderer/stores/time/branches.ts';
import { useProgress } from './progress.ts';
import { useRun } from '#renderer/stores/run.ts';
import { throttled } from '#renderer/lib/throttle.ts';
import { useHandIn } from './use-hand-in.ts';

const STATUS_THROTTLE_MS = 250;
/** The longest time that one request may advance. */
const ADVANCE_MAX_US = 60_000_000;

export function useChallenge() {
  const run = useRun();
  const bridge = useBridge();
  const progress = useProgress();
  const branches = useBranches();
  /** `null` until the judge has answered for the current branch. */
  const status = shallowRef<ChallengeStatus | null>(null);
  const error = shallowRef('');
  const kept = computed(() => (status.value === null ? undefined : progress.of(status.value.id)));
  const best = computed(() => kept.value?.solution?.moves);
  /** The best solution, if the open run has none as good. */
  const better = computed(() =>
    (best.value ?? Infinity) < (status.value?.grade.moves ?? Infinity) ? kept.value?.solution : undefined,
  );
  /** A score of an older version whose run is gone. */
  const lostRecord = computed(() => (kept.value?.moves === best.value ? undefined : kept.value?.moves));
  const { saveSolution } = useHandIn({
    lacksBest: () => better.value !== undefined,
    hasBetterBranch() {
      const now = status.value;
      const openMoves = now?.outcome === 'solved' ? now.moves : Infinity;
      return (now?.grade.moves ?? Infinity) < openMoves;
    },
  });

  // The grade is that of the best branch, so it can change after the open one is decided.
  const branchNames = computed(() => JSON.stringify(branches.list.map(({ id, name }) => [id, name])));
  let gradedBranches = '';

  async function fetchStatus(number: number | undefined): Promise<void> {
    const isDecided = status.value !== null && status.value.outcome !== 'unfinished';
    if (number === undefined || (isDecided && gradedBranches === branchNames.value)) return;
    gradedBranches = branchNames.value;
    const answer = await bridge.request('challenge:status', { run: number });
    // The judge adds solutions to the progress.
    if (answer.ok && answer.value?.grade.moves !== status.value?.grade.moves) void progress.load();
    if (number !== run.session?.run) return;
    error.value = answer.ok ? '' : answer.error;
    const wasOpen = status.value?.outcome === 'unfinished';
    status.value = answer.ok ? answer.value : null;
    // Pause, or the deciding moment would scroll away while the player reads the verdict.
    if (wasOpen && status.value !== null && status.value.outcome !== 'unfinished' && run.playing)
      void run.setPlayback({ playing: false });
  }

  const fetchStatusThrottled = throttled<void>(STATUS_THROTTLE_MS, () => void fetchStatus(run.session?.run));
  watch(
    () => [run.session?.run, run.liveSeq, run.frameNow, run.changes, branchNames.value],
    ([number], before) => {
      if (number !== before?.[0]) [status.value, error.value] = [null, ''];
      fetchStatusThrottled();
    },
    { immediate: true },
  );

  async function startAgain(): Promise<void> {
    if (await run.fork(0)) await run.withErrorToast('Start again', bridge.request('playback:step', { due: true }));
  }

  /** By hand, the way to the challenge's next timed command. */
  const wait = computed(() => {
    const { world, session } = run;
    if (world?.byHand !== true || session === null) return null;
    return nextWait(session.header, { now: world.at, hasSteps: world.steps.length > 0, isHolding: world.holding });
  });
  const isWaiting = shallowRef(false);

  async function waitForCommand(): Promise<void> {
    if (wait.value === null || isWaiting.value) return;
    const { at, before, after } = wait.value;
    let now = run.world!.at;
    isWaiting.value = true;
    try {
      for (const command of before) if ((await run.command(command, 'Wait')) === null) return;
      while (now <= at) {
        const by = Math.min(ADVANCE_MAX_US, at + 1 - now);
        const reached = await run.withErrorToast('Wait', bridge.request('playback:advance', { by }));
        if (!reached.ok || reached.value === now) return;
        now = reached.value;
      }
      for (const command of after) if ((await run.command(command, 'Wait')) === null) return;
    } finally {
      isWaiting.value = false;
    }
  }

  return { status, error, best, better, lostRecord, saveSolution, startAgain, wait, waitForCommand };
}
