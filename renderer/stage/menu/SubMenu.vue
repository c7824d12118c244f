<script setup lang="ts">
import { ChevronRight } from '@lucide/vue';
import { ContextMenuPortal, ContextMenuSub, ContextMenuSubContent, ContextMenuSubTrigger } from 'reka-ui';
import type { Component } from 'vue';

defineProps<{ label: string; icon: Component; tone?: 'danger'; disabled?: boolean; reason?: string | null }>();
</script>

<template>
  <ContextMenuSub>
    <ContextMenuSubTrigger class="menu-item" :class="tone" :disabled="disabled === true" :title="reason ?? undefined">
      <component :is="icon" aria-hidden="true" />{{ label }}<ChevronRight class="more" aria-hidden="true" />
    </ContextMenuSubTrigger>
    <ContextMenuPortal>
      <ContextMenuSubContent class="menu" :collision-padding="8" prioritize-position sticky="always" :aria-label="label"
        ><slot
      /></ContextMenuSubContent>
    </ContextMenuPortal>
  </ContextMenuSub>
</template>

<style scoped>
.menu-item .more {
  margin-left: auto;
}
</style>
