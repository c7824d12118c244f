<script setup lang="ts">
import { DialogContent, DialogDescription, DialogOverlay, DialogPortal, DialogRoot, DialogTitle } from 'reka-ui';
import { commitTyping } from '../lib/commit-typing.ts';

defineProps<{ title: string; description?: string; width?: string }>();
const emit = defineEmits<{ close: [] }>();

/** A click on a toast must not close the dialog. */
function ignoreToastClicks(event: Event): void {
  if (event.target instanceof Element && event.target.closest('.toasts') !== null) event.preventDefault();
}
</script>

<template>
  <DialogRoot :open="true" @update:open="(open) => !open && emit('close')">
    <DialogPortal>
      <DialogOverlay class="scrim" />
      <DialogContent
        class="dialog"
        aria-modal="true"
        :style="{ '--dialog-width': width }"
        v-bind="description ? {} : { 'aria-describedby': undefined }"
        @pointer-down-outside="commitTyping"
        @interact-outside="ignoreToastClicks"
      >
        <div class="head">
          <DialogTitle as="h2">{{ title }}</DialogTitle>
          <DialogDescription v-if="description">{{ description }}</DialogDescription>
        </div>
        <div class="body"><slot /></div>
        <div v-if="$slots.buttons" class="buttons"><slot name="buttons" /></div>
      </DialogContent>
    </DialogPortal>
  </DialogRoot>
</template>

<style scoped>
.head {
  padding: var(--space-5) var(--space-6) 0;
}

h2 {
  font-size: var(--size-l);
  font-weight: 600;
  letter-spacing: -0.01em;
}

p {
  margin-top: var(--space-1);
  color: var(--text-2);
}

.body {
  min-height: 0;
  padding: var(--space-4) var(--space-6) var(--space-5);
  overflow-y: auto;
}

.buttons {
  display: flex;
  justify-content: flex-end;
  gap: var(--space-2);
  padding: var(--space-3) var(--space-6);
  border-top: 1px solid var(--line);
}
</style>
