<script setup lang="ts" generic="Link extends { readonly other: NodeId }">
/** A choice among a node's links: a submenu of their other ends, or a plain entry if there is only one. */
import { ContextMenuItem } from 'reka-ui';
import type { Component } from 'vue';
import { nameOf, type NodeId } from '#protocols/kit/protocol.ts';
import SubMenu from './SubMenu.vue';

defineProps<{ label: string; icon: Component; links: readonly Link[]; danger?: boolean; disabled?: boolean }>();
const emit = defineEmits<{ choose: [link: Link] }>();
</script>

<template>
  <ContextMenuItem
    v-if="links.length === 1"
    class="menu-item"
    :class="{ danger }"
    :disabled="disabled"
    @select="emit('choose', links[0]!)"
  >
    <component :is="icon" aria-hidden="true" />{{ label }} {{ nameOf(links[0]!.other) }}
  </ContextMenuItem>
  <SubMenu v-else-if="links.length > 1" :label="label" :icon="icon" :disabled="disabled">
    <ContextMenuItem
      v-for="link in links"
      :key="link.other"
      class="menu-item"
      :class="{ danger }"
      @select="emit('choose', link)"
    >
      {{ nameOf(link.other) }}
    </ContextMenuItem>
  </SubMenu>
</template>
