<script setup lang="ts">
/** A row for each island of each period. */
import { computed } from 'vue';
import { periodColumns, periodLines } from '#check/service/period-table.ts';
import NodeText from '../../components/NodeText.vue';
import { usePeriods } from '../../stores/periods.ts';
import { useRun } from '../../stores/run.ts';
import { useTimeline } from '../../stores/timeline.ts';
import { useLatestPeriods } from './use-latest-periods.ts';

const run = useRun();
const periods = usePeriods();
const timeline = useTimeline();
const latest = useLatestPeriods();
const columns = computed(() => periodColumns(periods.shown, run.protocol));
const linesOf = (i: number) => periodLines(periods.shown[i]!, periods.moments[i]!, columns.value, run.protocol);

/** A period that is over is shown at its end, where the table still has its figures. The current one, at its start. */
function goTo(index: number): void {
  timeline.seek(periods.shown[index + 1]?.seq ?? periods.shown[index]!.actEnd);
}
</script>

<template>
  <div class="scroller">
    <table aria-label="Results by period and island">
      <caption v-if="latest.offer">
        <button type="button" class="button ghost word" @click="latest.showEarlier">{{ latest.offer }}</button>
      </caption>
      <thead>
        <tr>
          <th scope="col">From</th>
          <th scope="col">What changed</th>
          <th scope="col">Island</th>
          <th v-for="{ key, title, meaning } in columns" :key="key" scope="col" class="figure" :title="meaning">
            {{ title }}
          </th>
          <th scope="col"><span class="sr-only">Notes</span></th>
        </tr>
      </thead>
      <tbody
        v-for="i in latest.indices"
        :key="i"
        v-memo="[periods.shown[i], periods.moments[i], String(columns.map(({ key }) => key))]"
        class="hover-tint"
        @click="goTo(i)"
      >
        <tr
          v-for="{ period, row, isFirst, from, island, cells, note } in linesOf(i)"
          :key="island"
          :class="{ short: !row.quorum }"
        >
          <template v-if="isFirst">
            <th scope="rowgroup" :rowspan="period.islands.length" class="from muted-text">{{ from }}</th>
            <th scope="rowgroup" :rowspan="period.islands.length">
              <button type="button" class="act bare-button" aria-description="Shows this period">
                {{ period.act }}
              </button>
            </th>
          </template>
          <td><NodeText class="nodes" :text="island" /></td>
          <td
            v-for="(cell, at) in cells"
            :key="at"
            class="figure"
            :class="{ 'muted-text': cell === '0', 'warn-text': cell.startsWith('over') }"
          >
            {{ cell }}
          </td>
          <td class="remark small-print">{{ note }}</td>
        </tr>
      </tbody>
    </table>
  </div>
</template>

<style scoped>
/* The flex direction is reversed, so that the view stays at the end as the table grows. */
.scroller {
  display: flex;
  flex-direction: column-reverse;
  contain: strict;
  height: 100%;
  padding: 0 var(--space-3) 0 17px;
  overflow: auto;
}

table {
  flex: none;
  width: 100%;
  margin-bottom: auto;
  border-collapse: collapse;
  font-variant-numeric: tabular-nums;
  line-height: 17px;
}

th,
td {
  padding: 2px 7px;
  font-weight: inherit;
  text-align: left;
  vertical-align: baseline;
}

thead th {
  position: sticky;
  top: 0;
  background: var(--surface);
  color: var(--text-2);
  font-size: var(--size-s);
  white-space: nowrap;
}

tbody {
  border-top: 1px solid var(--line);
  cursor: pointer;
}

.act,
.nodes {
  display: block;
  width: max-content;
  max-width: 19cqw;
  padding: 0;
  font: inherit;
  font-weight: 600;
  text-align: left;
  overflow-wrap: anywhere;
}

.from,
.figure {
  white-space: nowrap;
}

.figure {
  text-align: right;
}

.remark {
  width: 100%;
  min-width: 11em;
  padding-left: var(--space-4);
}

.short td {
  background: var(--sea);
}

@container (max-width: 920px) {
  table {
    font-size: var(--size-s);
  }

  :is(th, td, .remark) {
    padding-inline: 4px;
  }
}
</style>
