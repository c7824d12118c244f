/** What the right column holds. An exercise or a finding takes the story's place, in any window. */
import { defineStore } from 'pinia';
import { computed, shallowRef, watch } from 'vue';
import { FINDING_TITLE } from '#contract/index.ts';
import { missingIndexIn } from '#check/incident/laggard.ts';
import { useChecks } from './checks.ts';
import { useTimeline } from './timeline.ts';
import { useLesson } from './lesson.ts';
import { useRun } from './run.ts';
import { useUi } from './ui.ts';
import { useWhy } from './why.ts';

export const useColumn = defineStore('column', () => {
  const run = useRun();
  const ui = useUi();
  const lesson = useLesson();
  const checks = useChecks();
  const timeline = useTimeline();
  const why = useWhy();

  const isIncidentClosed = shallowRef(false);
  /** What `synod test` printed about this finding. A retry keeps the text, which then describes the earlier run. */
  const account = computed(() => {
    const { title = '', about = '' } = run.session ?? {};
    return run.program !== null && FINDING_TITLE.test(title) ? about.split('\n').filter(Boolean) : [];
  });
  /** A program's failure that no live check reports. It may yet recover, so only a paused run is interrupted. */
  const incident = computed(() => {
    if (isIncidentClosed.value || run.playing) return null;
    const seen = timeline.incident;
    const [title, ...lines] = account.value;
    if (title !== undefined && checks.known.length === 0) return { title, account: lines, seq: seen?.seq };
    return seen && { title: seen.headline, account: seen.steps.map(({ text }) => text), seq: seen.seq };
  });
  /** The first entry that the server of a Recovery finding lacks, once another has committed it. */
  const missingEntry = computed(() => {
    const slot = missingIndexIn(account.value[0] ?? '');
    return slot > 0 && (run.past === null || run.world?.chosen.has(slot))
      ? { slot, seq: 0, note: 'catching up stops here' }
      : undefined;
  });
  const card = computed(() => {
    if (lesson.shown) return 'lesson';
    if (run.session?.header.challenge !== undefined) return 'challenge';
    if (checks.undismissed.length > 0) return 'violation';
    return incident.value === null ? null : 'incident';
  });
  const hasStory = computed(() => ui.sideOpen && !ui.presenting);
  const shown = computed(() => hasStory.value || card.value !== null || why.question !== null);
  /** Otherwise the value field and the sliders join the bottom bar. */
  const hasControls = computed(() => hasStory.value && card.value === null);
  /** The text of the value field, which must survive that move. */
  const typedValue = shallowRef('');

  watch(
    () => run.session?.run,
    () => {
      isIncidentClosed.value = false;
      ui.hasDescription = Boolean(run.session?.about);
    },
    { immediate: true },
  );
  watch(
    () =>
      lesson.shown ? lesson.view!.changesMembers : (run.session?.header.challenge?.moves.includes('members') ?? false),
    (isAboutMembers) => (ui.membersShown = isAboutMembers),
    { immediate: true },
  );
  watch(card, () => (ui.storyWanted = false), { immediate: true });
  // An answer covers the panels, so it gives way to one that the user opens.
  watch(
    () => ui.tab,
    (tab) => tab !== 'story' && why.close(),
    { flush: 'sync' },
  );

  return { card, account, incident, missingEntry, isIncidentClosed, shown, hasControls, typedValue };
});
