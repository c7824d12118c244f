<script setup lang="ts">
/** What each fault did in each cluster: a row for each period, cluster and island. */
import { computed } from 'vue';
import { mergedPeriods } from '#features/experiments/compare/periods.ts';
import type { WindowResults } from '#entry/window/contract.ts';
import PeriodTable from '#renderer/panels/results/PeriodTable.vue';
import { useComparison } from './store.ts';

/** The table is laid out again at every frame. */
const PERIODS_MAX = 20;

const props = defineProps<{ periods: WindowResults['compare:periods'] }>();
const comparison = useComparison();
const table = computed(() =>
  mergedPeriods(
    comparison.headers,
    props.periods.map((own) => own.slice(-PERIODS_MAX)),
  ),
);
</script>

<template>
  <PeriodTable
    class="periods"
    tabindex="0"
    role="region"
    aria-label="Results by period"
    has-clusters
    :columns="table.columns"
    :indices="[...table.groups.keys()]"
    :lines-of="(i) => table.groups[i]!"
    :sources-of="(i) => [table.groups[i]]"
  >
    <template v-if="periods.some(({ length }) => length > PERIODS_MAX)" #default>
      <span class="small-print">
        These are each cluster’s last {{ PERIODS_MAX }} periods. Open a cluster alone to see all.
      </span>
    </template>
  </PeriodTable>
</template>

<style scoped>
.scroller.periods {
  height: auto;
  min-height: 190px;
  overflow: visible;
  padding: 0;
}
</style>
