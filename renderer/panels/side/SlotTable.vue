<script setup lang="ts">
/** What each server has promised and holds in one slot. */
import { computed } from 'vue';
import type { ChosenWorld } from '#engine/cluster/world/world.ts';
import type { LabelledValue } from '#kit/face/face.ts';
import { isClient, nameOf, type NodeId } from '#kit/protocol.ts';
import NodeDot from '../../components/NodeDot.vue';
import RankTag from '../../components/RankTag.vue';
import { isDecided } from '#view/model/chosen.ts';
import { rankOf } from '#view/model/cluster.ts';
import { chosenEntry } from '#view/model/entries.ts';
import { readable } from '#view/model/words.ts';
import { valueInk } from '#picture/inks.ts';
import { stableList } from '../../lib/stable.ts';
import { useRun } from '../../stores/run.ts';
import { useSelection } from '../../stores/selection.ts';

const { index, chosen } = defineProps<{ index: number; chosen: ChosenWorld | null }>();

const run = useRun();
const selection = useSelection();

const columns = computed(() => run.face.table.columns);
/** The term or epoch in which the chosen entry was appended, for protocols whose entries record it. */
const own = computed(() =>
  run.world === null || run.face.entries === undefined ? null : rankOf(run.face, chosenEntry(run.world, index)),
);

interface SlotTableRow {
  readonly node: NodeId;
  readonly up: boolean;
  /** The row's cells, one per column. A string explains why a cell is empty. */
  readonly cells: readonly (Pick<LabelledValue, 'rank' | 'text'> | string)[];
}

const rows = stableList<SlotTableRow>(
  () =>
    [...(run.world?.nodes.values() ?? [])]
      .filter(({ node }) => !isClient(node))
      .map(({ node, up, view }) => ({
        node,
        up,
        cells: columns.value.map((column) => column.cell({ view }, index)),
      })),
  (a, b) =>
    a.node === b.node &&
    a.up === b.up &&
    a.cells.length === b.cells.length &&
    a.cells.every((cell, i) => isSame(cell, b.cells[i]!)),
);

function isSame(a: SlotTableRow['cells'][number], b: SlotTableRow['cells'][number]): boolean {
  if (typeof a === 'string' || typeof b === 'string') return a === b;
  return a.text === b.text && a.rank?.text === b.rank?.text;
}

/**
 * Whether the cell holds the chosen value. Log entries are also compared by term, because two leaders can append the
 * same value.
 */
function isChosen({ rank, text }: Pick<LabelledValue, 'rank' | 'text'>): boolean {
  if (chosen === null || !isDecided(chosen)) return false;
  return own.value === null
    ? text === chosen.value
    : rank?.order === own.value.order && readable(run.face, text).endsWith(readable(run.face, chosen.value));
}

function valueStyle(value: string) {
  const isProposed = run.world?.attempts?.slots.get(index)?.values.includes(value);
  return isProposed ? { color: `var(${valueInk(run.world, { slot: index, value })})` } : undefined;
}

/** Whether the first column holds values too, so that columns get equal widths. */
const isEven = computed(() => rows.value.some(({ cells: [first] }) => typeof first === 'object' && first.text !== ''));
const bare = computed(() =>
  columns.value.map((_, i) =>
    rows.value.every(({ cells }) => typeof cells[i] === 'object' && cells[i].rank === null && cells[i].text === ''),
  ),
);
/** The highest rank in each column, which a later attempt must exceed. */
const highest = computed(() =>
  columns.value.map((_, i) =>
    Math.max(
      0,
      ...rows.value.map(({ cells }) => {
        const cell = cells[i]!;
        return typeof cell === 'string' ? 0 : (cell.rank?.order ?? 0);
      }),
    ),
  ),
);
</script>

<template>
  <table class="fixed-table" :class="{ even: isEven }">
    <thead>
      <tr>
        <th class="small-print" scope="col">Node</th>
        <th
          v-for="(column, i) in columns"
          :key="column.title"
          class="small-print"
          :class="{ bare: i > 0 && bare[i] }"
          scope="col"
          tabindex="0"
          :data-explain="column.meaning"
        >
          {{ column.title }}
        </th>
      </tr>
    </thead>
    <tbody>
      <tr
        v-for="row in rows"
        :key="row.node"
        class="hover-tint"
        :class="{ down: !row.up, selected: selection.node === row.node }"
        @click="selection.selectNode(row.node)"
      >
        <th scope="row">
          <button type="button" class="name bare-button" :aria-label="`Select ${nameOf(row.node)}`">
            <NodeDot :node="row.node" :hollow="!row.up" />
          </button>
        </th>
        <td v-for="(cell, i) in row.cells" :key="i">
          <span v-if="typeof cell === 'string'" class="none">{{ cell }}</span>
          <span
            v-else
            class="cell"
            :class="{ highest: columns[i]!.ranked && cell.rank !== null && cell.rank.order === highest[i] }"
          >
            <RankTag v-if="cell.rank !== null || cell.text === ''" :rank="cell.rank" />
            <span
              v-if="cell.text !== ''"
              class="value"
              dir="auto"
              :title="readable(run.face, cell.text)"
              :class="{ chosen: isChosen(cell) }"
              :style="valueStyle(cell.text)"
              >{{ readable(run.face, cell.text) }}</span
            >
          </span>
        </td>
      </tr>
    </tbody>
  </table>
</template>

<style scoped>
th {
  font-weight: 400;
  text-align: left;
}

thead th {
  height: 24px;
  padding: 0 var(--space-2);
}

th:first-child {
  width: 52px;
  padding-left: var(--space-4);
}

table:not(.even) thead th:nth-child(2) {
  width: 80px;
}

.even .bare {
  width: 72px;
}

.value {
  overflow-wrap: anywhere;
  white-space: normal;
}

tbody tr {
  height: 28px;
  border-top: 1px solid var(--line);
}

tbody tr:last-child {
  border-bottom: 1px solid var(--line);
}

tbody tr.selected {
  background: var(--accent-soft);
}

.name {
  display: inline-flex;
  padding: 2px;
  border-radius: 50%;
}

td {
  padding: 0 var(--space-2);
}

.highest :deep(.rank) {
  font-weight: 750;
}

.cell {
  display: flex;
  align-items: center;
  gap: var(--space-2);
  min-width: 0;
}

.down {
  color: var(--text-3);
}

.none {
  color: var(--text-3);
  font-size: var(--size-s);
}
</style>
