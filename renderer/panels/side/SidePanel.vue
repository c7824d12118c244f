<script setup lang="ts">
/** The right column, from the top: an exercise or a finding, the panel that the user opened, the story, the controls. */
import { ChevronDown, ChevronLeft, ChevronUp, X } from '@lucide/vue';
import { DropdownMenuItem, DropdownMenuSeparator } from 'reka-ui';
import { computed, watch } from 'vue';
import IconButton from '../../components/IconButton.vue';
import ActionItem from '../../components/ActionItem.vue';
import TextMenu from '../../components/TextMenu.vue';
import WithheldNote from '../../components/WithheldNote.vue';
import LessonOffer from '../../learn/LessonOffer.vue';
import { onDemand } from '../../lib/on-demand.ts';
import { useByHand } from '../../stores/by-hand.ts';
import { useChecks } from '../../stores/checks.ts';
import { useColumn } from '../../stores/column.ts';
import { useLesson } from '../../stores/lesson.ts';
import type { SideTab } from '../../stores/panes.ts';
import { useRun } from '../../stores/run.ts';
import { useStepEditor } from '../../stores/step-editor.ts';
import { useUi } from '../../stores/ui.ts';
import { useWhy } from '../../stores/why.ts';
import { capital } from '#util/format.ts';
import NetworkSliders from '../quick/NetworkSliders.vue';
import ProposeField from '../quick/ProposeField.vue';
import ScenarioCard from '../story/ScenarioCard.vue';
import StoryPanel from '../story/StoryPanel.vue';

const ChallengeCard = onDemand(() => import('../../learn/ChallengeCard.vue'));
const FindingCard = onDemand(() => import('../checks/FindingCard.vue'));
const LessonPanel = onDemand(() => import('../../learn/LessonPanel.vue'));
const NodePanel = onDemand(() => import('./NodePanel.vue'));
const StepsPanel = onDemand(() => import('../steps/StepsPanel.vue'));
const ViolationCard = onDemand(() => import('../checks/ViolationCard.vue'));
const WhyPanel = onDemand(() => import('../why/WhyPanel.vue'));
const panels = {
  checks: onDemand(() => import('../checks/ChecksPanel.vue')),
  branches: onDemand(() => import('../branches/BranchesPanel.vue')),
};
/** Panels that say what is chosen or broken. */
const verdicts: readonly SideTab[] = ['checks'];

const run = useRun();
const ui = useUi();
const column = useColumn();
const byHand = useByHand();
const editor = useStepEditor();
const lesson = useLesson();
const checks = useChecks();
const why = useWhy();

const labelOf = (tab: SideTab): string => capital(tab);
const panel = computed(() => (ui.tab === 'story' || ui.presenting ? null : ui.tab));
/** A node takes the whole column. Only a task stays above it, since a finding is in the node's log too. */
const showsNode = computed(() => panel.value === 'node' && why.question === null);
const card = computed(() =>
  showsNode.value && column.card !== 'lesson' && column.card !== 'challenge' ? null : column.card,
);
const hasDetail = computed(() => why.question !== null || panel.value !== null);
/** The steps take the story's place. Beside a card, they stay only while the user takes them. */
const showsSteps = computed(
  () => (byHand.showsSteps || editor.isBusy) && !ui.presenting && (column.card === null || byHand.active),
);
const isStoryOpen = computed(() => (column.card === null ? !ui.presenting : ui.storyWanted && !hasDetail.value));

function open(tab: SideTab): void {
  why.close();
  ui.tab = tab;
}

function close(): void {
  open('story');
}

watch(
  () => editor.isBusy,
  (isBusy) => isBusy && showsNode.value && close(),
);

function toggleStory(): void {
  ui.storyWanted = !isStoryOpen.value;
  open('story');
}
</script>

