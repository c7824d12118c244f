<script setup lang="ts">
import { X } from '@lucide/vue';
import { DialogContent, DialogDescription, DialogOverlay, DialogPortal, DialogRoot, DialogTitle } from 'reka-ui';
import { commitTyping } from '../lib/commit-typing.ts';
import { isInUse, moveFocus } from '../lib/embedded.ts';
import { isTouch } from '../lib/pointer.ts';
import IconButton from './IconButton.vue';
import ToastList from './ToastList.vue';

/** A `height` keeps the dialog still while its content changes. The slots `tools` and `buttons` do not scroll. */
defineProps<{ title: string; description?: string | undefined; width?: string; height?: string }>();
const emit = defineEmits<{ close: [] }>();

/** Focusing the first field would raise a phone's keyboard, or take the focus from the page around a frame. */
function limitAutoFocus(event: Event): void {
  if (isInUse() && !isTouch.value) return;
  event.preventDefault();
  moveFocus(event.target as HTMLElement);
}
</script>

<template>
  <DialogRoot :open="true" @update:open="(open) => !open && emit('close')">
    <DialogPortal>
      <DialogOverlay class="scrim" />
      <DialogContent
        class="dialog"
        aria-modal="true"
        :style="{ '--dialog-width': width, height }"
        v-bind="description ? {} : { 'aria-describedby': undefined }"
        @open-auto-focus="limitAutoFocus"
        @pointer-down-outside="commitTyping"
      >
        <DialogTitle as="h2" class="wrap-anywhere">{{ title }}</DialogTitle>
        <div v-if="$slots.tools" class="tools flex-row flex-wrap gap-2"><slot name="tools" /></div>
        <div class="body">
          <DialogDescription v-if="description" class="description muted-text">{{ description }}</DialogDescription>
          <slot />
        </div>
        <ToastList place="dialog" />
        <div v-if="$slots.buttons" class="buttons flex-row flex-wrap gap-2"><slot name="buttons" /></div>
        <IconButton class="close" :icon="X" label="Close" :tip="false" @click="emit('close')" />
      </DialogContent>
    </DialogPortal>
  </DialogRoot>
</template>

<style scoped>
h2 {
  padding: var(--dialog-gap) var(--space-8) var(--space-3) var(--dialog-side);
  font-size: var(--size-l);
  font-weight: 600;
  letter-spacing: -0.01em;
}

.close {
  position: absolute;
  top: calc(var(--dialog-gap) + 11px - var(--control) / 2);
  right: var(--dialog-gap);
}

.tools {
  padding: 0 var(--dialog-side) var(--space-2);
}

.description {
  margin-bottom: var(--space-3);
}

.body {
  position: relative;
  flex: 1 1 auto;
  min-height: 0;
  padding: var(--space-1) var(--dialog-side) var(--dialog-gap);
  overflow-y: auto;
}

.buttons {
  justify-content: flex-end;
  padding: min(var(--space-3), var(--dialog-gap)) var(--dialog-side);
  border-top: 1px solid var(--line);
}
</style>
