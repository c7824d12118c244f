<script setup lang="ts">
import { computed, ref } from 'vue';
import type { ExportFormat } from '#view/exports/names.ts';
import { placeOfStep } from '#cluster/world/place.ts';
import { typedMoment } from './typed-moment.ts';
import { useFiles } from '../stores/files.ts';
import { useRun } from '../stores/run.ts';
import { useDocumentDialog } from './use-document-dialog.ts';
import { useDialogDraft } from '../stores/drafts.ts';
import { usePlaces } from '../stores/time/places.ts';
import { hostHas } from '../lib/host.ts';
import { useShownLesson } from '../stores/shown-lesson.ts';

const emit = defineEmits<{ close: []; scenario: [] }>();

const run = useRun();
const places = usePlaces();
const files = useFiles();
const groups: readonly {
  readonly title: string;
  readonly entries: readonly { readonly format: ExportFormat; readonly title: string; readonly meaning: string }[];
}[] = [
  {
    title: 'For an audience',
    entries: [
      {
        format: 'handout',
        title: 'Handout',
        meaning:
          'One page with the cluster, the timeline, your notes and all branches. It plays in any browser, offline.',
      },
      {
        format: 'animation',
        title: 'Animated picture',
        meaning: 'The cluster in motion, as an SVG file for slides and web pages.',
      },
      { format: 'svg', title: 'Diagram', meaning: 'Who sent what to whom, as a picture (SVG) with real text.' },
      { format: 'results-markdown', title: 'Results for a report', meaning: 'The table of results, in Markdown.' },
    ],
  },
  {
    title: 'For other tools',
    entries: [
      {
        format: 'results-csv',
        title: 'Results for a spreadsheet',
        meaning: 'A row of numbers for each period and island (CSV).',
      },
      { format: 'jsonl', title: 'JSON Lines', meaning: 'Every event, for programs.' },
      { format: 'csv', title: 'Table', meaning: 'The events as comma-separated values, for spreadsheets.' },
      { format: 'shiviz', title: 'ShiViz', meaning: 'The events with vector clocks.' },
      { format: 'mermaid', title: 'Mermaid', meaning: 'A sequence diagram.' },
      { format: 'plantuml', title: 'PlantUML', meaning: 'A sequence diagram.' },
    ],
  },
];
/**
 * Why the run cannot be exported, or `null`. A recording of a user's program rejects commands, but can still be
 * exported.
 */
const blocked = computed(() => (run.isRecording || run.session?.recording ? null : run.locked));

/** The time range, as typed. Empty means the start or the end of the run. */
const from = ref('');
const until = ref('');
const timeRange = computed(() => ({
  ...(from.value !== '' && { from: typedMoment(from.value) ?? NaN }),
  ...(until.value !== '' && { until: typedMoment(until.value) ?? NaN }),
}));
/** The last step to export. Empty means the end of the run. */
const step = ref<number | ''>('');
const stepCount = computed(() => places.record.steps.length);
const stepEnd = computed(() => (step.value === '' ? null : placeOfStep(places.record, step.value)));
const stepError = computed(() =>
  step.value !== '' && stepCount.value > 0 && stepEnd.value === null ? `Give a step from 0 to ${stepCount.value}.` : '',
);
/** A trace in which no time has passed has no time range. */
const hasTimes = stepCount.value === 0 || run.liveWorld()!.at > 0;
const rangeError = computed(() => {
  if (!hasTimes) return '';
  const { from: first = 0, until: last = Infinity } = timeRange.value;
  if (Number.isNaN(first + last)) return 'Write a moment such as 0:35.4.';
  return first >= last ? 'The end must be after the start.' : '';
});

const lesson = useShownLesson();
const hasRange = computed(
  () => (hasTimes && (Boolean(timeRange.value.from) || until.value !== '')) || stepEnd.value !== null,
);
const pageMeaning = computed(() => {
  if (hasRange.value) return 'A live page holds the whole run. Clear the range to export one.';
  const exercise = lesson.view?.practice ? 'practice set' : 'lesson';
  const what = lesson.shown ? exercise : run.session?.header.challenge ? 'challenge' : 'run';
  return `This window in one file, opened on this ${what}. Students work in their browser, and install nothing.`;
});

const writing = ref(false);

useDocumentDialog(() => emit('close'));

const discardDraft = useDialogDraft(['export', run.session?.header], { from, until, step });

function finish(): void {
  discardDraft();
  emit('close');
}

async function write(format: ExportFormat | 'page'): Promise<void> {
  if (writing.value) return;
  writing.value = true;
  const written = await files.exportRun(
    format === 'page'
      ? format
      : {
          format,
          ...(hasTimes && timeRange.value),
          ...(stepEnd.value && { upTo: stepEnd.value }),
        },
  );
  writing.value = false;
  if (written) finish();
}

async function copyCommand(): Promise<void> {
  if (await files.copyCommand()) emit('close');
}
</script>

<template>
  <p v-if="blocked !== null" role="alert">{{ blocked }}</p>
  <fieldset v-if="hasTimes" class="flex-row flex-wrap gap-2">
    <legend class="muted-text">Time range</legend>
    <label class="muted-text">from <input v-model.trim="from" class="field" placeholder="0:00.0" /></label>
    <label class="muted-text">until <input v-model.trim="until" class="field" placeholder="the end" /></label>
    <span v-if="rangeError !== ''" class="wrong danger-text" role="alert">{{ rangeError }}</span>
  </fieldset>
  <fieldset v-if="stepCount > 0" class="flex-row flex-wrap gap-2">
    <legend class="muted-text">Range</legend>
    <label class="muted-text"
      >up to step
      <input v-model.number="step" class="field" type="number" min="0" :max="stepCount" placeholder="the end"
    /></label>
    <span v-if="stepError !== ''" class="wrong danger-text" role="alert">{{ stepError }}</span>
  </fieldset>
  <h3 class="semibold">To run again</h3>
  <div class="choice-cards">
    <button
      v-if="hostHas('page-export')"
      type="button"
      class="choice-card"
      :disabled="blocked !== null || hasRange"
      :aria-disabled="writing"
      @click="write('page')"
    >
      <strong class="semibold">Live page…</strong><span class="small-print">{{ pageMeaning }}</span>
    </button>
    <button type="button" class="choice-card" @click="emit('scenario')">
      <strong class="semibold">Save as a scenario…</strong
      ><span class="small-print">The whole run, as a file that you can read and edit.</span>
    </button>
    <button
      v-if="hostHas('command-line')"
      type="button"
      class="choice-card"
      :disabled="blocked !== null"
      @click="copyCommand"
    >
      <strong class="semibold">Copy as command</strong
      ><span class="small-print">Copies a terminal command that replays this run.</span>
    </button>
  </div>
  <template v-for="group in groups" :key="group.title">
    <h3 class="semibold">{{ group.title }}</h3>
    <div class="choice-cards">
      <button
        v-for="entry in group.entries"
        :key="entry.format"
        type="button"
        class="choice-card"
        :disabled="blocked !== null || rangeError !== '' || stepError !== ''"
        :aria-disabled="writing"
        @click="write(entry.format)"
      >
        <strong class="semibold">{{ entry.title }}…</strong><span class="small-print">{{ entry.meaning }}</span>
      </button>
    </div>
  </template>
</template>

<style scoped>
fieldset {
  margin-bottom: var(--space-4);
}

legend {
  float: left;
  padding: 0;
}

input {
  width: 76px;
}
</style>
