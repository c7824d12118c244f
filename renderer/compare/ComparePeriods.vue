<script setup lang="ts">
/** What each fault did in each cluster: a row for each period, cluster and island. */
import { computed } from 'vue';
import { mergedPeriods, type WindowResults } from '#contract/index.ts';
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
  <div class="periods" tabindex="0" role="region" aria-label="Results by period">
    <table>
      <caption v-if="periods.some(({ length }) => length > PERIODS_MAX)" class="small-print">
        These are each cluster’s last
        {{ PERIODS_MAX }}
        periods. Open a cluster alone to see all.
      </caption>
      <thead>
        <tr>
          <th v-for="title in ['From', 'Cluster', 'What changed', 'Island']" :key="title" scope="col">{{ title }}</th>
          <th v-for="{ title, meaning } in table.columns" :key="title" scope="col" class="figure" :title="meaning">
            {{ title }}
          </th>
          <th scope="col"><span class="sr-only">Notes</span></th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="(line, i) in table.lines" :key="i" :class="{ opens: line.opensMoment, short: !line.row.quorum }">
          <td class="muted-text">{{ line.isFirst ? line.from : '' }}</td>
          <th scope="row"><span :class="{ 'sr-only': !line.isFirst }">{{ line.cluster }}</span></th>
          <td>{{ line.isFirst ? line.period.act : '' }}</td>
          <td>{{ line.island }}</td>
          <td v-for="(cell, at) in line.cells" :key="at" class="figure">{{ cell }}</td>
          <td class="small-print">{{ line.note }}</td>
        </tr>
      </tbody>
    </table>
  </div>
</template>

<style scoped>
/* The flex direction is reversed, so that the view stays at the end as the table grows. */
.periods {
  position: relative;
  display: flex;
  flex-direction: column-reverse;
  height: 190px;
  overflow: auto;
}

table {
  flex: none;
  margin-bottom: auto;
  border-collapse: collapse;
  font-variant-numeric: tabular-nums;
}

th,
td {
  padding: 1px var(--space-2);
  text-align: left;
  vertical-align: baseline;
}

th {
  font-weight: 600;
}

thead th {
  position: sticky;
  top: 0;
  background: var(--surface);
  color: var(--text-2);
  font-size: var(--size-s);
  font-weight: 400;
}

.figure {
  text-align: right;
  white-space: nowrap;
}

.opens {
  border-top: 1px solid var(--line);
}

.short td:nth-child(n + 4) {
  background: var(--sea);
}
</style>
