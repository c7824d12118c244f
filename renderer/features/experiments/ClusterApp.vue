<script setup lang="ts">
/** The stage of one compared cluster, with its own stores. */
import { TooltipProvider } from 'reka-ui';
import ActionButton from '#renderer/components/ActionButton.vue';
import ProposeDialog from '#renderer/dialogs/ProposeDialog.vue';
import { useKeyboard } from '#renderer/actions/keyboard.ts';
import { onDemand } from '#renderer/lib/on-demand.ts';
import NetworkSliders from '#renderer/panels/quick/NetworkSliders.vue';
import SettingsColumn from '#renderer/panels/settings/SettingsColumn.vue';
import StageView from '#renderer/stage/StageView.vue';
import { useRun } from '#renderer/stores/run.ts';
import { useUi } from '#renderer/stores/ui.ts';
import { useWhy } from '#renderer/stores/why.ts';
import type { ClusterPanel } from './cluster-panel.ts';

const NodePanel = onDemand(() => import('#renderer/panels/side/NodePanel.vue'));
const WhyPanel = onDemand(() => import('#renderer/panels/why/WhyPanel.vue'));

defineProps<{ panel: ClusterPanel }>();

const run = useRun();
const why = useWhy();
const ui = useUi();
useKeyboard();
</script>

<template>
  <TooltipProvider :delay-duration="500" :skip-delay-duration="200">
    <div class="scene"><StageView /></div>
    <div class="foot flex-row gap-2 space-between">
      <NetworkSliders v-if="run.session !== null" class="quick" :class="{ figures: !panel.hasSliders }" />
      <ActionButton name="why" look="plain" />
    </div>
    <Teleport v-if="panel.side !== null" :to="panel.side">
      <aside v-if="panel.showsSettings" aria-label="Settings"><SettingsColumn /></aside>
      <WhyPanel v-else-if="why.question !== null" />
      <NodePanel v-else />
    </Teleport>
    <ProposeDialog v-if="ui.dialog?.name === 'propose'" :node="ui.dialog.node" @close="ui.closeDialog" />
  </TooltipProvider>
</template>

<style scoped>
.scene {
  position: relative;
  min-height: 0;
}

.foot {
  min-height: 34px;
  padding: 0 var(--space-2) 0 var(--space-4);
  border-top: 1px solid var(--island-line);
}

.foot :deep(.button) {
  height: 24px;
  padding: 0 var(--space-2);
  font-size: var(--size-s);
}

.quick {
  flex: 1;
  min-width: 0;
}

.figures :deep(.slider) {
  visibility: hidden;
}

@container (max-width: 419px) {
  .foot {
    padding-left: var(--space-3);
  }

  .foot :deep(.button svg) {
    display: none;
  }
}
</style>
