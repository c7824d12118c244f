<script setup lang="ts">
import { ChevronDown } from '@lucide/vue';
import { DropdownMenuItem } from 'reka-ui';
import { computed } from 'vue';
import { useActions } from '../actions/actions.ts';
import ActionButton from './ActionButton.vue';
import MenuButton from './MenuButton.vue';

const props = defineProps<{
  name: string;
  variants: readonly string[];
  label: string;
  look: 'plain' | 'primary';
}>();

const { bind } = useActions();
const entries = computed(() => props.variants.map((name) => bind(name)).filter(({ isAllowed }) => isAllowed));
const danger = computed(() => bind(props.name).action.tone === 'danger');
</script>

<template>
  <ActionButton v-if="entries.length === 0" :name="name" :look="look" />
  <div v-else class="split">
    <ActionButton :name="name" :look="look" />
    <MenuButton :label="label" :look="danger ? `${look} danger` : look">
      <template #face><ChevronDown aria-hidden="true" /></template>
      <DropdownMenuItem
        v-for="entry in entries"
        :key="entry.action.id"
        class="menu-item"
        :class="{ danger: entry.action.tone === 'danger' }"
        :title="entry.blocked ?? entry.action.meaning"
        :disabled="entry.blocked !== null"
        @select="entry.perform()"
      >
        <component :is="entry.action.icon" aria-hidden="true" />{{ entry.title }}
      </DropdownMenuItem>
    </MenuButton>
  </div>
</template>

<style scoped>
.split {
  display: flex;
}

.split :deep(.button:first-child) {
  border-radius: var(--radius-2) 0 0 var(--radius-2);
}

.split :deep(.button:last-child) {
  width: 24px;
  margin-left: -1px;
  padding: 0;
  border-radius: 0 var(--radius-2) var(--radius-2) 0;
}

.split :deep(.primary:last-child) {
  margin-left: 1px;
}
</style>
