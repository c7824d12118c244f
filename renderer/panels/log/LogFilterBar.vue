<script setup lang="ts">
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
    <label class="search">
      <input
        class="field"
        type="search"
        placeholder="Filter"
        aria-label="Filter the events by text, or by a regular expression between slashes"
        title="A text, or a /regular expression/"
        autocomplete="off"
        spellcheck="false"
        :aria-invalid="error !== null"
        aria-describedby="log-filter-error"
        :value="filter.text"
        @input="filter = { ...filter, text: ($event.target as HTMLInputElement).value }"
        @keydown.esc="filter = { ...filter, text: '' }"
      />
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
  gap: 2px;
  padding-inline: 4px;
}

.search {
  position: relative;
  flex: 0 1 200px;
  min-width: 56px;
}

.search .field {
  width: 100%;
}

.error {
  position: absolute;
  z-index: 3;
  right: 0;
  top: calc(100% + 6px);
  width: max-content;
  max-width: 260px;
  padding: 5px 9px;
  border: 1px solid var(--danger);
  border-radius: var(--radius-2);
  background: var(--danger-soft);
  color: var(--danger);
  font-size: var(--size-s);
}
</style>
