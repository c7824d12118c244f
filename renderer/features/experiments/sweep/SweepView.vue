<script setup lang="ts">
/** Varies one or two settings of the comparison over many seeds, and charts the results as they arrive. */
import { Download } from '@lucide/vue';
import { DropdownMenuItem } from 'reka-ui';
import { computed, onMounted, watch } from 'vue';
import { sweepColumns } from '#features/experiments/compare/columns.ts';
import { measureOf, notesOf, scopeText } from '#features/experiments/sweep/text.ts';
import type { ChartKind } from '#scenario/sweep.ts';
import { defaultChart, keyText } from '#features/experiments/sweep/chart/option.ts';
import { useBridge } from '#renderer/run/bridge.ts';
import MenuButton from '#renderer/components/MenuButton.vue';
import UiSegments from '#renderer/components/UiSegments.vue';
import UiEmpty from '#renderer/components/UiEmpty.vue';
import UiSelect from '#renderer/components/UiSelect.vue';
import { onDemand } from '#renderer/lib/on-demand.ts';
import { useRun } from '#renderer/stores/run.ts';
import { useUi } from '#renderer/stores/ui.ts';
import ConclusionLine from '../ConclusionLine.vue';
import JobProgress from '../JobProgress.vue';
import { useComparison } from '../store.ts';
import { useJob } from '../use-job.ts';
import { NO_MEASURE, useSweep } from './store.ts';
import SweepForm from './SweepForm.vue';
import SweepTable from './SweepTable.vue';
import { savedToast } from '#renderer/lib/host.ts';

const SweepChart = onDemand(() => import('./SweepChart.vue'));
const KINDS: readonly { value: ChartKind; label: string }[] = [
  { value: 'lines', label: 'Lines' },
  { value: 'distribution', label: 'Distribution' },
  { value: 'heat-map', label: 'Heat map' },
];
const MEASURES = sweepColumns.map(({ id, title }) => ({ value: id, label: title }));
const SECOND_MEASURES = [{ value: NO_MEASURE, label: 'Nothing' }, ...MEASURES];

const bridge = useBridge();
const run = useRun();
const ui = useUi();
const comparison = useComparison();
const sweep = useSweep();
const { state, refresh, openRun } = useJob(() => bridge.request('sweep:state', sweep.measures));

const report = computed(() => state.value?.report ?? null);
const kind = computed(() => sweep.chart ?? (report.value === null ? 'lines' : defaultChart(report.value)));
const isBlank = computed(
  () =>
    report.value !== null &&
    report.value.runs > 0 &&
    report.value.points.every(({ statistics }) => statistics === null),
);
const about = computed(
  () =>
    comparison.info?.about ||
    (sweep.setup?.commands === 0
      ? 'To measure a failure, cause it under Run first: every run of the sweep then repeats it.'
      : 'Every run repeats the commands of this comparison, with another seed.'),
);

onMounted(() => sweep.load().then(refresh));
watch(() => sweep.measures, refresh);

const open = (point: number, seed: number) => openRun(() => bridge.request('sweep:open', { point, seed }));
const control = (channel: 'sweep:cancel' | 'sweep:resume') => bridge.request(channel, undefined).then(refresh);

async function save(as: 'csv' | 'scenario'): Promise<void> {
  const answer = await run.withErrorToast(
    'Save the sweep',
    bridge.request('sweep:save', { as, ...sweep.measures, chart: kind.value }),
  );
  if (answer.ok && answer.value !== null) ui.toast(savedToast(answer.value));
}

async function saveChart(): Promise<void> {
  const { sweepSvg } = await import('#features/experiments/sweep/chart/svg.ts');
  await comparison.exportTable('svg', sweepSvg(report.value!, kind.value));
}
</script>

