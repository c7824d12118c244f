<script setup lang="ts">
import { computed } from 'vue';
import { givenKitOf } from '#cluster/setup/given.ts';
import type { GivenState } from '#protocols/kit/given.ts';
import { idOf } from '#protocols/kit/protocol.ts';
import { NEUTRAL_INK } from '#view/picture/inks.ts';
import { hueOfRound } from '#view/picture/term-palette.ts';
import { rivalInks } from '#view/picture/value-palette.ts';
import NodeDot from '../../components/NodeDot.vue';
import type { GivenDraft, GivenDraftProblem } from './draft.ts';

const props = defineProps<{
  protocol: string;
  draft: GivenDraft;
  complete: GivenState;
  problem: GivenDraftProblem | null;
}>();
const emit = defineEmits<{ edit: [row: number, column: number, text: string] }>();

const form = computed(() => givenKitOf(props.protocol).form);
const rows = computed(() =>
  props.draft.rows.slice(0, props.draft.count).map((texts, at) => ({
    texts,
    name: idOf(at + 1),
    filled: form.value.toRow(props.complete[idOf(at + 1)] ?? {}),
    cells: form.value.cells(texts.map((text) => text.trim())),
  })),
);
const isLog = computed(() => form.value.log !== undefined);
const inks = computed(() =>
  rivalInks(isLog.value ? [] : rows.value.flatMap(({ cells }) => cells.map(({ text }) => text))),
);
const cellsMax = computed(() => (form.value.log?.isNamed ? 8 : 15));
const longest = computed(() => Math.min(cellsMax.value, Math.max(...rows.value.map(({ cells }) => cells.length))));

function edit(row: number, column: number, event: Event): void {
  emit('edit', row, column, (event.target as HTMLInputElement).value);
}
</script>

<template>
  <div class="given-table" :class="{ logs: isLog, named: form.log?.isNamed }">
    <div class="server muted-text" aria-hidden="true">
      <span class="who" />
      <span v-for="{ title, isWide } in form.columns" :key="title" :class="isWide ? 'long' : 'short'">{{ title }}</span>
      <span class="cells">
        <span v-for="index in isLog ? longest : 0" :key="index" class="index">{{ index }}</span>
      </span>
    </div>
    <div v-for="({ name, texts, filled, cells }, row) in rows" :key="name" class="server">
      <span class="who" aria-hidden="true"><NodeDot :node="row + 1" unnamed /></span>
      <input
        v-for="({ title, isWide }, column) in form.columns"
        :key="title"
        class="field mono"
        :class="isWide ? 'long' : 'short'"
        autocomplete="off"
        spellcheck="false"
        :aria-label="`${name}: ${title}`"
        :aria-invalid="problem !== null && problem.row === row && problem.columns.includes(column)"
        :placeholder="filled[column] ?? ''"
        :value="texts[column]"
        @input="edit(row, column, $event)"
      />
      <span class="cells" aria-hidden="true">
        <span
          v-for="({ text, rank }, at) in cells.slice(0, cellsMax)"
          :key="at"
          class="cell"
          :style="{ '--rank': `var(${inks.get(text) ?? (rank === null ? NEUTRAL_INK : hueOfRound(rank.round))})` }"
          >{{ text }}</span
        >
        <span v-if="cells.length > cellsMax" class="index more">+{{ cells.length - cellsMax }}</span>
      </span>
    </div>
  </div>
</template>

<style scoped>
.given-table {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: var(--space-1);
}

.server {
  display: flex;
  align-items: center;
  gap: 2px var(--space-2);
  font-size: var(--size-s);
}

.who {
  display: flex;
  flex: 0 0 18px;
}

.short {
  flex: none;
  width: 96px;
}

.logs .short {
  width: 54px;
}

.long {
  flex: none;
  width: 210px;
}

.field::placeholder {
  font-style: italic;
}

.cells {
  display: flex;
  flex: 1;
  gap: 2px;
  min-width: 0;
  margin-left: var(--space-2);
  overflow: hidden;
}

.cell {
  padding: 0 var(--space-2);
  overflow: hidden;
  border: 1.5px solid var(--rank);
  border-radius: var(--radius-1);
  background: color-mix(in srgb, var(--rank) 28%, transparent);
  font-weight: 600;
  line-height: 21px;
  text-overflow: ellipsis;
  white-space: nowrap;
}

.logs .cell,
.index {
  flex: 0 0 24px;
  padding: 0;
  text-align: center;
  text-overflow: clip;
}

.named .long {
  width: 290px;
}

.named .short {
  width: 64px;
}

.named .cell,
.named .index:not(.more) {
  flex-basis: 44px;
  text-overflow: ellipsis;
}

/* The cells only picture what the fields say, so the fields get their room. */
@media (max-width: 899px) {
  .cells {
    display: none;
  }

  .server > .long {
    flex: 1 1 0;
    min-width: 0;
  }

  .server > .short {
    flex-shrink: 1;
    min-width: 0;
  }
}
</style>
