<script setup lang="ts">
/** A pane beside the table. In a narrow view it takes the table's place, and therefore its focus. */
import { X } from '@lucide/vue';
import { onMounted, useTemplateRef } from 'vue';
import IconButton from '../../components/IconButton.vue';
import { moveFocus } from '../../lib/embedded.ts';
import { isTouch } from '../../lib/pointer.ts';

const { alone } = defineProps<{ title: string; meaning?: string | undefined; alone?: boolean }>();
const emit = defineEmits<{ close: [] }>();

const pane = useTemplateRef<HTMLElement>('pane');
onMounted(() => alone && !isTouch.value && moveFocus(pane.value));
</script>

<template>
  <section
    ref="pane"
    class="aside inset-focus"
    :class="{ alone }"
    :aria-label="title"
    tabindex="0"
    @keydown.esc.stop="emit('close')"
  >
    <header class="flex-row gap-2">
      <strong class="grow semibold" :tabindex="meaning && 0" :data-explain="meaning">{{ title }}</strong>
      <slot name="actions" />
      <IconButton :icon="X" :label="`Close ${title}`" :tip="false" @click="emit('close')" />
    </header>
    <slot />
  </section>
</template>

<style scoped>
.aside {
  display: grid;
  flex: 0 0 320px;
  align-content: start;
  gap: var(--space-1);
  padding: 0 var(--space-3) var(--space-2);
  border-left: 1px solid var(--line);
  overflow-wrap: anywhere;
  overflow-y: auto;
}

.alone {
  flex: 1;
  padding-top: var(--space-1);
  border-left: 0;
}
</style>
