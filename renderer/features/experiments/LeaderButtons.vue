<script setup lang="ts">
import { computed } from 'vue';
import { leaderActions } from '#renderer/actions/leader-actions.ts';
import UiTip from '#renderer/components/UiTip.vue';
import type { RunStore } from '#renderer/stores/run.ts';
import { useComparison } from './store.ts';

const props = defineProps<{ clusters: readonly { readonly run: RunStore }[] }>();

const comparison = useComparison();
const buttons = computed(() => {
  const candidates = props.clusters.filter(
    ({ run }, i) => run.protocol.leaders && (comparison.together || i === comparison.activeCluster),
  );
  if (candidates.length === 0) return [];
  return leaderActions.map((action) => {
    const cluster = candidates.find((one) => action.blocked(one) === null) ?? candidates[0]!;
    return { action, cluster, blocked: action.blocked(cluster) };
  });
});
</script>

<template>
  <UiTip v-for="{ action, cluster, blocked } in buttons" :key="action.id" :text="blocked ?? action.meaning" side="top">
    <button
      type="button"
      class="button ghost"
      :aria-disabled="blocked !== null"
      @click="blocked === null && action.perform(cluster)"
    >
      <component :is="action.icon" aria-hidden="true" />{{ action.title }}
    </button>
  </UiTip>
</template>
