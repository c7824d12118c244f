import { defineStore } from 'pinia';
import { computed, ref, shallowRef } from 'vue';
import { mainMessages, type WindowArgument } from '#entry/window/contract.ts';
import type { IpcResult } from '#session/contract/contract.ts';
import type { LabFinding, LabKind, LabUpdate } from '#features/fuzz/window/contract.ts';
import { useBridge } from '#renderer/run/bridge.ts';
import { persistedRef } from '#renderer/stores/persisted-ref.ts';
import { useRun } from '#renderer/stores/run.ts';
import { useUi } from '#renderer/stores/ui.ts';
import { savedToast } from '#renderer/lib/host.ts';

export type LabJobState = Omit<LabUpdate, 'from'>;

const kinds: readonly LabKind[] = ['test', 'fuzz', 'explore'];

export const jobWords = {
  test: {
    name: 'Test',
    subject: 'The test',
    object: 'the test',
    start: 'Start test',
    running: 'Testing',
    over: 'Tested',
  },
  fuzz: {
    name: 'Fuzzing',
    subject: 'The fuzzer',
    object: 'fuzzing',
    start: 'Start fuzzing',
    running: 'Fuzzing',
    over: 'Fuzzed',
  },
  explore: {
    name: 'Search',
    subject: 'The search',
    object: 'the search',
    start: 'Start search',
    running: 'Searching',
    over: 'Searched',
  },
} as const;

export const useLab = defineStore('lab', () => {
  const run = useRun();
  const ui = useUi();
  const bridge = useBridge();
  const tab = persistedRef<LabKind>('lab-tab', 'fuzz', (given) => kinds.includes(given as LabKind));
  /** Whether the search starts from the run's current state. */
  const here = ref(false);
  const jobs = shallowRef<Readonly<Record<LabKind, LabJobState | null>>>({ test: null, fuzz: null, explore: null });
  /** The last job that ended while the dialog was closed; `null` once the user has seen it. */
  const unseen = shallowRef<LabJobState | null>(null);
  const running = computed(() => kinds.map((kind) => jobs.value[kind]).find((job) => job?.state === 'running') ?? null);
  const offersTest = computed(() => run.program !== null || jobs.value.test !== null);
  const open = computed(() => ui.dialog?.name === 'lab');
  /** Whether the jobs that predate this window have been fetched. */
  let asked = false;

  bridge.on('lab', (message) => {
    const news = mainMessages.lab.safeParse(message);
    if (news.success) onJobUpdate(news.data);
  });

  function onJobUpdate({ from, ...news }: LabUpdate): void {
    const before = jobs.value[news.kind];
    if (before !== null && (news.job < before.job || (news.job === before.job && news.elapsed < before.elapsed)))
      return;
    const known = before?.job === news.job ? before.findings.slice(0, from) : [];
    // A reloaded window has missed the earlier findings, so fetch them all.
    if (known.length < from) return void fetchJobs();
    const job = { ...news, findings: [...known, ...news.findings] };
    jobs.value = { ...jobs.value, [news.kind]: job };
    if (!open.value) notifyInBackground(job, before?.job === job.job ? before.found : 0);
  }

  /** Reports a failure or a first finding while the dialog is closed. */
  function notifyInBackground(job: LabJobState, foundBefore: number): void {
    if (job.state !== 'running') unseen.value = job;
    const action = { label: 'Show', perform: () => show(job.kind) };
    if (job.state === 'failed')
      ui.toast({ tone: 'problem', title: `${jobWords[job.kind].name} failed`, detail: job.why, action });
    else if (foundBefore === 0 && job.found > 0) {
      ui.toast({
        tone: 'refused',
        title: `${jobWords[job.kind].name}: a rule is broken`,
        detail: job.findings[0]?.headline ?? '',
        action,
      });
    }
  }

  async function fetchJobs(): Promise<void> {
    const answer = await bridge.request('lab:state', undefined);
    if (!answer.ok) return;
    for (const news of answer.value) jobs.value = { ...jobs.value, [news.kind]: news };
  }

  function show(kind: LabKind = tab.value): void {
    tab.value = kind === 'test' && !offersTest.value ? 'fuzz' : kind;
    markSeen();
    ui.open({ name: 'lab' });
    if (!asked) void fetchJobs();
    asked = true;
  }

  function markSeen(): void {
    unseen.value = null;
  }

  function showHere(): void {
    here.value = true;
    show('explore');
  }

  async function begin(request: Promise<IpcResult<LabUpdate>>): Promise<boolean> {
    const answer = await run.withErrorToast(`Start ${jobWords[tab.value].object}`, request);
    if (answer.ok) onJobUpdate(answer.value);
    return answer.ok;
  }

  async function openFinding({ id, violation }: LabFinding): Promise<boolean> {
    const opened = await run.switchRun('Open the run', bridge.request('lab:open', { finding: id }));
    // No live check detects this violation, so open the history panel to show it.
    if (opened && run.program === null && violation.check === 'Linearizability') ui.showBelow('history');
    return opened;
  }

  async function save({ id }: LabFinding): Promise<void> {
    saved('Saved', await run.withErrorToast('Save the run', bridge.request('lab:save', { finding: id })));
  }

  async function saveScenario({ id }: LabFinding): Promise<void> {
    saved(
      'Saved as a test',
      await run.withErrorToast('Save as a test', bridge.request('lab:save-scenario', { finding: id })),
    );
  }

  function saved(title: string, answer: IpcResult<string | null>): void {
    if (answer.ok && answer.value !== null) ui.toast(savedToast(answer.value, title));
  }

  return {
    tab,
    here,
    offersTest,
    jobs,
    running,
    unseen,
    show,
    showHere,
    markSeen,
    fuzz: (asked: WindowArgument<'lab:fuzz' | 'lab:fuzz-program'>) =>
      begin('faults' in asked ? bridge.request('lab:fuzz-program', asked) : bridge.request('lab:fuzz', asked)),
    test: (asked: WindowArgument<'lab:test'>) => begin(bridge.request('lab:test', asked)),
    explore: (asked: WindowArgument<'lab:explore'>) => begin(bridge.request('lab:explore', asked)),
    cancel: () => run.withErrorToast('Cancel', bridge.request('lab:cancel', undefined)),
    openFinding,
    save,
    saveScenario,
  };
});
