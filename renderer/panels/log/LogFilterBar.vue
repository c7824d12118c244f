<script setup lang="ts">
import { HeartPulse, Search, X } from '@lucide/vue';
import { computed, ref } from 'vue';
import { logGroups, type LogGroup } from '#contract/index.ts';
import UiTip from '../../components/UiTip.vue';
import { useRun } from '../../stores/run.ts';
import { onResize } from '../../lib/use-size.ts';
import { logGroupStyles } from './groups.ts';
import { routineKinds, type LogFilter } from './log-filter.ts';
import LogNodeFilter from './LogNodeFilter.vue';

defineProps<{ error: string | null }>();
const filter = defineModel<LogFilter>({ required: true });
const groups = computed(() => logGroups.map((group) => ({ group, ...logGroupStyles[group] })));

const run = useRun();
const routine = computed(() => routineKinds(run.protocol));
const hasRoutine = computed(() => filter.value.silent.size === 0);
const routineTip = computed(
  () =>
    `Heartbeats: ${run.protocol.messages
      .filter(({ routine }) => routine)
      .map(({ name }) => name)
      .join(' and ')}, which servers send to show that they are running.`,
);

/** The width of one node chip, and of the rest of the bar, px. */
const CHIP = 24;
const REST = 380;
const bar = ref<HTMLElement | null>(null);
const width = ref(Infinity);
const isCrowded = computed(() => width.value < REST + CHIP * run.actors.length);
onResize(bar, (size) => (width.value = size.width || Infinity));

function toggleRoutine(): void {
  filter.value = { ...filter.value, silent: hasRoutine.value ? routine.value : new Set() };
}

function toggle(group: LogGroup): void {
  const groups = new Set(filter.value.groups);
  if (!groups.delete(group)) groups.add(group);
  filter.value = { ...filter.value, groups };
}
</script>

<template>
  <div ref="bar" class="bar flex-row grow gap-2">
    <div class="chips" role="group" aria-label="Kinds of events">
      <UiTip v-for="{ group, icon, label, meaning } in groups" :key="group" :text="`${label}: ${meaning}`" side="top">
        <button
          type="button"
          class="chip filter-chip"
          :aria-label="label"
          :aria-pressed="filter.groups.has(group)"
          @click="toggle(group)"
        >
          <component :is="icon" aria-hidden="true" /><span class="word" aria-hidden="true">{{ label }}</span>
        </button>
      </UiTip>
      <UiTip v-if="routine.size > 0" :text="routineTip" side="top">
        <button
          type="button"
          class="chip filter-chip"
          aria-label="Heartbeats"
          :aria-pressed="hasRoutine"
          :aria-disabled="!filter.groups.has('messages')"
          @click="toggleRoutine"
        >
          <HeartPulse aria-hidden="true" /><span class="word" aria-hidden="true">Heartbeats</span>
        </button>
      </UiTip>
    </div>
    <span class="line" aria-hidden="true" />
    <LogNodeFilter
      :crowded="isCrowded"
      :model-value="filter.nodes"
      @update:model-value="(nodes) => (filter = { ...filter, nodes })"
    />
    <label class="search" :class="{ wrong: error !== null }">
      <Search class="icon" aria-hidden="true" />
      <input
        class="field"
        type="text"
        placeholder="Find, or /expression/"
        aria-label="Filter the events by text, or by a regular expression between slashes"
        autocomplete="off"
        spellcheck="false"
        :aria-invalid="error !== null"
        aria-describedby="log-filter-error"
        :value="filter.text"
        @input="filter = { ...filter, text: ($event.target as HTMLInputElement).value }"
        @keydown.esc="filter = { ...filter, text: '' }"
      />
      <button
        v-if="filter.text !== ''"
        type="button"
        class="clear bare-button"
        aria-label="Clear the text"
        @click="filter = { ...filter, text: '' }"
      >
        <X aria-hidden="true" />
      </button>
      <span v-show="error !== null" id="log-filter-error" class="error" role="status">{{ error }}</span>
    </label>
  </div>
</template>

<style scoped>
.bar {
  container-type: inline-size;
}

.chips {
  display: flex;
  flex: none;
  gap: 2px;
}

.line {
  flex: none;
  width: 1px;
  height: 16px;
  background: var(--line);
}

.chip {
  display: inline-flex;
  align-items: center;
  gap: 5px;
  padding: 0 6px;
  color: var(--text-3);
}

.chip svg {
  flex: none;
  width: 14px;
  height: 14px;
}

.chip[aria-pressed='true'] {
  background: var(--accent-soft);
  color: var(--accent-text);
}

.chip:not([aria-pressed='true']) .word {
  text-decoration: line-through;
  text-decoration-color: var(--line-strong);
}

@container (max-width: 1040px) {
  .word {
    display: none;
  }
}

.search {
  position: relative;
  flex: 0 100 240px;
  min-width: 110px;
  margin-left: auto;
}

.search .icon {
  position: absolute;
  top: 7px;
  left: 8px;
  width: 14px;
  height: 14px;
  color: var(--text-3);
}

.search .field {
  width: 100%;
  padding: 0 24px 0 27px;
}

.clear {
  position: absolute;
  top: 5px;
  right: 4px;
  display: inline-flex;
  padding: 2px;
  border-radius: var(--radius-1);
  color: var(--text-2);
}

.clear svg {
  width: 14px;
  height: 14px;
}

.error {
  position: absolute;
  z-index: 3;
  right: 0;
  bottom: calc(100% + 6px);
  padding: 5px 9px;
  border: 1px solid var(--danger);
  border-radius: var(--radius-2);
  background: var(--danger-soft);
  color: var(--danger);
  font-size: var(--size-s);
  white-space: nowrap;
}

@container (max-width: 510px) {
  .chips {
    gap: 0;
  }

  .chip {
    padding: 0 4px;
  }

  .search {
    min-width: 84px;
  }
}

@container (max-width: 400px) {
  .chip {
    padding: 0 3px;
  }

  .search {
    min-width: 64px;
  }
}
</style>
