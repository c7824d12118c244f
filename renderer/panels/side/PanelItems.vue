<script setup lang="ts">
/** The menu entries that open a panel of the side, and those for the steps. */
import { DropdownMenuItem, DropdownMenuSeparator } from 'reka-ui';
import { capital } from '#util/format.ts';
import ActionItem from '../../components/ActionItem.vue';
import { useByHand } from '../../stores/by-hand/by-hand.ts';
import { useChecks } from '../../stores/checks.ts';
import { useColumn } from '../../stores/column.ts';
import { useStepEditor } from '../../stores/by-hand/step-editor.ts';
import { useUi } from '../../stores/ui.ts';

const ui = useUi();
const byHand = useByHand();
const checks = useChecks();
const column = useColumn();
const editor = useStepEditor();

function showHome(prefersStory: boolean): void {
  byHand.prefersStory = prefersStory;
  column.closePanel();
  ui.showBeside('story');
}
</script>

<template>
  <DropdownMenuItem
    v-for="tab in ui.panels.slice(1)"
    :key="tab"
    class="menu-item"
    :class="{ danger: tab === 'checks' && checks.violated > 0 }"
    @select="ui.showBeside(tab)"
  >
    {{ capital(tab) }}{{ tab === 'checks' && checks.violated > 0 ? `: ${checks.violated} violated` : '' }}
  </DropdownMenuItem>
  <DropdownMenuItem
    v-if="byHand.active || byHand.steps.length > 0"
    class="menu-item"
    @select="showHome(column.showsSteps)"
  >
    {{ column.showsSteps ? 'Story' : 'Steps' }}
  </DropdownMenuItem>
  <template v-if="column.showsSteps">
    <DropdownMenuSeparator class="menu-line" />
    <DropdownMenuItem v-if="ui.compact" class="menu-item" @select="(showHome(false), editor.open())"
      >Edit as text</DropdownMenuItem
    >
    <ActionItem v-for="name in ['start-by-hand', 'save-scenario', 'export-handout']" :key="name" :name="name" />
  </template>
</template>
