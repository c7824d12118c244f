/**
 * Finds a slot's decision point: the event after which no other value could be chosen. The search runs in the
 * background while the run is paused, and the timeline marks the result.
 */
import { defineStore } from 'pinia';
import { computed, shallowRef, watch } from 'vue';
import type { DecisionPoint } from '#features/search/window/contract.ts';
import { isSafe } from '#protocols/kit/votes/quorum.ts';
import { useBridge } from '#renderer/run/bridge.ts';
import { useComparisonHost } from '#renderer/run/comparison-host.ts';
import { quorumsOf, votersOf } from '#view/model/voters.ts';
import { useRun } from '#renderer/stores/run.ts';
import { useWhy } from '#renderer/stores/why.ts';
import { useOutlook } from './outlook.ts';

/** The delay before a search starts, wall ms. */
const SEARCH_DELAY_MS = 400;
/** While the run plays, searching stops once more than this many values are chosen. */
const FIRST = 2;

export const useDecisions = defineStore('decisions', () => {
  const run = useRun();
  const why = useWhy();
  const outlook = useOutlook();
  const bridge = useBridge();
  const isCompared = useComparisonHost() !== null;
  /** Decisions by slot; `null` if none was found. */
  const known = shallowRef<ReadonlyMap<number, DecisionPoint | null>>(new Map());
  let asking = false;
  let soon: ReturnType<typeof setTimeout> | null = null;

  const wanted = computed<number | null>(() => {
    const { world, session, protocol } = run;
    if (world === null || session === null || session.header.mutant !== undefined || !session.proven.foreseeable)
      return null;
    // A search that the user requested takes priority.
    if (outlook.future !== null && outlook.future.answer === null && outlook.future.failure === '') return null;
    if (run.playing && run.liveChosen > FIRST) return null;
    const asked = why.question?.type === 'slot' ? why.question.slot : null;
    // A replicated log keeps deciding new slots, so search only the slot that the user asks about.
    const slot = asked ?? (protocol.clients > 0 || isCompared ? null : ([...world.chosen.keys()].at(-1) ?? null));
    const chosen = slot === null ? undefined : world.chosen.get(slot);
    if (slot === null || chosen === undefined || chosen.conflict !== null || known.value.has(slot)) return null;
    return chosen.quorum.length === 0 || isSafe(quorumsOf(world), votersOf(world)) ? slot : null;
  });

  async function find(slot: number): Promise<void> {
    const { session, jumps } = run;
    if (session === null || asking) return;
    asking = true;
    const answer = await bridge.request('future:decision', { slot });
    asking = false;
    const isOutdated = run.jumps !== jumps || run.session?.run !== session.run || (!answer.ok && wanted.value !== slot);
    if (!isOutdated) known.value = new Map(known.value).set(slot, answer.ok ? answer.value : null);
    scheduleSearch(wanted.value);
  }

  function scheduleSearch(slot: number | null): void {
    if (soon !== null) clearTimeout(soon);
    soon = slot === null ? null : setTimeout(() => void find(slot), SEARCH_DELAY_MS);
  }

  watch(wanted, scheduleSearch, { immediate: true });
  watch([() => run.session?.run, () => run.jumps], () => (known.value = new Map()));

  const shown = computed<typeof known.value>(() => (run.withholds ? new Map() : known.value));

  return { known: shown, of: (slot: number) => known.value.get(slot) ?? null };
});