<template>
  <section class="sweep flex-column gap-3" aria-label="Sweep">
    <header>
      <h1>{{ comparison.info?.title || 'Sweep' }}</h1>
      <p>{{ about }}</p>
    </header>
    <SweepForm v-if="sweep.setup !== null" @start="sweep.start().then(refresh)" />
    <template v-if="state !== null && report !== null">
      <div class="tools flex-row flex-wrap gap-2 muted-text">
        <span>Measure</span>
        <UiSelect v-model="sweep.measure" label="Measure" :choices="MEASURES" />
        <span>beside</span>
        <UiSelect v-model="sweep.beside" label="Beside" :choices="SECOND_MEASURES" />
        <UiSegments
          label="Chart"
          :choices="KINDS"
          :model-value="kind"
          @update:model-value="(next) => (sweep.chart = next)"
        />
        <MenuButton label="Export the sweep" look="ghost">
          <template #face><Download aria-hidden="true" />Export</template>
          <DropdownMenuItem class="menu-item" @select="saveChart">Chart as a picture…</DropdownMenuItem>
          <DropdownMenuItem class="menu-item" @select="save('csv')">Results as CSV…</DropdownMenuItem>
          <DropdownMenuItem class="menu-item" @select="save('scenario')">Sweep as a scenario…</DropdownMenuItem>
        </MenuButton>
        <JobProgress
          :state="state"
          :done="report.runs"
          :total="report.points.length * report.seeds"
          :text="scopeText(report)"
          @cancel="control('sweep:cancel')"
          @resume="control('sweep:resume')"
        />
      </div>
      <ConclusionLine v-if="state?.conclusion" :conclusion="state.conclusion" />
      <div class="results">
        <figure :class="{ pair: report.beside }">
          <UiEmpty
            v-if="isBlank"
            title="No run has a value for this measure"
            :text="report.lacking[0] ?? 'Choose another measure, or make the runs longer.'"
          />
          <SweepChart v-else :report="report" :kind="kind" @open="open" />
          <SweepChart v-if="report.beside" :report="report.beside" :kind="kind" @open="open" />
          <figcaption class="small-print">
            <p>{{ measureOf(report).title }}: {{ measureOf(report).meaning }}</p>
            <p v-if="report.beside">{{ measureOf(report.beside).title }}: {{ measureOf(report.beside).meaning }}</p>
            <p v-if="!isBlank">{{ keyText(report, kind) }} Click a point to open its run.</p>
            <p v-for="(note, i) in notesOf(report)" :key="i" class="note warn-text">{{ note }}</p>
            <p>{{ report.model }}</p>
          </figcaption>
        </figure>
        <div class="points"><SweepTable :report="report" @open="open" /></div>
      </div>
    </template>
    <UiEmpty
      v-else-if="state !== null"
      title="No results yet"
      text="Choose a setting and run the sweep. The chart fills in as runs finish."
    />
  </section>
</template>

<style scoped>
.sweep {
  padding: var(--space-3) var(--space-6);
  overflow: auto;
}

h1 {
  font-size: 22px;
  font-weight: 650;
  letter-spacing: -0.02em;
  line-height: 30px;
}

header p {
  max-width: 120ch;
  color: var(--text-2);
}

.results {
  display: grid;
  flex: 1 0 auto;
  grid-template-columns: minmax(0, 1fr) fit-content(46%);
  gap: var(--space-5);
}

/* The chart stays in sight beside a long table. */
figure {
  position: sticky;
  top: 0;
  max-height: max(480px, 100vh - 260px);
  display: grid;
  grid-template-rows: 1fr auto;
  margin: 0;
}

.pair {
  grid-template-columns: repeat(2, minmax(0, 1fr));
}

figcaption {
  grid-column: 1 / -1;
}

.points {
  min-width: 420px;
}

@media (max-height: 599px) {
  header {
    display: none;
  }
}

@media (max-width: 1099px) {
  .results {
    grid-template-columns: minmax(0, 1fr);
  }

  figure {
    position: static;
    max-height: none;
  }

  .points {
    min-width: 0;
  }
}
</style>
