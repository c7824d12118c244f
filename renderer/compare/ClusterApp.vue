<script setup lang="ts">
/** The stage of one compared cluster, with its own stores and a settings overlay. */
import { X } from '@lucide/vue';
import { TooltipProvider } from 'reka-ui';
import { watch } from 'vue';
import IconButton from '../components/IconButton.vue';
import ActionButton from '../components/ActionButton.vue';
import ProposeDialog from '../dialogs/ProposeDialog.vue';
import { useKeyboard } from '../actions/keyboard.ts';
import { onDemand } from '../lib/on-demand.ts';
import NetworkSliders from '../panels/quick/NetworkSliders.vue';
import SettingsColumn from '../panels/settings/SettingsColumn.vue';
import StageView from '../stage/StageView.vue';
import { useRun } from '../stores/run.ts';
import { useStage } from '../stores/stage.ts';
import { useUi } from '../stores/ui.ts';
import { useWhy } from '../stores/why.ts';

const NodePanel = onDemand(() => import('../panels/side/NodePanel.vue'));
const WhyPanel = onDemand(() => import('../panels/why/WhyPanel.vue'));

/** `open`: whether the settings are shown. `side`: the shared side panel's element, while this cluster uses it. */
const { panel } = defineProps<{ panel: { open: boolean; side: HTMLElement | null } }>();

const run = useRun();
const why = useWhy();
const ui = useUi();
const stage = useStage();
useKeyboard();
watch(
  () => stage.linkRequests,
  () => (panel.open = true),
);
</script>

<template>
  <TooltipProvider :delay-duration="500" :skip-delay-duration="200">
    <div class="scene"><StageView /></div>
    <div class="foot flex-row gap-2 space-between">
      <NetworkSliders v-if="run.session !== null && !panel.open" class="quick" />
      <ActionButton name="why" look="plain" />
    </div>
    <Teleport v-if="panel.side !== null" :to="panel.side">
      <WhyPanel v-if="why.question !== null" />
      <NodePanel v-else />
    </Teleport>
    <aside v-if="panel.open" class="settings" aria-label="Settings" @keydown.esc.stop="panel.open = false">
      <IconButton class="close" :icon="X" label="Close the settings" :tip="false" @click="panel.open = false" />
      <SettingsColumn />
    </aside>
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

@container (max-width: 419px) {
  .foot {
    padding-left: var(--space-3);
  }

  .foot :deep(.button svg) {
    display: none;
  }
}

.settings {
  position: absolute;
  z-index: 4;
  top: 0;
  right: 0;
  bottom: 0;
  width: min(100%, 320px);
  border-left: 1px solid var(--line);
  box-shadow: var(--shadow-2);
}

.close {
  position: absolute;
  z-index: 1;
  top: 4px;
  right: 8px;
}
</style>
