<script setup lang="ts">
/** A submenu. For a finger or a narrow window it unfolds in place, since there is no room beside a menu. */
import { ChevronDown, ChevronRight } from '@lucide/vue';
import {
  ContextMenuItem,
  ContextMenuPortal,
  ContextMenuSub,
  ContextMenuSubContent,
  ContextMenuSubTrigger,
} from 'reka-ui';
import { ref, useTemplateRef, watch, type Component } from 'vue';
import { scrollToShow } from '../../lib/embedded.ts';
import { isTouch } from '../../lib/pointer.ts';

defineProps<{ label: string; icon: Component; tone?: 'danger'; disabled?: boolean; reason?: string | null }>();

const unfolds = isTouch.value || innerWidth < 600;
const isOpen = ref(false);
watch(useTemplateRef<HTMLElement>('entries'), (entries) => scrollToShow(entries), { flush: 'post' });
</script>

<template>
  <template v-if="unfolds">
    <ContextMenuItem
      class="menu-item"
      :class="tone"
      :disabled="disabled"
      :aria-expanded="isOpen"
      @select.prevent="isOpen = !isOpen"
    >
      <component :is="icon" aria-hidden="true" />{{ label }}<ChevronDown class="more" aria-hidden="true" />
    </ContextMenuItem>
    <div v-if="isOpen" ref="entries" class="entries" role="group" :aria-label="label"><slot /></div>
  </template>
  <ContextMenuSub v-else>
    <ContextMenuSubTrigger class="menu-item" :class="tone" :disabled="disabled === true" :title="reason ?? undefined">
      <component :is="icon" aria-hidden="true" />{{ label }}<ChevronRight class="more" aria-hidden="true" />
    </ContextMenuSubTrigger>
    <ContextMenuPortal>
      <ContextMenuSubContent class="menu" :collision-padding="8" sticky="always" :aria-label="label"
        ><slot
      /></ContextMenuSubContent>
    </ContextMenuPortal>
  </ContextMenuSub>
</template>

<style scoped>
.menu-item .more {
  margin-left: auto;
}

.entries {
  margin-left: 15px;
  padding-left: var(--space-2);
  border-left: 1px solid var(--line);
  contain: inline-size;
}
</style>
