<script setup lang="ts">
/** The run's branches as a tree, each with its fork point, event count and number of chosen values. */
import { GitCompareArrows, Pencil, Trash2 } from '@lucide/vue';
import { computed, nextTick, ref } from 'vue';
import { BRANCH_NAME_MAX } from '#session/contract/contract.ts';
import type { Branch } from '#cluster/replay/timeline.ts';
import { momentText } from '#util/format.ts';
import ActionButton from '../../components/ActionButton.vue';
import UiEmpty from '../../components/UiEmpty.vue';
import IconButton from '../../components/IconButton.vue';
import { countText } from '#view/model/moment-text.ts';
import { useBranches } from '../../stores/time/branches.ts';
import { useRun } from '../../stores/run.ts';
import { treeRows } from './tree.ts';
import { useFuture } from '../../stores/time/future.ts';

const ROW_HEIGHT = 64;
const COLUMN = 16;
const COLUMNS_MAX = 6;
/** The vertical centre of the dot within its row, px. */
const DOT_Y = 21;

const run = useRun();
const future = useFuture();
const branches = useBranches();
const editing = ref<number | null>(null);
const draft = ref('');
const field = ref<HTMLInputElement[]>([]);

const rows = computed(() => treeRows(branches.list));
const columns = computed(() => Math.min(COLUMNS_MAX, Math.max(0, ...rows.value.map(({ column }) => column))) + 1);
const graphWidth = computed(() => columns.value * COLUMN + 12);
const dots = computed(() =>
  rows.value.map(({ branch, column }, row) => ({ branch, x: xOf(column), y: row * ROW_HEIGHT + DOT_Y })),
);
const lines = computed(() =>
  rows.value.flatMap(({ branch, column, parentRow }, row) => {
    if (parentRow === null) return [];
    const from = { x: xOf(rows.value[parentRow]!.column), y: parentRow * ROW_HEIGHT + DOT_Y };
    const to = { x: xOf(column), y: row * ROW_HEIGHT + DOT_Y };
    const path =
      to.x === from.x ? `M${from.x} ${from.y}V${to.y}` : `M${from.x} ${from.y}V${to.y - 10}q0 10 10 10H${to.x}`;
    return [{ id: branch.id, path }];
  }),
);

function xOf(column: number): number {
  return 12 + Math.min(COLUMNS_MAX, column) * COLUMN;
}

function countsText(branch: Branch): string {
  const events = branch.current ? run.liveSeq : branch.seq;
  if (future.isHidden) return `${countText(events)} events`;
  const chosen = branch.current ? run.liveChosen : branch.chosen;
  return `${countText(events)} events · ${countText(chosen)} ${run.face.words.chosen}`;
}

function forkPointText(branch: Branch): string {
  return branch.forkedAt === null
    ? 'from the beginning'
    : `forked at ${branch.forkedStep === undefined ? momentText(branch.forkedAt.at) : `step ${branch.forkedStep}`}, event ${countText(branch.forkedAt.seq)}`;
}

async function edit(branch: Branch): Promise<void> {
  editing.value = branch.id;
  draft.value = branch.name;
  await nextTick();
  field.value[0]?.select();
}

async function commit(branch: Branch): Promise<void> {
  if (editing.value !== branch.id) return;
  editing.value = null;
  await branches.rename(branch, draft.value);
}
</script>

