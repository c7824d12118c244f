<script setup lang="ts">
/** Chooses whether every node has all roles, or how many nodes have each one. */
import { computed } from 'vue';
import { NODES_MAX } from '#protocols/kit/protocol.ts';
import { nodeCountOf, roleCountsProblem, roleCountsText } from '#protocols/kit/separate-roles.ts';
import type { RoleCounts, SeparateRoles } from '#protocols/kit/separate-roles.ts';
import { capital } from '#util/format.ts';
import { pluralOf } from '#util/plural.ts';
import UiSegments from '../components/UiSegments.vue';
import CountField from './CountField.vue';
import DialogLine from './DialogLine.vue';

const props = defineProps<{ roles: SeparateRoles }>();
const isSeparate = defineModel<boolean>('separate', { required: true });
const counts = defineModel<RoleCounts>('counts', { required: true });

const choices = computed(() => Object.entries(props.roles.labels).map(([value, label]) => ({ value, label })));
/** Each other role needs a node. */
const max = computed(() => NODES_MAX - Object.keys(counts.value).length + 1);
const problem = computed(() => roleCountsProblem(counts.value));
</script>

<template>
  <DialogLine label="Roles">
    <UiSegments
      label="Roles"
      :choices="choices"
      :model-value="isSeparate ? 'separate' : 'all'"
      @update:model-value="(next) => (isSeparate = next === 'separate')"
    />
  </DialogLine>
  <template v-if="isSeparate">
    <CountField
      v-for="(count, role) in counts"
      :key="role"
      :label="capital(pluralOf(String(role)))"
      :min="1"
      :max="max"
      :model-value="count"
      @update:model-value="(next) => (counts = { ...counts, [role]: next })"
    />
    <p class="note small-print" role="status">
      <span v-if="problem !== null" class="warn-text">{{ capital(problem) }}. Lower one of the numbers.</span>
      <template v-else>{{ nodeCountOf(counts) }} nodes: {{ roleCountsText(counts) }}.</template>
    </p>
  </template>
</template>

<style scoped>
.note {
  margin: -6px 0 0 var(--dialog-label);
}
</style>
