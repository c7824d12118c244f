<script setup lang="ts">
import { ChevronRight } from '@lucide/vue';
import { computed, reactive } from 'vue';
import type { NodeInspection } from '#cluster/setup/run.ts';
import { stateTreeRows } from './json-rows.ts';

const props = defineProps<{ inspection: NodeInspection; changed: ReadonlySet<string> }>();

const touched = reactive(new Map<string, boolean>());
const rows = computed(() => stateTreeRows(props.inspection, (path) => touched.get(path)));
</script>

<template>
  <table class="tree fixed-table small-text wrap-anywhere" aria-label="State of the node">
    <thead>
      <tr>
        <th scope="col"><span class="sr-only">Part</span></th>
        <th scope="col">Memory</th>
        <th scope="col">Disk</th>
      </tr>
    </thead>
    <tbody>
      <tr
        v-for="row in rows"
        :key="row.path"
        :class="{ differs: row.differs && !row.open, changed: changed.has(row.path), open: row.open }"
      >
        <th scope="row" :style="{ paddingLeft: `${6 + row.depth * 10}px` }">
          <button
            v-if="row.branch"
            type="button"
            class="twist bare-button"
            :aria-expanded="row.open"
            @click="touched.set(row.path, !row.open)"
          >
            <ChevronRight aria-hidden="true" :class="{ open: row.open }" />{{ row.name }}
          </button>
          <span v-else class="leaf">{{ row.name }}</span>
        </th>
        <td class="selectable">{{ row.memory ?? '' }}</td>
        <td class="selectable">{{ row.disk ?? '' }}</td>
      </tr>
    </tbody>
  </table>
</template>

<style scoped>
thead th {
  position: sticky;
  z-index: 1;
  top: 0;
  height: 26px;
  padding: 0 6px;
  border-bottom: 1px solid var(--line);
  background: var(--surface);
  color: var(--text-2);
  font-weight: 500;
  text-align: left;
}

thead th:first-child {
  width: 39%;
}

tr {
  height: 24px;
  border-bottom: 1px solid var(--line);
}

tbody th {
  padding-right: 4px;
  color: var(--text-2);
  font-weight: 400;
  text-align: left;
}

td {
  padding: 0 6px;
  max-width: 0;
}

td:last-child,
thead th:last-child {
  border-left: 1px solid var(--line);
}

.twist {
  display: inline-flex;
  align-items: center;
  gap: 2px;
  max-width: 100%;
  min-height: 24px;
  text-align: left;
  padding: 0;
  border-radius: var(--radius-1);
  color: var(--text);
}

.twist svg {
  flex: none;
  width: 13px;
  height: 13px;
  color: var(--text-3);
  transition: transform var(--fast) var(--ease);
}

.twist .open {
  transform: rotate(90deg);
}

.leaf {
  display: block;
  padding-left: 15px;
}

.changed th {
  box-shadow: inset 2px 0 0 var(--accent);
}

.changed:not(.open) td {
  background: var(--accent-soft);
}

.differs td {
  background: var(--warn-soft);
  color: var(--warn);
}
</style>
