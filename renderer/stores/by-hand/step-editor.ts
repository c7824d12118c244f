/** *Edit as text*. The draft is kept here, because the editor can be off screen. */
import { defineStore } from 'pinia';
import { computed, nextTick, onScopeDispose, shallowRef, watch } from 'vue';
import type { StepsText, TextRemark } from '#session/contract/steps.ts';
import type { StepsDraft } from '#cluster/run-file/written.ts';
import { asSentences } from '#view/model/moment-text.ts';
import { isScenarioText, rebasedDraft, splitCluster, withPasted } from '#view/model/by-hand/step-draft.ts';
import { useDialogDraft } from '../drafts.ts';
import { useBridge } from '../../run/bridge.ts';
import { isSameRun } from '../../run/same-run.ts';
import { useByHand } from './by-hand.ts';
import { useFiles } from '../files.ts';
import { useNotes } from '../notes.ts';
import { useRun } from '../run.ts';
import { useTimeline } from '../time/timeline.ts';
import { useUi } from '../ui.ts';

const NO_TEXT: StepsText = { text: '', asides: [], unplayed: 0 };
/** Saving a draft rewrites the run's journal, so keystrokes are collected for this long. */
const AUTOSAVE_MS = 500;

export const useStepEditor = defineStore('step-editor', () => {
  const run = useRun();
  const byHand = useByHand();
  const files = useFiles();
  const notes = useNotes();
  const timeline = useTimeline();
  const ui = useUi();
  const bridge = useBridge();

  /** The text of the current branch. */
  const written = shallowRef(NO_TEXT);
  /** The edited steps, and the branch's text from which they were made. */
  const steps = shallowRef<StepsDraft | null>(null);
  /** A pasted scenario. It covers the edited steps until it is opened or cancelled. */
  const scenario = shallowRef<string | null>(null);
  const problems = shallowRef<readonly TextRemark[]>([]);
  const warnings = shallowRef<readonly TextRemark[]>([]);
  const isBusy = shallowRef(false);
  /** The number of the user's changes to the draft, and how many of them are saved with the run. */
  const [edits, savedEdits] = [shallowRef(0), shallowRef(0)];
  let autosave: number | undefined;

  /** The text in the editor; `null` while it is closed. */
  const draft = computed(() => scenario.value ?? steps.value?.text ?? null);
  const isScenario = computed(() => isScenarioText(draft.value ?? ''));

  /** The lines that are not saved yet. Synod asks before it quits with any. */
  const unsaved = computed(() => {
    if (edits.value === savedEdits.value) return scenario.value ?? '';
    const known = new Set(steps.value?.base.split('\n'));
    return (
      scenario.value ??
      steps.value?.text
        .split('\n')
        .filter((line) => !known.has(line))
        .join('\n') ??
      ''
    );
  });
  useDialogDraft(['steps'], { unsaved }, { isProse: true });

  function setDraft(draft: StepsDraft | null): void {
    steps.value = draft;
    edits.value++;
    if (draft === null) void save();
    else autosave ??= window.setTimeout(save, AUTOSAVE_MS);
  }

  /** Saves pending keystrokes at once, since the user may be about to open another run. */
  function flush(): void {
    if (autosave !== undefined) void save();
  }

  function cancelAutosave(): void {
    window.clearTimeout(autosave);
    autosave = undefined;
  }
  onScopeDispose(cancelAutosave);

  async function save(): Promise<void> {
    cancelAutosave();
    if (run.session === null) return;
    const [count, draft] = [edits.value, steps.value?.text === steps.value?.base ? null : steps.value];
    const { ok } = await bridge.request('steps:draft', { run: run.session.run, draft });
    if (ok || draft === null) savedEdits.value = Math.max(savedEdits.value, count);
  }

  async function refresh(): Promise<void> {
    const saved = savedEdits.value;
    const answer = await bridge.request('steps:text', undefined);
    if (!answer.ok) return;
    written.value = answer.value;
    if (saved === edits.value) steps.value ??= answer.value.draft ?? null;
    if (steps.value === null || isBusy.value || isScenarioText(steps.value.text)) return;
    const base = answer.value.text;
    steps.value = { text: rebasedDraft(steps.value.text, steps.value.base, base), base };
  }

  watch(
    () => run.session?.header,
    (header, before) => {
      if (header === undefined || before === undefined || isSameRun(header, before)) return;
      const left = draft.value === steps.value?.base ? null : draft.value;
      cancelAutosave();
      written.value = NO_TEXT;
      steps.value = scenario.value = null;
      savedEdits.value = edits.value;
      problems.value = warnings.value = [];
      if (left === null || isBusy.value) return;
      // What was typed may be meant for the new run.
      const action = { label: 'Copy the text', perform: () => void files.copy(left) };
      ui.toast({ tone: 'hint', title: 'The previous run has steps that you did not play', detail: '', action });
    },
  );
  watch(
    [() => byHand.showsSteps, () => run.frameRun, () => run.changes, () => byHand.steps.length],
    () => (byHand.showsSteps || steps.value !== null) && !isBusy.value && void refresh(),
    { immediate: true },
  );

  function open(): void {
    const { text } = written.value;
    steps.value ??= { text, base: text };
    void refresh();
  }

  function type(text: string): void {
    if (scenario.value !== null) scenario.value = text;
    else setDraft({ text, base: steps.value?.base ?? written.value.text });
  }

  function paste(text: string): void {
    if (scenario.value === null && isScenarioText(text)) scenario.value = text;
    else type(withPasted(draft.value ?? written.value.text, text));
  }

  function close(): void {
    if (scenario.value !== null) scenario.value = null;
    else setDraft(null);
    problems.value = warnings.value = [];
  }

  function cancel(): void {
    const [pasted, edited] = [scenario.value, steps.value];
    close();
    if (pasted === null && edited?.text === edited?.base) return;
    const perform = (): void => {
      scenario.value = pasted;
      setDraft(edited);
      void refresh();
    };
    ui.toast({ tone: 'done', title: 'Your text was discarded', detail: '', action: { label: 'Restore', perform } });
  }

  async function openScenario(text: string): Promise<void> {
    const answer = await bridge.request('scenario:open', { text });
    if (!answer.ok) return fail(answer.error);
    close();
    if (steps.value?.text === steps.value?.base) steps.value = null;
    run.begin(answer.value);
  }

  /** A run's nodes keep their names, so steps with a cluster of their own begin a new run. */
  async function playInCluster(cluster: string, text: string): Promise<void> {
    if (run.session?.header.challenge !== undefined)
      return fail('a challenge has its own cluster. Keep only the steps, with the names on the stage');
    const protocol = /^protocol\b/m.test(cluster) ? '' : `protocol: ${run.protocol.name}`;
    await openScenario(`${cluster}\nsynod: 1\ntitle: Steps by hand\ntrace: []\n${protocol}`);
    if (problems.value.length > 0) return;
    await nextTick();
    type(text.trimStart());
    await playSteps(text.trimStart(), false);
  }

  async function playSteps(text: string, fromStart: boolean): Promise<void> {
    if (run.locked !== null) return fail(run.locked);
    const answer = await bridge.request('steps:play', { text, fromStart });
    if (!answer.ok) return fail(answer.error);
    const { session, isRead, movedNotes } = answer.value;
    ({ problems: problems.value, warnings: warnings.value } = answer.value);
    if (!isRead) return;
    run.changes++;
    timeline.goLive();
    notes.load(session.notes);
    if (movedNotes.length > 0) ui.toast({ tone: 'hint', title: 'A note has moved', detail: movedNotes.join('\n') });
    await refresh();
    steps.value &&= { ...steps.value, base: written.value.text };
    // A warning names words that only the typed text has, so that stays in sight.
    if (problems.value.length + warnings.value.length === 0 && draft.value === text) close();
  }

  function fail(why: string): void {
    problems.value = [{ line: 1, text: asSentences(why) }];
  }

  async function play(fromStart = false): Promise<void> {
    const text = draft.value;
    if (isBusy.value || text === null) return;
    isBusy.value = true;
    const parts = splitCluster(text);
    try {
      if (parts !== null) await playInCluster(parts.cluster, parts.steps);
      else await (isScenario.value ? openScenario(text) : playSteps(text, fromStart));
    } finally {
      isBusy.value = false;
    }
    await refresh();
  }

  return { written, draft, isScenario, problems, warnings, isBusy, open, type, paste, flush, close, cancel, play };
});
