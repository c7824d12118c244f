<script setup lang="ts">
import { computed, provide, reactive, ref, watch } from 'vue';
import WithheldNote from '../../components/WithheldNote.vue';
import { onDemand } from '../../lib/on-demand.ts';
import type { LowerTab } from '../../stores/panes.ts';
import { useRun } from '../../stores/run.ts';
import { useUi } from '../../stores/ui.ts';
import ServerRows from '../rows/ServerRows.vue';
import LowerTabs from './LowerTabs.vue';
import { lowerToolbarKey } from './toolbar-key.ts';
import { useColumn } from '../../stores/column.ts';
import { featureParts } from '../../lib/installed-features.ts';
import type { LowerView } from './views.ts';

const DatabasePanel = onDemand(() => import('../database/DatabasePanel.vue'));
const DiagramPanel = onDemand(() => import('../diagram/DiagramPanel.vue'));
const HistoryPanel = onDemand(() => import('../history/HistoryPanel.vue'));
const LogPanel = onDemand(() => import('../log/LogPanel.vue'));
const ResultsPanel = onDemand(() => import('../results/ResultsPanel.vue'));

const run = useRun();
const ui = useUi();
const column = useColumn();
const tools = ref<HTMLElement | null>(null);
provide(lowerToolbarKey, tools);

const views: readonly LowerView[] = [
  { value: 'diagram', panel: DiagramPanel, kept: false },
  { value: 'log', panel: LogPanel, kept: true },
  { value: 'database', panel: DatabasePanel, kept: false },
  { value: 'history', panel: HistoryPanel, kept: false },
  { value: 'results', panel: ResultsPanel, kept: false },
  ...featureParts('lowerView'),
];
/** Views that judge the run, or count what is chosen. */
const verdicts: readonly LowerTab[] = ['history', 'results'];
const hasWideTools = computed(() => (ui.lowerTab === 'results' ? run.hasLeaders : ui.lowerTab !== 'rows'));
const isShown = (view: LowerTab): boolean =>
  ui.lowerOpen && ui.lowerTab === view && (column.sheet ?? 'lower') === 'lower';
const seen = reactive(new Set<LowerTab>());
watch([() => ui.lowerOpen, () => ui.lowerTab], () => ui.lowerOpen && seen.add(ui.lowerTab), { immediate: true });
</script>

<template>
  <section id="lower" class="lower flex-column">
    <header v-show="!ui.presenting">
      <LowerTabs v-if="!ui.compact" />
      <div ref="tools" class="tools flex-row" :class="{ wide: ui.lowerOpen && hasWideTools }" />
    </header>
    <div v-show="ui.lowerOpen" id="lower-view" class="body" role="tabpanel" :aria-labelledby="`view-${ui.lowerTab}`">
      <div v-if="isShown('rows')" class="content rows"><ServerRows /></div>
      <div v-for="view in views" v-show="isShown(view.value)" :key="view.value" class="content">
        <WithheldNote v-if="run.withholds && isShown(view.value) && verdicts.includes(view.value)" />
        <component
          :is="view.panel"
          v-else-if="isShown(view.value) || (view.kept && seen.has(view.value))"
          :shown="isShown(view.value)"
        />
      </div>
    </div>
  </section>
</template>

<style scoped>
.lower {
  container-type: inline-size;
  min-width: 0;
  min-height: 0;
  background: var(--surface);
}

header {
  display: flex;
  flex: none;
  flex-wrap: wrap;
  align-items: center;
  gap: 2px var(--space-2);
  min-height: 36px;
  padding: 3px var(--space-3) 3px 22px;
}

.compact header {
  min-height: 0;
  padding: 0 var(--space-2);
}

.tools {
  container-type: inline-size;
  flex: 1 1 88px;
  justify-content: flex-end;
  min-width: 0;
}

.tools:has(button + button) {
  flex-basis: 168px;
}

@container (max-width: 479px) {
  header {
    gap: 0;
    padding-inline: var(--space-2) 0;
  }
}

/* A toolbar gets its own line if it does not fit beside the tabs. */
.tools.wide:has(*) {
  flex-basis: 520px;
}

/* The rows would paint over a lesson's outline, which keeps clear of their first line. */
.rows[data-pointed] {
  outline-color: transparent;
}

.rows[data-pointed]::after {
  content: '';
  position: absolute;
  inset: -5px 0 0;
  outline: inherit;
  outline-color: var(--warn);
  outline-offset: inherit;
  pointer-events: none;
}

.rows {
  display: grid;
  grid-template: minmax(0, 1fr) / minmax(0, 1fr);
}

.body {
  position: relative;
  flex: 1;
  min-height: 0;
}

.content {
  height: 100%;
}

/* The panel is short, so empty states are wide to keep their button visible. */
.content :deep(.empty) {
  max-width: 640px;
  padding-block: var(--space-2);
}
</style>
