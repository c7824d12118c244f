<script setup lang="ts">
import { TriangleAlert } from '@lucide/vue';
import { computed, markRaw, onUnmounted, ref, watch, type VNode } from 'vue';
import type { CheckedFile } from '#cluster/checks/linearizability/check-file.ts';
import { layOut } from '#view/history/layout.ts';
import { useBridge } from '../../run/bridge.ts';
import UiDialog from '../../components/UiDialog.vue';
import { moveFocus } from '../../lib/embedded.ts';
import { STATES_MAX, STATES_MORE } from '../../stores/linearizability.ts';
import { useRun } from '../../stores/run.ts';
import HistoryChart from './HistoryChart.vue';

const { file } = defineProps<{ file: CheckedFile }>();
const emit = defineEmits<{ close: [] }>();

const run = useRun();
const bridge = useBridge();
const initial = ref(file.initial ?? '');
const checking = ref(0);
const chartKey = ref(0);
const picture = computed(() => markRaw(layOut(file.history, file.faults)));
const judged = computed(() =>
  checking.value > 0
    ? null
    : {
        seq: 0,
        checked: file.history.calls.length,
        verdict: file.verdict,
        answered: file.answered,
        isProgram: false,
        gaps: file.gaps,
      },
);
/** The height of the lanes and their header, px. */
const height = computed(() => Math.max(280, 150 + 34 * picture.value.lanes.length));

async function check(states: number): Promise<void> {
  checking.value++;
  const asked = { states: Math.min(states, STATES_MAX), initial: initial.value.trim() || null };
  await run.withErrorToast('Check the history', bridge.request('history-file:check', asked));
  checking.value--;
}

/** Focuses the chart, because otherwise the first button would get the focus and show its tooltip. */
function focusChart({ el }: VNode): void {
  moveFocus((el as HTMLElement).querySelector<HTMLElement>('[role="grid"]'));
}

watch(
  () => file,
  () => {
    chartKey.value++;
    initial.value = file.initial ?? '';
  },
);
onUnmounted(() => void bridge.request('history-file:close', undefined));
</script>

<template>
  <UiDialog :title="file.name" width="1400px" @close="emit('close')">
    <ul v-if="file.warnings.length > 0" class="warnings" aria-label="Warnings">
      <li v-for="warning in file.warnings" :key="warning"><TriangleAlert aria-hidden="true" />{{ warning }}</li>
    </ul>
    <HistoryChart
      :key="chartKey"
      @vue:mounted="focusChart"
      class="chart"
      :style="{ minHeight: `max(200px, min(${height}px, 100vh - 214px))` }"
      :picture="picture"
      :judged="judged"
      :history="() => file.history"
      :model="file.history.model"
      :can-search-on="file.states < STATES_MAX"
      @search-on="check(file.states * STATES_MORE)"
    />
    <template #buttons>
      <label class="initial flex-row gap-2" title="The value of every key before the first operation.">
        Initial value
        <input v-model="initial" class="field" placeholder="none" maxlength="256" @change="check(file.states)" />
      </label>
    </template>
  </UiDialog>
</template>

<style scoped>
/* The dialog scrolls, so the chart must not. */
.history-chart.chart {
  height: auto;
  overflow: clip;
}

.chart :deep(.tools) {
  flex: none;
  padding-bottom: var(--space-1);
}

.warnings {
  margin-bottom: var(--space-2);
  overflow-wrap: anywhere;
}

.warnings li {
  display: flex;
  gap: var(--space-2);
}

.warnings svg {
  flex: none;
  width: 16px;
  height: 16px;
  margin-top: 2px;
  color: var(--warn);
}

.initial {
  flex: 1;
  color: var(--text-2);
}

.field {
  width: 96px;
}
</style>
