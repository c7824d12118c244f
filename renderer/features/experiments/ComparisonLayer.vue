<script setup lang="ts">
import { onMounted, watch } from 'vue';
import { onDemand } from '#renderer/lib/on-demand.ts';
import { useUi } from '#renderer/stores/ui.ts';
import { useComparison } from './store.ts';
import ToastList from '#renderer/components/ToastList.vue';

const CompareView = onDemand(() => import('./CompareView.vue'));
const ProtocolsDialog = onDemand(() => import('./ProtocolsDialog.vue'));

const ui = useUi();
const comparison = useComparison();

// If a comparison is already open, "Compare protocols" returns to it.
watch(
  () => ui.dialog?.name === 'protocols' && comparison.info !== null && !comparison.shown,
  (returns) => {
    if (!returns) return;
    ui.closeDialog();
    comparison.shown = true;
  },
);
onMounted(() => void comparison.loadState());
</script>

<template>
  <div v-if="comparison.shown && comparison.info !== null" class="layer flex-column">
    <div class="view"><CompareView :key="comparison.info.comparison" :info="comparison.info" /></div>
    <ToastList place="cover" />
  </div>
  <ProtocolsDialog v-if="ui.dialog?.name === 'protocols'" @close="ui.closeDialog" />
</template>

<style scoped>
.layer {
  position: fixed;
  z-index: var(--layer-drawer);
  inset: 0;
}

/* Containment keeps the comparison's fixed parts above the notices. */
.view {
  flex: 1;
  contain: strict;
}
</style>