<template>
  <div class="panel">
    <header class="flex-row gap-2">
      <p class="truncate">{{ branches.list.length < 2 ? 'One branch' : `${branches.list.length} branches` }}</p>
      <ActionButton name="undo" look="ghost" square />
      <ActionButton name="redo" look="ghost" square />
      <ActionButton name="fork" look="plain" />
    </header>
    <ul class="tree" aria-label="Branches" :style="{ '--graph': `${graphWidth}px` }">
      <svg
        v-if="rows.length > 0"
        class="graph"
        :width="graphWidth"
        :height="rows.length * ROW_HEIGHT"
        aria-hidden="true"
      >
        <path v-for="line in lines" :key="line.id" :d="line.path" />
        <circle
          v-for="dot in dots"
          :key="dot.branch.id"
          :class="{ current: dot.branch.current }"
          :cx="dot.x"
          :cy="dot.y"
          :r="dot.branch.current ? 5.5 : 4.5"
        />
      </svg>
      <li
        v-for="{ branch } in rows"
        :key="branch.id"
        class="branch"
        :class="{ current: branch.current }"
        :style="{ height: `${ROW_HEIGHT}px` }"
      >
        <input
          v-if="editing === branch.id"
          ref="field"
          v-model="draft"
          class="field name-field"
          :maxlength="BRANCH_NAME_MAX"
          :aria-label="`Name of ${branch.name}`"
          autocomplete="off"
          spellcheck="false"
          @keydown.enter.prevent="commit(branch)"
          @keydown.esc.stop.prevent="editing = null"
          @blur="commit(branch)"
        />
        <button
          v-else
          type="button"
          class="entry inset-focus"
          :aria-label="`${branch.name}, ${forkPointText(branch)}, ${countsText(branch)}${branch.current ? ', current' : ', switch to it'}`"
          :aria-current="branch.current || undefined"
          @click="branches.switchTo(branch)"
          @dblclick="edit(branch)"
        >
          <span class="name" :title="branch.name"
            ><span class="truncate">{{ branch.name }}</span><span v-if="branch.current" class="now">now</span></span
          >
          <span class="fact truncate small-print" :title="forkPointText(branch)">{{ forkPointText(branch) }}</span>
          <span class="fact truncate small-print" :title="countsText(branch)">{{ countsText(branch) }}</span>
        </button>
        <div v-if="editing !== branch.id" class="tools">
          <IconButton
            :icon="Pencil"
            :label="`Rename ${branch.name}`"
            tip="Rename it"
            side="left"
            @click="edit(branch)"
          />
          <IconButton
            v-if="branches.list.length > 1"
            :icon="GitCompareArrows"
            :label="`Compare ${branch.name}`"
            :tip="branch.current ? 'Compare it with another branch' : 'Compare it with the current branch'"
            side="left"
            @click="branches.showComparison(branch.current ? undefined : branch)"
          />
          <IconButton
            v-if="!branch.current"
            :icon="Trash2"
            :label="`Delete ${branch.name}`"
            tip="Delete it. Undo brings it back."
            side="left"
            @click="branches.remove(branch)"
          />
        </div>
      </li>
    </ul>
    <UiEmpty
      v-if="branches.list.length < 2"
      title="Try something else"
      text="Go back to any moment on the timeline and fork there. This run is kept, and a new branch continues from that moment."
    />
  </div>
</template>

<style scoped>
.panel {
  height: 100%;
  overflow-y: auto;
}

header {
  height: 44px;
  padding: 0 var(--space-3) 0 var(--space-4);
  border-bottom: 1px solid var(--line);
}

header p {
  flex: 1;
  font-weight: 600;
}

.tree {
  position: relative;
}

.graph {
  position: absolute;
  z-index: 1;
  top: 0;
  left: 4px;
  pointer-events: none;
}

path {
  fill: none;
  stroke: var(--line-strong);
  stroke-width: 1.5;
}

circle {
  fill: var(--surface);
  stroke: var(--text-3);
  stroke-width: 1.75;
}

circle.current {
  fill: var(--accent);
  stroke: var(--accent);
}

.branch {
  position: relative;
  border-bottom: 1px solid var(--line);
}

.branch.current {
  background: var(--accent-soft);
}

.entry {
  display: grid;
  align-content: center;
  width: 100%;
  height: 100%;
  padding: 4px 12px 4px calc(var(--graph) + 8px);
  border: 0;
  background: transparent;
  text-align: left;
}

.entry:hover {
  background: color-mix(in srgb, var(--text) 4%, transparent);
}

.name {
  display: flex;
  align-items: baseline;
  min-width: 0;
  font-weight: 500;
}

.now {
  margin-left: var(--space-2);
  color: var(--accent-text);
  font-size: var(--size-s);
}

.name-field {
  width: calc(100% - var(--graph) - 20px);
  margin: 17px 12px 0 calc(var(--graph) + 4px);
}

.tools {
  position: absolute;
  top: 6px;
  right: 6px;
  display: flex;
  border-radius: var(--radius-2);
  background: var(--surface);
  box-shadow: var(--shadow-1);
  opacity: 0;
}

.branch:hover .tools,
.tools:focus-within {
  opacity: 1;
}
</style>