<template>
  <div class="side" :class="{ shared: hasDetail || isStoryOpen || showsSteps, 'by-hand': showsSteps && !showsNode }">
    <div v-if="card !== null" class="exercise">
      <LessonPanel v-if="card === 'lesson'" :view="lesson.view!" />
      <ChallengeCard v-else-if="card === 'challenge'" :challenge="run.session!.header.challenge!" />
      <ViolationCard v-else-if="card === 'violation'" :is-above-steps="showsSteps" />
      <FindingCard v-else v-bind="column.incident!" aria-label="Finding" @close="column.isIncidentClosed = true" />
    </div>

    <div v-if="why.question !== null" class="detail"><WhyPanel /></div>
    <section v-else-if="panel === 'node'" class="detail whole" aria-label="Node panel" data-panel="node">
      <NodePanel>
        <template #back>
          <button type="button" class="button ghost word back" data-back @click="close">
            <ChevronLeft aria-hidden="true" />{{ column.card !== null ? 'Back' : showsSteps ? 'Steps' : 'Story' }}
          </button>
        </template>
      </NodePanel>
    </section>
    <section v-else-if="panel !== null" class="detail" :aria-label="`${labelOf(panel)} panel`" :data-panel="panel">
      <div class="heading flex-row space-between">
        <h2>{{ labelOf(panel) }}</h2>
        <IconButton :icon="X" :label="`Close ${labelOf(panel)}`" :tip="false" @click="close" />
      </div>
      <div class="content">
        <component :is="run.withholds && verdicts.includes(panel) ? WithheldNote : panels[panel]" />
      </div>
    </section>
    <template v-else-if="column.card === null">
      <LessonOffer v-if="run.session?.title === '' && run.program === null && !showsSteps" />
      <ScenarioCard />
    </template>

    <div v-if="!showsNode && (!ui.presenting || column.card !== null)" class="heading flex-row space-between">
      <template v-if="showsSteps">
        <h2>Steps</h2>
        <button v-if="editor.draft === null" type="button" class="button ghost word edit" @click="editor.open()">
          Edit as text
        </button>
      </template>
      <h2 v-else-if="column.card === null">Story</h2>
      <button v-else type="button" class="button ghost word fold" :aria-expanded="isStoryOpen" @click="toggleStory">
        Story<component :is="isStoryOpen ? ChevronDown : ChevronUp" aria-hidden="true" />
      </button>
      <TextMenu
        v-if="!ui.presenting"
        text="More"
        aria-label="More panels"
        :alert="checks.violated > 0 && 'A check has failed'"
      >
        <template v-if="byHand.active || byHand.steps.length > 0">
          <DropdownMenuItem class="menu-item" @select="byHand.prefersStory = showsSteps">{{
            showsSteps ? 'Story' : 'Steps'
          }}</DropdownMenuItem>
          <template v-if="showsSteps">
            <ActionItem v-for="name in ['start-by-hand', 'save-scenario', 'export-handout']" :key="name" :name="name" />
            <DropdownMenuSeparator class="menu-line" />
          </template>
        </template>
        <DropdownMenuItem
          v-for="tab in ui.panels.slice(1)"
          :key="tab"
          class="menu-item"
          :class="{ danger: tab === 'checks' && checks.violated > 0 }"
          @select="open(tab)"
        >
          {{ labelOf(tab) }}{{ tab === 'checks' && checks.violated > 0 ? `: ${checks.violated} violated` : '' }}
        </DropdownMenuItem>
      </TextMenu>
    </div>
    <StepsPanel v-if="showsSteps && !showsNode" />
    <div v-else-if="isStoryOpen && !showsNode" class="content"><StoryPanel /></div>

    <div
      v-if="column.hasControls && run.session !== null && !(showsSteps && byHand.active)"
      class="controls grid-gap-2"
    >
      <ProposeField />
      <NetworkSliders stacked />
    </div>
  </div>
</template>

<style scoped>
.side,
.detail {
  display: flex;
  flex-direction: column;
  min-width: 0;
  min-height: 0;
}

.side {
  container-type: inline-size;
  background: var(--surface);
}

.exercise {
  display: grid;
  flex: 1;
  grid-template: minmax(0, 1fr) / minmax(0, 1fr);
  min-height: 0;
  border-bottom: 1px solid var(--line);
}

.shared .exercise {
  flex: 0 1 auto;
  max-height: 55%;
}

.detail {
  flex: 7 1 0;
  border-bottom: 1px solid var(--line-strong);
}

.whole {
  border-bottom: 0;
}

.back {
  flex: none;
  margin-left: -8px;
  padding-inline: 4px;
}

.heading {
  flex: none;
  height: 36px;
  padding: 0 var(--space-3) 0 var(--space-5);
}

.detail .heading {
  padding-left: var(--space-4);
  background: var(--surface-2);
}

h2 {
  font-size: var(--size-frame);
  font-weight: 600;
}

.edit {
  margin-left: auto;
}

.by-hand .exercise {
  max-height: 40%;
}

.by-hand .exercise:has(.verdict) {
  max-height: 55%;
}

.by-hand .detail {
  flex: 1 1 0;
}

.fold {
  margin-left: -14px;
}

.content {
  flex: 1 1 0;
  min-height: 0;
  overflow: hidden auto;
}

.controls {
  flex: none;
  padding: var(--space-3) var(--space-5) var(--space-2);
  border-top: 1px solid var(--line);
  font-size: var(--size-frame);
}
</style>
