<script setup lang="ts">
import { Search, X } from '@lucide/vue';
import type { LogDepth, LogFilter } from './log-filter.ts';
import LogKindFilter from './LogKindFilter.vue';
import LogNodeFilter from './LogNodeFilter.vue';

defineProps<{ error: string | null }>();
const filter = defineModel<LogFilter>({ required: true });
const depth = defineModel<LogDepth>('depth', { required: true });
</script>

<template>
  <div class="bar flex-row grow">
    <LogNodeFilter :model-value="filter.nodes" @update:model-value="(nodes) => (filter = { ...filter, nodes })" />
    <LogKindFilter v-model="filter" v-model:depth="depth" />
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
  justify-content: flex-end;
  min-width: 0;
}

.bar :deep(.button) {
  flex: none;
  padding-inline: 6px;
}

.search {
  position: relative;
  flex: 0 1 200px;
  min-width: 64px;
  margin-left: var(--space-2);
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
</style>
