<script setup lang="ts">
import { computed, type Component } from 'vue';
import { onDemand } from '../lib/on-demand.ts';
import { useNotes } from '../stores/notes.ts';
import { useUi } from '../stores/ui.ts';
import FindDialog from './FindDialog.vue';
import NoteDialog from './NoteDialog.vue';
import ProposeDialog from './ProposeDialog.vue';
import { featureParts } from '../lib/installed-features.ts';

// Find, Note and Propose load eagerly: keys typed before their text field exists would be lost.
const CompareDialog = onDemand(() => import('../panels/branches/CompareDialog.vue'));
const ExportDialog = onDemand(() => import('./ExportDialog.vue'));
const GivenDialog = onDemand(() => import('./given/GivenDialog.vue'));
const HistoryDialog = onDemand(() => import('../panels/history/HistoryDialog.vue'));
const HelpDialog = onDemand(() => import('./manual/HelpDialog.vue'));
const NewRunDialog = onDemand(() => import('./NewRunDialog.vue'));

const notes = useNotes();
const ui = useUi();
/** The open dialog, if it is a feature's. Opened with other props, it starts afresh. */
const added = computed(() => {
  if (ui.dialog === null) return undefined;
  const { name, ...props } = ui.dialog;
  const view: Component | undefined = featureParts('dialogs').find((dialogs) => name in dialogs)?.[name];
  return view && { view, props, key: JSON.stringify(ui.dialog) };
});
</script>

<template>
  <NewRunDialog
    v-if="ui.dialog?.name === 'new-run'"
    :protocol="ui.dialog.protocol"
    :separates-roles="ui.dialog.separatesRoles"
    @close="ui.closeDialog"
  />
  <GivenDialog v-else-if="ui.dialog?.name === 'given'" :protocol="ui.dialog.protocol" @close="ui.closeDialog" />
  <ProposeDialog v-else-if="ui.dialog?.name === 'propose'" :node="ui.dialog.node" @close="ui.closeDialog" />
  <HelpDialog
    v-else-if="ui.dialog?.name === 'manual'"
    :key="ui.dialog.page"
    :first="ui.dialog.page"
    @close="ui.closeDialog"
  />
  <CompareDialog v-else-if="ui.dialog?.name === 'compare'" :a="ui.dialog.a" :b="ui.dialog.b" @close="ui.closeDialog" />
  <FindDialog v-else-if="ui.dialog?.name === 'find'" @close="ui.closeDialog" />
  <NoteDialog v-else-if="ui.dialog?.name === 'note'" :notes="notes" @close="ui.closeDialog" />
  <ExportDialog v-else-if="ui.dialog?.name === 'export'" :as-scenario="ui.dialog.asScenario" @close="ui.closeDialog" />
  <HistoryDialog v-else-if="ui.dialog?.name === 'history-file'" :file="ui.dialog.file" @close="ui.closeDialog" />
  <component :is="added.view" v-else-if="added" :key="added.key" v-bind="added.props" @close="ui.closeDialog" />
</template>
