<script setup lang="ts">
/**
 * The stage of one compared cluster: the same as that of the window, with stores of its own. Its settings can stand
 * over it.
 */
import { X } from '@lucide/vue';
import { TooltipProvider } from 'reka-ui';
import ProposeDialog from '../dialogs/ProposeDialog.vue';
import { useKeyboard } from '../keyboard.ts';
import SettingsColumn from '../panels/settings/SettingsColumn.vue';
import StageView from '../stage/StageView.vue';
import { useUi } from '../stores/ui.ts';

/** `panel`: its settings. */
defineProps<{ panel: { open: boolean } }>();

const ui = useUi();
useKeyboard();
</script>

<template>
  <TooltipProvider :delay-duration="500" :skip-delay-duration="200">
    <StageView />
    <aside v-if="panel.open" class="settings" aria-label="Settings" @keydown.esc.stop="panel.open = false">
      <button
        type="button"
        class="button ghost square close"
        aria-label="Close the settings"
        @click="panel.open = false"
      >
        <X aria-hidden="true" />
      </button>
      <SettingsColumn />
    </aside>
    <ProposeDialog v-if="ui.dialog?.name === 'propose'" :node="ui.dialog.node" @close="ui.closeDialog" />
  </TooltipProvider>
</template>

<style scoped>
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
