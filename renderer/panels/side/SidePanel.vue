<script setup lang="ts">
import { ArrowRightLeft, GitFork } from '@lucide/vue';
import { TabsContent, TabsList, TabsRoot, TabsTrigger } from 'reka-ui';
import { computed } from 'vue';
import WithheldNote from '../../components/WithheldNote.vue';
import { onDemand } from '../../on-demand.ts';
import { useChecks } from '../../stores/checks.ts';
import { useLesson } from '../../stores/lesson.ts';
import { useRun } from '../../stores/run.ts';
import { useUi } from '../../stores/ui.ts';
import { useWhy } from '../../stores/why.ts';
import { labelOfPanel } from '../lower/views.ts';
import StoryPanel from '../story/StoryPanel.vue';

const BranchesPanel = onDemand(() => import('../branches/BranchesPanel.vue'));
const ChecksPanel = onDemand(() => import('../checks/ChecksPanel.vue'));
const DecisionsPanel = onDemand(() => import('./DecisionsPanel.vue'));
const MessagesPanel = onDemand(() => import('../messages/MessagesPanel.vue'));
const NodePanel = onDemand(() => import('./NodePanel.vue'));
const ViolationCard = onDemand(() => import('../checks/ViolationCard.vue'));
const WhyPanel = onDemand(() => import('../why/WhyPanel.vue'));

const run = useRun();
const ui = useUi();
const lesson = useLesson();
const checks = useChecks();
const why = useWhy();
const panels = {
  story: StoryPanel,
  chosen: DecisionsPanel,
  node: NodePanel,
  messages: MessagesPanel,
  checks: ChecksPanel,
  branches: BranchesPanel,
};
/** Panels that say what is chosen or broken. */
const verdicts: readonly string[] = ['messages', 'checks'];
const tabs = computed(() =>
  ui.panels.map((value) => ({
    value,
    label: labelOfPanel(value, run.protocol),
    panel: run.withholds && verdicts.includes(value) ? WithheldNote : panels[value],
  })),
);
</script>

<template>
  <div v-if="why.question !== null" class="side"><WhyPanel /></div>
  <TabsRoot v-else v-model="ui.tab" class="side">
    <!-- In a lesson, the card would reveal the next answer. -->
    <ViolationCard v-if="!lesson.shown && checks.undismissed.length > 0" />
    <TabsList class="tabs" aria-label="Cluster state">
      <TabsTrigger
        v-for="tab in tabs"
        :key="tab.value"
        class="tab"
        :class="tab.value"
        :value="tab.value"
        :aria-label="tab.label"
        :title="tab.value === 'branches' || tab.value === 'messages' ? tab.label : undefined"
      >
        <ArrowRightLeft v-if="tab.value === 'messages'" class="icon" aria-hidden="true" /><GitFork
          v-else-if="tab.value === 'branches'"
          class="icon"
          aria-hidden="true"
        /><span class="word">{{ tab.label }}</span
        ><template v-if="tab.value === 'checks' && checks.violated > 0"
          ><span class="badge" aria-hidden="true">{{ checks.violated }}</span></template
        >
      </TabsTrigger>
    </TabsList>
    <TabsContent v-for="tab in tabs" :key="tab.value" class="content" :value="tab.value" tabindex="-1">
      <component :is="tab.panel" />
    </TabsContent>
  </TabsRoot>
</template>

<style scoped>
.side {
  container-type: inline-size;
  display: flex;
  flex-direction: column;
  min-width: 0;
  min-height: 0;
  background: var(--surface);
}

.tabs {
  display: flex;
  flex: none;
  justify-content: space-between;
  max-width: 440px;
  height: 40px;
  padding: 0 var(--space-4);
  border-bottom: 1px solid var(--line);
}

.tab {
  display: inline-flex;
  flex: none;
  align-items: center;
}

.badge {
  min-width: 16px;
  height: 16px;
  margin-left: 4px;
  padding: 0 4px;
  border-radius: 8px;
  background: var(--danger);
  color: var(--surface);
  font-size: 10.5px;
  font-weight: 650;
  line-height: 16px;
  text-align: center;
}

.branches .icon,
.messages .icon {
  display: none;
}

/* Six labels do not fit in a narrow column, so two become icons. */
@container (max-width: 439px) {
  .branches .icon,
  .messages .icon {
    display: block;
  }

  .branches .word,
  .messages .word {
    display: none;
  }
}

@container (max-width: 329px) {
  .tabs {
    padding: 0 var(--space-2);
    font-size: var(--size-s);
  }
}

.content {
  flex: 1;
  min-height: 0;
}
</style>
