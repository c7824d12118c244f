/** Searches for what can still happen from the shown moment, and plays what it finds. */
import { defineStore } from 'pinia';
import { computed, shallowRef, watch } from 'vue';
import type { DisagreementForecast, FoundFuture } from '#features/search/window/contract.ts';
import type { FutureAnswer } from '#features/search/futures/answer.ts';
import type { ViolationWorld } from '#cluster/world/world.ts';
import { ANSWER_FIRST } from '#view/model/withheld.ts';
import { useBridge } from '#renderer/run/bridge.ts';
import { useComparisonHost } from '#renderer/run/comparison-host.ts';
import { useFiles } from '#renderer/stores/files.ts';
import { useFuture } from '#renderer/stores/time/future.ts';
import { useRun } from '#renderer/stores/run.ts';
import { useSelection } from '#renderer/stores/selection.ts';
import { useTimeline } from '#renderer/stores/time/timeline.ts';
import { useUi } from '#renderer/stores/ui.ts';
import { useWhy } from '#renderer/stores/why.ts';

/** The state of a search for the values that a slot can still get. */
interface Future {
  readonly slot: number;
  readonly answer: FutureAnswer | null;
  readonly failure: string;
}

/** How long each step of an alternative run is shown, wall ms. */
const STEP_MS = 700;
const STEPS_SHOWN = 12;

export const useOutlook = defineStore('outlook', () => {
  const run = useRun();
  const bridge = useBridge();
  const host = useComparisonHost();
  const ui = useUi();
  const timeline = useTimeline();
  const selection = useSelection();
  const ahead = useFuture();
  const files = useFiles();
  const why = useWhy();
  /** Why the search for possible outcomes is unavailable now, or `null`. */
  const futureBlocked = computed(() => (ahead.isHidden ? ANSWER_FIRST : null));
  const future = shallowRef<Future | null>(null);
  /** Incremented to discard a pending reply. */
  let asked = 0;

  function cancelFutureSearch(): void {
    if (future.value?.answer === null && future.value.failure === '') void bridge.request('future:cancel', undefined);
    asked++;
    future.value = null;
  }

  /** Searches for the values that can still be chosen in the slot, from the shown moment. */
  async function searchOutcomes(slot: number): Promise<void> {
    const { past } = run;
    why.ask({ type: 'slot', slot });
    if (futureBlocked.value !== null) return;
    if (run.playing) await run.setPlayback({ playing: false });
    const mine = ++asked;
    future.value = { slot, answer: null, failure: '' };
    const place = past === null ? null : { at: past.at, seq: past.seq };
    const answer = await bridge.request('future:ask', { place, slot });
    if (mine !== asked) return;
    future.value = { slot, answer: answer.ok ? answer.value : null, failure: answer.ok ? '' : answer.error };
  }

  /**
   * Opens an alternative run in which `value` is chosen, and steps through it.
   * @param from the event count to start at; by default the shown moment
   * @param cluster the compared cluster to branch from
   */
  async function play(value: FoundFuture, from = timeline.position, cluster?: number): Promise<void> {
    if (host !== null) return host.windowStores.outlook.play(value, from, host.cluster);
    const { recent, offerReturn } = files;
    const slot = future.value?.answer?.outcomes.some(({ id }) => id === value) ? future.value.slot : null;
    if (
      !(await run.switchRun(
        'Open the future',
        bridge.request('future:open', { value, ...(cluster !== undefined && { cluster }) }),
      ))
    )
      return;
    if (cluster === undefined) void offerReturn(recent);
    const marks = await stepsToShow(from);
    // In a log, later entries are decided on the way, and would take the focus.
    if (run.protocol.propose === null) selection.selectSlot(slot);
    const every = Math.max(1, Math.ceil(marks.length / STEPS_SHOWN));
    const opened = run.session?.run;
    for (const [i, seq] of marks.entries()) {
      if (i % every !== 0) continue;
      if (run.session?.run !== opened) return;
      timeline.seek(seq);
      await new Promise((resolve) => setTimeout(resolve, STEP_MS));
    }
    if (run.session?.run === opened) timeline.goLive();
  }

  /** Waits for a newly opened run to load, then returns evenly spaced event counts starting at `from`. */
  async function stepsToShow(from: number): Promise<number[]> {
    for (let i = 0; i < 20 && timeline.total <= from; i++) await new Promise((resolve) => setTimeout(resolve, 50));
    const answer = await bridge.request('timeline:seek', { run: run.session!.run, seq: from, before: 0, after: 4000 });
    if (!answer.ok) return [];
    const steps = Math.max(1, Math.floor(answer.value.ahead.count / STEPS_SHOWN));
    return Array.from({ length: STEPS_SHOWN }, (_, i) => from + i * steps).filter((seq) => seq < timeline.total);
  }

  /** Searches for the harm that a violation can lead to. Returns `null` if none is known. */
  async function lookForDisaster(violation: ViolationWorld): Promise<DisagreementForecast | null> {
    const place = { at: violation.at, seq: violation.seq + 1 };
    const answer = await bridge.request('future:disaster', { place, slot: violation.slot });
    return answer.ok ? answer.value : null;
  }

  /** Plays an adversary that keeps several outcomes possible for as long as it can, and shows the resulting run. */
  async function playAdversary(slot: number): Promise<void> {
    const { past } = run;
    const place = past === null ? null : { at: past.at, seq: past.seq };
    const answer = await run.withErrorToast('Play the adversary', bridge.request('future:adversary', { place, slot }));
    if (!answer.ok) return;
    const { steps, beaten } = answer.value;
    if (steps === 0)
      return ui.toast({
        tone: 'hint',
        title: 'The adversary could not delay the decision',
        detail: 'None of the packet orders that it tried keeps two outcomes possible.',
      });
    const detail = beaten
      ? 'After that, no order of packets was found that keeps it open.'
      : 'No protocol can prevent this in a network with unbounded delays.';
    ui.toast({ tone: 'done', title: `The choice stayed open for ${steps} steps`, detail });
    await play({ type: 'adversary' });
  }

  // A search result is valid only for the moment at which it was requested.
  watch([() => run.changes, () => run.past?.seq, () => run.playing, futureBlocked], cancelFutureSearch);
  why.onClose(cancelFutureSearch);

  return { future, futureBlocked, searchOutcomes, play, lookForDisaster, playAdversary };
});
