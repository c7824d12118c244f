<script setup lang="ts">
import { ChevronsDown, ChevronsUp, X } from '@lucide/vue';
import { computed, provide, reactive, ref, watch, type Component } from 'vue';
import UiTip from '../../components/UiTip.vue';
import WithheldNote from '../../components/WithheldNote.vue';
import { useFindable } from '../../findable.ts';
import { onDemand } from '../../on-demand.ts';
import { useRun } from '../../stores/run.ts';
import { useUi, type LowerTab } from '../../stores/ui.ts';
import { lowerToolbarKey } from './toolbar-key.ts';
import { labelOfView } from './views.ts';

const DatabasePanel = onDemand(() => import('../database/DatabasePanel.vue'));
const DiagramPanel = onDemand(() => import('../diagram/DiagramPanel.vue'));
const HistoryPanel = onDemand(() => import('../history/HistoryPanel.vue'));
const LogPanel = onDemand(() => import('../log/LogPanel.vue'));
const ServicePanel = onDemand(() => import('../service/ServicePanel.vue'));
const StderrPanel = onDemand(() => import('../program/StderrPanel.vue'));

interface LowerView {
  readonly value: LowerTab;
  readonly panel: Component;
  /** Whether the panel stays mounted while hidden, to preserve its state. */
  readonly kept: boolean;
}

const run = useRun();
const ui = useUi();
const tools = ref<HTMLElement | null>(null);
provide(lowerToolbarKey, tools);

const views: readonly LowerView[] = [
  { value: 'diagram', panel: DiagramPanel, kept: false },
  { value: 'log', panel: LogPanel, kept: true },
  { value: 'database', panel: DatabasePanel, kept: false },
  { value: 'history', panel: HistoryPanel, kept: false },
  { value: 'service', panel: ServicePanel, kept: false },
  { value: 'stderr', panel: StderrPanel, kept: false },
];
/** Views that judge the run, or count what is chosen. */
const verdicts: readonly LowerTab[] = ['history', 'service'];
const title = computed(() => labelOfView(ui.lowerTab));
const isShown = (view: LowerTab): boolean => ui.logOpen && ui.lowerTab === view;
const seen = reactive(new Set<LowerTab>());
watch([() => ui.logOpen, () => ui.lowerTab], () => ui.logOpen && seen.add(ui.lowerTab), { immediate: true });
useFindable(() => [
  {
    title: `${ui.logOpen && ui.lowerFull ? 'Normal' : 'Full'} height for ${title.value}`,
    about: 'lower panel, room of the stage',
    perform() {
      ui.lowerFull = !(ui.logOpen && ui.lowerFull);
      ui.showBelow();
    },
  },
]);
</script>

<template>
  <section id="lower" class="lower" role="tabpanel" :aria-labelledby="`view-${ui.lowerTab}`">
    <header>
      <h2>{{ title }}</h2>
      <div ref="tools" class="tools" />
      <UiTip :text="ui.lowerFull ? 'Show the stage again' : 'Expand this panel over the stage'" side="top">
        <button
          type="button"
          class="button ghost square"
          aria-label="Full height"
          :aria-pressed="ui.lowerFull"
          @click="ui.lowerFull = !ui.lowerFull"
        >
          <ChevronsDown v-if="ui.lowerFull" aria-hidden="true" /><ChevronsUp v-else aria-hidden="true" />
        </button>
      </UiTip>
      <UiTip text="Hide this panel" chord="L" side="top">
        <button
          type="button"
          class="button ghost square close"
          aria-label="Hide the lower panel"
          @click="ui.logOpen = false"
        >
          <X aria-hidden="true" />
        </button>
      </UiTip>
    </header>
    <div class="body">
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
  display: flex;
  flex-direction: column;
  min-width: 0;
  min-height: 0;
  background: var(--surface);
}

header {
  display: flex;
  flex: none;
  align-items: center;
  gap: var(--space-4);
  height: 40px;
  padding: 0 var(--space-2) 0 var(--space-4);
  border-bottom: 1px solid var(--line);
}

h2 {
  flex: none;
  font-size: var(--size-m);
  font-weight: 600;
}

.tools {
  display: flex;
  flex: 1;
  align-items: center;
  min-width: 0;
}

header > .button {
  flex: none;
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

@container (max-width: 559px) {
  header {
    flex-wrap: wrap;
    gap: 0 var(--space-2);
    height: auto;
    padding-block: var(--space-1);
  }

  h2 {
    flex: 1;
  }

  .tools {
    flex-basis: 100%;
    order: 1;
  }
}
</style>
