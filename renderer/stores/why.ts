import { defineStore } from 'pinia';
import { computed, shallowRef, watch } from 'vue';
import type { DisagreementForecast, FoundFuture } from '#features/search/window/contract.ts';
import type { FutureAnswer } from '#features/search/futures/answer.ts';
import type { ViolationWorld } from '#cluster/world/world.ts';
import type { Flight } from '#view/picture/diagram/trace.ts';
import { useBridge } from '../run/bridge.ts';
import { useComparisonHost } from '../run/comparison-host.ts';
import { slotInFocus, urgentSlot } from '#view/model/slots.ts';
import { whyChosen } from '#view/model/why/choice.ts';
import { whyLost } from '#view/model/why/loss.ts';
import type { Explanation } from '#view/model/why/reason.ts';
import { isStuck, whyStuck } from '#view/model/why/stuck.ts';
import { whyWaiting } from '#view/model/why/waiting.ts';
import { ANSWER_FIRST } from '#view/model/withheld.ts';
import { useCone } from './cone.ts';
import { useFiles } from './files.ts';
import { useFuture } from './future.ts';
import { useTimeline } from './timeline.ts';
import { useRun } from './run.ts';
import { useSelection } from './selection.ts';
import { useTrace } from './trace.ts';
import { useUi } from './ui.ts';
import { campaignsOf, currentCampaign, type Campaign } from '#view/model/why/campaigns.ts';
import { campaignResult, isElectionHeadline, whyElection } from '#view/model/why/election.ts';

/** `waits` asks why the whole cluster cannot decide. */
export type WhyQuestion =
  | { readonly type: 'slot'; readonly slot: number }
  | { readonly type: 'waits' }
  /** `since` is the event that started the election to explain; by default, the current election. */
  | { readonly type: 'election'; readonly slot?: number; readonly since?: number }
  | { readonly type: 'lost'; readonly flight: Flight };

/** The state of a search for the values that a slot can still get. */
interface Future {
  readonly slot: number;
  readonly answer: FutureAnswer | null;
  readonly failure: string;
}

/** How long each step of an alternative run is shown, wall ms. */
const STEP_MS = 700;
const STEPS_SHOWN = 12;

export const useWhy = defineStore('why', () => {
  const run = useRun();
  const bridge = useBridge();
  const host = useComparisonHost();
  const ui = useUi();
  const timeline = useTimeline();
  const kept = useTrace();
  const cone = useCone();
  const selection = useSelection();
  const ahead = useFuture();
  const files = useFiles();
  /** Why the search for possible outcomes is unavailable now, or `null`. */
  const futureBlocked = computed(() => (ahead.isHidden ? ANSWER_FIRST : null));
  const question = shallowRef<WhyQuestion | null>(null);
  const future = shallowRef<Future | null>(null);
  /** Incremented to discard a pending reply. */
  let asked = 0;

  const evidence = computed(() => {
    const trace = (kept.version, kept.trace);
    const { world, protocol } = run;
    return question.value === null || trace === null || kept.isLoading || world === null
      ? null
      : { trace, world, protocol };
  });
  const subject = computed(() => {
    const slot = question.value !== null && 'slot' in question.value ? question.value.slot : undefined;
    return slot ?? (evidence.value === null ? 0 : slotInFocus(evidence.value.world, null));
  });
  const campaigns = computed(() =>
    evidence.value === null || question.value?.type === 'lost' ? [] : campaignsOf(evidence.value, subject.value),
  );
  const campaign = computed(() => {
    if (evidence.value === null || question.value?.type !== 'election') return undefined;
    const { since } = question.value;
    const picked = campaigns.value.find(
      ({ start, prelude }) => start.seq === since || (prelude !== null && prelude.start.seq === since),
    );
    return picked ?? currentCampaign(evidence.value, campaigns.value);
  });
  const resultOf = (one: Campaign): string => campaignResult(evidence.value!, one).text;

  const explanation = computed<Explanation | null>(() => {
    const known = evidence.value;
    if (question.value === null || known === null) return null;
    const { world } = known;
    if (campaign.value !== undefined) return whyElection(known, campaign.value, campaigns.value);
    if (question.value.type === 'lost') return whyLost(known, question.value.flight);
    if (
      question.value.type === 'waits' ||
      (question.value.type === 'election' && (isStuck(world) || subject.value === 0))
    )
      return whyStuck(known);
    const slot = subject.value;
    const chosen = world.chosen.get(slot);
    return chosen === undefined ? whyWaiting(known, slot) : whyChosen({ ...known, chosen });
  });

  watch(explanation, (next) => {
    if (next === null || next.reasons.length === 0) return void (cone.explained = null);
    cone.explained = {
      flights: new Set(next.reasons.flatMap(({ flights }) => flights)),
      steps: new Set(next.reasons.flatMap(({ steps }) => steps)),
      numbers: next.reasons.flatMap(({ at, node, steps }, i) =>
        at === null || node === null
          ? []
          : [{ text: String(i + 1), at, seq: steps.findLast((step) => step.node === node)?.seq, node }],
      ),
    };
  });

  function ask(next: WhyQuestion): void {
    // Decisions and elections are explained from votes, which only a program that decides values shows.
    if (run.hidesVotes && next.type !== 'lost') return;
    if (run.withholds && next.type !== 'lost') return run.refuse('', ANSWER_FIRST);
    question.value = next;
  }

  /**
   * Asks the most relevant question: about a slot, an election or a stuck cluster.
   * @param picked whether the user selected the slot
   */
  function explain(slot: number, picked: boolean): void {
    const { world } = run;
    // If the protocol puts a particular slot in the headline, explain that slot even if the cluster is stuck.
    if (picked || world === null || urgentSlot(world) !== null) ask({ type: 'slot', slot });
    else if (isElectionHeadline(world, slot)) ask({ type: 'election' });
    else ask(isStuck(world) ? { type: 'waits' } : { type: 'slot', slot });
  }

  function close(): void {
    question.value = null;
    cancelFutureSearch();
  }

  function cancelFutureSearch(): void {
    if (future.value?.answer === null && future.value.failure === '') void bridge.request('future:cancel', undefined);
    asked++;
    future.value = null;
  }

  /** Searches for the values that can still be chosen in the slot, from the shown moment. */
  async function searchOutcomes(slot: number): Promise<void> {
    const { past } = run;
    ask({ type: 'slot', slot });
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
    if (host !== null) return host.play(value, from);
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
  watch(() => run.session?.run, close);
  watch(
    () => run.withholds,
    (withholds) => withholds && close(),
  );
  watch(
    () => ui.presenting,
    (presenting) => presenting && close(),
  );

  return {
    question,
    explanation,
    subject,
    campaigns,
    campaign,
    resultOf,
    future,
    futureBlocked,
    ask,
    explain,
    close,
    searchOutcomes,
    play,
    lookForDisaster,
    playAdversary,
  };
});
