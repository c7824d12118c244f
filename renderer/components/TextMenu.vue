<script setup lang="ts">
/** A quiet text button that opens a menu. */
import { ChevronDown } from '@lucide/vue';
import { DropdownMenuContent, DropdownMenuPortal, DropdownMenuRoot, DropdownMenuTrigger } from 'reka-ui';

defineOptions({ inheritAttrs: false });
/** `alert` names something in the menu that needs attention. */
defineProps<{ text: string; alert?: string | false; side?: 'top'; align?: 'start' }>();
</script>

<template>
  <DropdownMenuRoot :modal="false">
    <DropdownMenuTrigger class="button ghost word" v-bind="$attrs" :aria-description="alert || undefined">
      {{ text }}<span v-if="alert" class="alert-dot" :title="alert" /><ChevronDown aria-hidden="true" />
    </DropdownMenuTrigger>
    <DropdownMenuPortal>
      <DropdownMenuContent
        class="menu"
        :side="side ?? 'bottom'"
        :align="align ?? 'end'"
        :side-offset="4"
        :collision-padding="8"
      >
        <slot />
      </DropdownMenuContent>
    </DropdownMenuPortal>
  </DropdownMenuRoot>
</template>
