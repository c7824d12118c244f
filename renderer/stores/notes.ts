/** The store of timeline notes. A note appears when its time is reached; a question also pauses the run. */
import { defineStore } from 'pinia';
import { computed, nextTick, ref, shallowRef, watch } from 'vue';
import type { RunNote } from '#engine/cluster/run-file/notes.ts';
import { useBridge } from '../run/bridge.ts';
import { noteReached } from '#view/model/notes.ts';
import { eventsUpTo } from '../run/past.ts';
import { useTimeline } from './timeline.ts';
import { useRun } from './run.ts';
import { useUi } from './ui.ts';
import { useFuture } from './future.ts';
import { isSameRun } from '../run/same-run.ts';

interface NoteDraft {
  readonly at: number;
  readonly seq: number;
  /** The note being edited; `null` for a new one. */
  readonly of: RunNote | null;
}

/** While the run plays, a note closes after `READ_MS` plus `READ_LETTER_MS` per letter, in wall time. */
const READ_MS = 5000;
const READ_LETTER_MS = 70;

/** If a run opens at most this long after a note's time, the note is shown. */
const HERE_US = 1000;

export const useNotes = defineStore('notes', () => {
  const run = useRun();
  const bridge = useBridge();
  const ui = useUi();
  const timeline = useTimeline();
  /** The notes, sorted by time. */
  const list = shallowRef<readonly RunNote[]>([]);
  const draft = shallowRef<NoteDraft | null>(null);
  const shown = shallowRef<RunNote | null>(null);
  const votes = ref<number[]>([]);
  const isAsking = computed(() => shown.value?.answers !== undefined);
  /** The votes on the last question, shown until the user closes them. */
  const tally = shallowRef<{ readonly question: RunNote; readonly votes: readonly number[] } | null>(null);

  // Hide later events while a question is open or a replay is approaching one, since they would reveal the answer.
  useFuture().askWhile(() => isAsking.value);
  useFuture().hideWhile(() => timeline.replaying && timeline.stops.some((at) => at > run.frameNow));

  function write(): void {
    const seq = timeline.position;
    // Round down, because a replay can stop at a fractional microsecond.
    draft.value = { at: Math.floor(run.now()), seq, of: null };
    ui.open({ name: 'note' });
  }

  function edit(note: RunNote): void {
    draft.value = { at: note.at, seq: note.seq, of: note };
    ui.open({ name: 'note' });
  }

  async function save(text: string, answers: readonly string[]): Promise<boolean> {
    if (draft.value === null) return false;
    const { at, seq, of } = draft.value;
    const note: RunNote = { at, seq, text, ...(answers.length >= 2 && { answers: [...answers] }) };
    const isRead = of !== null && shown.value === of;
    const isSaved = await saveNotes([...list.value.filter((one) => one !== of), note]);
    const isNow = of === null && !run.playing && timeline.position === seq;
    if ((isRead || isNow) && list.value.includes(note)) show(note);
    return isSaved;
  }

  async function remove(note: RunNote): Promise<void> {
    await saveNotes(list.value.filter((one) => one !== note));
  }

  async function saveNotes(next: readonly RunNote[]): Promise<boolean> {
    const session = run.session;
    if (session === null) return false;
    const notes = [...next].sort((a, b) => a.at - b.at);
    const answer = await run.withErrorToast('Save the note', bridge.request('notes:set', { run: session.run, notes }));
    // Another run may be open by now, with notes of its own.
    if (!answer.ok || run.session?.run !== session.run) return answer.ok;
    list.value = notes;
    run.changes++;
    if (shown.value !== null && !notes.includes(shown.value)) show(null);
    return true;
  }

  let shownAt = 0;

  function show(note: RunNote | null): void {
    if (shown.value !== null && votes.value.some((count) => count > 0))
      tally.value = { question: shown.value, votes: votes.value };
    shown.value = note;
    shownAt = performance.now();
    votes.value = (note?.answers ?? []).map(() => 0);
    if (tally.value?.question !== note) return;
    // When the same question is shown again, its vote count continues.
    votes.value = [...tally.value.votes];
    tally.value = null;
  }

  function vote(answer: number): void {
    votes.value = votes.value.map((count, i) => (i === answer ? count + 1 : count));
  }

  /** Whether the open question handles this key (Space or an answer's digit) instead of a shortcut. */
  function takesKey({ key, ctrlKey, metaKey, altKey }: KeyboardEvent): boolean {
    if (!isAsking.value || ui.covered || ctrlKey || metaKey || altKey) return false;
    return key === ' ' || shown.value?.answers?.[Number(key) - 1] !== undefined;
  }

  /** Closes the question and resumes the run. In the past, it replays the recorded run. */
  function playOn(): void {
    const { past } = run;
    const question = shown.value;
    show(null);
    if (past === null) return void run.setPlayback({ playing: true });
    if (question === null || question.at <= past.at || momentOf(question) !== past.seq) return timeline.replay();
    // Move to the question's exact time, because a replay from the preceding event would ask it again.
    run.showPast({ ...past, at: question.at });
    void nextTick(timeline.replay);
  }

  watch(
    () => run.session?.run,
    () => {
      list.value = [...(run.session?.notes ?? [])].sort((a, b) => a.at - b.at);
      draft.value = null;
      show(null);
    },
    { immediate: true },
  );
  // The vote tally survives a fork, but is cleared when another run opens.
  watch(
    () => run.session?.header,
    (header, before) => header && before && !isSameRun(header, before) && (tally.value = null),
    { flush: 'post' },
  );
  let replayed = false;

  /** Returns the event count at which the note appears. */
  function momentOf({ seq, at }: RunNote): number {
    // Depend on `liveSeq`, because the rows are not reactive and can arrive after the replayer has reported their count.
    void run.liveSeq;
    return seq > 0 ? seq : (eventsUpTo(run.liveRows(), at) ?? timeline.scale().seqAt(at));
  }

  watch(list, (notes) => (timeline.stops = notes.filter(({ answers }) => answers !== undefined).map(({ at }) => at)), {
    immediate: true,
  });
  watch(
    () => run.frameRun,
    (shownRun) => {
      if (run.playing || shownRun !== run.session?.run) return;
      const here = list.value.findLast(({ at }) => at <= run.frameNow && run.frameNow - at < HERE_US);
      if (here !== undefined) show(here);
    },
    { immediate: true },
  );
  // Show a note whose time was passed between two frames.
  watch([() => run.frameNow, () => run.past === null && run.frameRun], ([now, live], [before, wasLive]) => {
    if (now === before) return;
    // Time also advances while not playing: on a single step, and in the frame that pauses the run.
    const isStep = live === wasLive && !isAsking.value;
    // A replay that has just caught up with the live run still counts as playing, so that the last notes it passed are
    // shown.
    const isOn = run.past === null ? run.playing || replayed || isStep : timeline.replaying;
    replayed = timeline.replaying;
    if (!isOn || now < before) return;
    if (
      shown.value !== null &&
      !isAsking.value &&
      performance.now() - shownAt > READ_MS + READ_LETTER_MS * shown.value.text.length
    )
      show(null);
    const reached = noteReached(list.value, before, now);
    if (reached === null) return;
    show(reached);
    if (reached.answers === undefined) return;
    if (run.past === null) void run.setPlayback({ playing: false });
    else timeline.halt();
  });
  watch([() => run.playing, () => timeline.replaying], ([playing, replaying]) => (playing || replaying) && show(null));
  // A seek to a note's moment shows it. A single step keeps the current note, or shows the next.
  watch([() => run.past?.seq, () => run.frameNow], ([seq, now], [seqBefore, before]) => {
    if (timeline.replaying || seq === seqBefore) return;
    const isStep = Math.abs((seq ?? timeline.total) - (seqBefore ?? timeline.total)) === 1;
    const kept = shown.value !== null && shown.value.at <= now && !isAsking.value ? shown.value : null;
    const here = seq === undefined ? undefined : list.value.find((note) => note.at === now || momentOf(note) === seq);
    const next = here ?? (isStep ? (noteReached(list.value, before, now) ?? kept) : null);
    if (next !== shown.value) show(next);
  });

  return {
    list,
    momentOf,
    moments: () => list.value.map(momentOf),
    draft,
    shown,
    votes,
    tally,
    isAsking,
    write,
    edit,
    save,
    remove,
    show,
    vote,
    takesKey,
    playOn,
  };
});
