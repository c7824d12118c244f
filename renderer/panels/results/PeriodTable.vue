<script setup lang="ts">
/** A row for each island of each period, for *Results* and for comparisons. The slot is the caption. */
import type { PeriodColumn, PeriodLine } from '#cluster/results/period-table.ts';
import NodeText from '../../components/NodeText.vue';
import { isTouch } from '../../lib/pointer.ts';

const props = defineProps<{
  columns: readonly PeriodColumn[];
  /** Identifies each group of rows. */
  indices: readonly number[];
  linesOf: (index: number) => readonly (PeriodLine & { readonly cluster?: string })[];
  /** What a group is made from. It is drawn again only if one of these changes. */
  sourcesOf: (index: number) => readonly unknown[];
  hasClusters?: boolean;
  /** Makes the periods clickable. */
  goTo?: (index: number) => void;
}>();

const memoOf = (index: number) => [...props.sourcesOf(index), String(props.columns.map(({ title }) => title))];
</script>

<template>
  <div class="scroller">
    <table aria-label="Results by period and island">
      <caption v-if="$slots.default || isTouch">
        <details v-if="isTouch" class="small-print">
          <summary>What the figures mean</summary>
          <p v-for="{ title, meaning } in columns" :key="title"><b>{{ title }}.</b> {{ meaning }}</p>
        </details>
        <slot />
      </caption>
      <thead>
        <tr>
          <th scope="col">From</th>
          <th v-if="hasClusters" scope="col">Cluster</th>
          <th scope="col">What changed</th>
          <th scope="col">Island</th>
          <th v-for="{ title, meaning } in columns" :key="title" scope="col" class="figure" :title="meaning">
            {{ title }}
          </th>
          <th scope="col"><span class="sr-only">Notes</span></th>
        </tr>
      </thead>
      <tbody v-for="i in indices" :key="i" v-memo="memoOf(i)" :class="{ 'hover-tint': goTo }" @click="goTo?.(i)">
        <tr
          v-for="{ period, row, isFirst, from, cluster, island, cells, note } in linesOf(i)"
          :key="island"
          :class="{ short: !row.quorum }"
        >
          <template v-if="isFirst">
            <th scope="rowgroup" :rowspan="period.islands.length" class="from muted-text">{{ from }}</th>
            <th v-if="hasClusters" scope="rowgroup" :rowspan="period.islands.length">
              <span class="cluster">{{ cluster }}</span>
            </th>
            <th scope="rowgroup" :rowspan="period.islands.length">
              <button v-if="goTo" type="button" class="act bare-button" aria-description="Shows this period">
                {{ period.act }}
              </button>
              <span v-else class="act">{{ period.act }}</span>
            </th>
          </template>
          <td>
            <span v-if="hasClusters" class="nodes">{{ island }}</span>
            <NodeText v-else class="nodes" :text="island" />
          </td>
          <td
            v-for="(cell, at) in cells"
            :key="at"
            class="figure"
            :data-title="columns[at]?.title"
            :class="{ 'muted-text': cell === '0', 'warn-text': /^(over|no) /.test(cell) }"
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

details {
  text-align: left;
}

summary {
  line-height: 24px;
}

button.act {
  min-height: 24px;
}

tbody {
  border-top: 1px solid var(--line);
}

.hover-tint {
  cursor: pointer;
}

.act,
.cluster,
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

  thead .figure {
    white-space: normal;
  }

  .remark {
    min-width: 8em;
  }
}

/* Too narrow for columns: each figure follows its title, and an island's figures wrap. */
@container (max-width: 680px) {
  thead,
  .remark:empty {
    display: none;
  }

  tr {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
  }

  .short {
    background: var(--sea);
  }

  th:last-of-type {
    flex: 1 0 calc(100% - 6em);
  }

  td {
    padding-block: 0;
  }

  :is(.act, .cluster, .nodes) {
    width: auto;
    max-width: none;
  }

  .figure::before {
    content: attr(data-title) ' ';
    color: var(--text-2);
  }
}
</style>
