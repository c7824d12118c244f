<script setup lang="ts">
import { onMounted, watch } from 'vue';
import { onDemand } from '../lib/on-demand.ts';
import { useUi } from '../stores/ui.ts';
import { useComparison } from './store.ts';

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
  <CompareView
    v-if="comparison.shown && comparison.info !== null"
    :key="comparison.info.comparison"
    :info="comparison.info"
  />
  <ProtocolsDialog v-if="ui.dialog?.name === 'protocols'" @close="ui.closeDialog" />
</template>
