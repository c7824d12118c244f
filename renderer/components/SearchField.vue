<script setup lang="ts">
import { Search } from '@lucide/vue';
import { useTemplateRef } from 'vue';

defineOptions({ inheritAttrs: false });
const query = defineModel<string>({ required: true });
const input = useTemplateRef<HTMLInputElement>('input');
defineExpose({ focus: () => input.value?.focus() });
</script>

<template>
  <label class="search flex-row">
    <Search class="icon faint-text" aria-hidden="true" />
    <input
      ref="input"
      v-model="query"
      class="field"
      type="text"
      autocomplete="off"
      spellcheck="false"
      v-bind="$attrs"
    />
  </label>
</template>

<style scoped>
.search {
  position: relative;
  flex: 1 1 160px;
}

.icon {
  position: absolute;
  left: 12px;
}

.field {
  width: 100%;
  height: 36px;
  padding-left: 36px;
  font-size: var(--size-l);
}
</style>
