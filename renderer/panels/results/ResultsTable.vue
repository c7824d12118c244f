<script setup lang="ts">
/** The periods of the run, up to the shown moment. */
import { computed } from 'vue';
import { periodColumns, periodLines } from '#view/results/period-table.ts';
import { usePeriods } from '../../stores/periods.ts';
import { useRun } from '../../stores/run.ts';
import { useTimeline } from '../../stores/time/timeline.ts';
import PeriodTable from './PeriodTable.vue';
import { useLatestPeriods } from './use-latest-periods.ts';

const run = useRun();
const periods = usePeriods();
const timeline = useTimeline();
const latest = useLatestPeriods();
const columns = computed(() => periodColumns(periods.shown, run.protocol));
const linesOf = (i: number) => periodLines(periods.shown[i]!, periods.moments[i]!, columns.value, run.protocol);
const sourcesOf = (i: number) => [periods.shown[i], periods.moments[i]];

/** Goes to the period's end, where its row is complete. In the past, the last row's end is still to come. */
function goTo(index: number): void {
  timeline.seek((periods.shown[index + 1] ?? periods.all[index + 1])?.seq ?? timeline.total);
}
</script>

<template>
  <PeriodTable :columns="columns" :indices="latest.indices" :lines-of="linesOf" :sources-of="sourcesOf" :go-to="goTo">
    <template v-if="latest.offer" #default>
      <button type="button" class="button ghost word" @click="latest.showEarlier">{{ latest.offer }}</button>
    </template>
  </PeriodTable>
</template>
