<script setup lang="ts">
/** The window's frame: the stage above, the servers' rows below it, the story at the right, and two bars. */
import { Eye } from '@lucide/vue';
import { TooltipProvider } from 'reka-ui';
import { computed, nextTick, onMounted, onUnmounted, shallowRef, watch } from 'vue';
import { mainMessages } from '#contract/index.ts';
import { useActions } from './actions/actions.ts';
import PaneHandle from './components/PaneHandle.vue';
import { painted } from './lib/animation-frames.ts';
import { useKeyboard } from './actions/keyboard.ts';
import { onDemand } from './lib/on-demand.ts';
import { preferredRowsHeight } from './panels/rows/size.ts';
import StageView from './stage/StageView.vue';
import { useChecks } from './stores/checks.ts';
import { useColumn } from './stores/column.ts';
import { useFiles } from './stores/files.ts';
import { useLecture } from './stores/lecture.ts';
import { useProgress } from './stores/progress.ts';
import { useNotes } from './stores/notes.ts';
import { useRun } from './stores/run.ts';
import { mediaQuery } from './stores/persisted-ref.ts';
import { useStage } from './stores/stage.ts';
import { useUi } from './stores/ui.ts';
import { useWhatIf } from './stores/what-if.ts';
import { monoLoaded } from './lib/tokens.ts';
import { useSize } from './lib/use-size.ts';

const PresentLayer = onDemand(() => import('./stage/PresentLayer.vue'));
const LectureBar = onDemand(() => import('./panels/timeline/LectureBar.vue'));
const RecoveryCard = onDemand(() => import('./dialogs/RecoveryCard.vue'));
const SettingsColumn = onDemand(() => import('./panels/settings/SettingsColumn.vue'));

const props = defineProps<{
  /** Resolves once the initial run is known. */
  begun?: Promise<void>;
}>();
/** `built` is emitted once the whole window has rendered. */
const emit = defineEmits<{ built: [] }>();

const run = useRun();
const ui = useUi();
const stage = useStage();
const files = useFiles();
const checks = useChecks();
const notes = useNotes();
const column = useColumn();
const progress = useProgress();
const lecture = useLecture();
const whatIf = useWhatIf();
const actions = useActions();

/** Sizes, px. */
const LEFT_WIDTH = 264;
const RIGHT_MIN = 300;
const TABS_HEIGHT = 36;
const LOWER_MIN = 120;

const whole = shallowRef<HTMLElement | null>(null);
const size = useSize(whole);
const hasLeft = computed(() => ui.settingsOpen && !ui.presenting);
const leftWidth = computed(() => ui.leftWidth || LEFT_WIDTH);
const rightWidth = computed(() => {
  const share = column.card === null ? 0.22 : 0.26;
  const width = size.value.width || window.innerWidth;
  return ui.rightWidth || Math.round(Math.min(380, Math.max(RIGHT_MIN, share * width)));
});
const columns = computed(() =>
  [hasLeft.value && `min(${leftWidth.value}px, 34%)`, 'minmax(0, 1fr)', column.shown && `${rightWidth.value}px`]
    .filter(Boolean)
    .join(' '),
);

const tabsHeight = computed(() => (ui.presenting ? 0 : TABS_HEIGHT));
/** Every view gets the same height, so that the stage keeps its size. Few rows would leave the others too little. */
const lowerHeight = computed(() => {
  const rows = preferredRowsHeight(
    Math.max(ui.presenting ? 1 : 5, run.nodes.length),
    !run.protocol.leaders && run.face.phases !== undefined,
  );
  const height = size.value.height || window.innerHeight;
  return ui.lowerHeight || Math.max(tabsHeight.value + rows, ui.presenting ? 0 : Math.round(0.3 * height));
});
const isStageCovered = computed(() => ui.lowerOpen && ui.lowerFull && !ui.presenting);
/** The lower part shrinks to give the islands this height, px. If that is not enough, the column scrolls. */
const stageMinHeight = computed(() => (ui.presenting || isStageCovered.value ? 0 : stage.leastHeight));
const rows = computed(() => {
  const most = `min(${lowerHeight.value}px, ${ui.lowerHeight > 0 ? 65 : 46}%)`;
  const lower = ui.lowerOpen ? `minmax(${LOWER_MIN}px, ${most})` : `${tabsHeight.value}px`;
  return `auto minmax(${stageMinHeight.value}px, 1fr) 1px ${lower}`;
});

/** On a small screen at a large zoom, the stage keeps its minimum size and the window scrolls. */
const isTiny = mediaQuery('(max-width: 739px), (max-height: 479px)');
const scrolls = computed(() => !ui.presenting && isTiny.value);
watch(
  () => ui.lowerOpen && ui.lowerTab,
  (open) => open !== false && void scrollPanelIntoView('.lower'),
);
watch(
  () => ui.sideOpen && ui.tab,
  (open) => open !== false && void scrollPanelIntoView('.right'),
);
watch(hasLeft, (open) => open && void scrollPanelIntoView('.left'));

async function scrollPanelIntoView(part: string): Promise<void> {
  await nextTick();
  if (scrolls.value)
    whole.value?.querySelector(`:scope > ${part}, .centre > ${part}`)?.scrollIntoView({ block: 'nearest' });
}

/**
 * The components around the stage, loaded after the stage's first paint. Mounting them cannot stall an animation,
 * because the run has not started yet.
 */
const deferred = shallowRef<typeof import('./deferred-components.ts') | null>(null);
onMounted(async () => {
  await props.begun;
  void progress.load();
  await painted();
  [deferred.value] = await Promise.all([import('./deferred-components.ts'), monoLoaded()]);
  await nextTick();
  emit('built');
  void files.loadRecent();
  void files.showHistory();
});

const { tabbed } = useKeyboard();

function focusStage(): void {
  document.querySelector<HTMLElement>('[data-node][tabindex="0"]')?.focus();
}

const unsubscribe = window.synod.on('menu', (message) => {
  const id = mainMessages.menu.safeParse(message);
  if (id.success) actions.perform(id.data);
});
onUnmounted(() => {
  unsubscribe();
  run.detach();
});
</script>

<template>
  <TooltipProvider :delay-duration="500" :skip-delay-duration="200">
    <button v-if="!ui.presenting" type="button" class="skip button" @click="focusStage">Go to the stage</button>
    <div
      ref="whole"
      class="window"
      :class="{
        presenting: ui.presenting,
        lecturing: lecture.isSlide,
        pointed: lecture.isPointing,
        tabbed,
        scrolls,
        veiled: notes.isPastQuestion,
        'in-lesson': column.card === 'lesson',
      }"
      :inert="ui.covered"
      :style="{ '--columns': columns }"
    >
      <component :is="deferred.TopBar" v-if="deferred !== null && !ui.presenting" class="top" />
      <div v-else-if="!ui.presenting" class="top blank" />

      <aside v-if="hasLeft" class="left" aria-label="Settings">
        <div class="settings blank"><SettingsColumn v-if="deferred !== null" /></div>
        <PaneHandle
          :size="leftWidth"
          label="Width of the settings"
          pane="left"
          :min="232"
          :max="360"
          @resize="ui.leftWidth = $event"
        />
      </aside>

      <main
        class="centre"
        :class="{ tight: stageMinHeight > 0, veiled: whatIf.isHiddenUntilSeek }"
        :style="{ gridTemplateRows: rows }"
      >
        <h1 v-if="ui.presenting" class="sr-only">Presentation</h1>
        <p v-if="run.session?.readOnly" class="read-only flex-row gap-2" role="status">
          <Eye class="icon" aria-hidden="true" /><span><strong>Read only.</strong> {{ run.session.readOnly }}</span>
        </p>
        <div v-else />
        <div
          id="stage"
          class="stage"
          :class="{
            violated: checks.undismissed.length > 0,
            past: run.past !== null && !lecture.isSlide,
            covered: isStageCovered,
          }"
        >
          <StageView />
          <component :is="deferred.StageNote" v-if="deferred !== null" />
        </div>
        <PaneHandle
          v-if="ui.lowerOpen && !isStageCovered"
          class="resize"
          :size="lowerHeight"
          label="Height of the lower panel"
          pane="below"
          :min="LOWER_MIN"
          :max="640"
          @resize="ui.lowerHeight = $event"
        />
        <component :is="deferred.LowerPanel" v-if="deferred !== null" class="lower" :class="{ full: isStageCovered }" />
        <div v-else class="lower blank" />
      </main>

      <aside v-if="column.shown" class="right blank" aria-label="Cluster state">
        <PaneHandle
          :size="rightWidth"
          label="Width of the panels"
          pane="right"
          :min="RIGHT_MIN"
          :max="520"
          @resize="ui.rightWidth = $event"
        />
        <component :is="deferred.SidePanel" v-if="deferred !== null" />
      </aside>

      <LectureBar v-if="lecture.isSlide" class="time" />
      <component :is="deferred.TimelineStrip" v-else-if="deferred !== null" class="time" />
      <div v-else class="time blank" />
    </div>

    <component :is="deferred.OpenDialog" v-if="deferred !== null && ui.dialog !== null" />
    <RecoveryCard v-if="deferred !== null && files.interrupted.length > 0 && !files.recoveryPostponed" />
    <PresentLayer v-if="ui.presenting" />
    <template v-if="deferred !== null">
      <component :is="deferred.ComparisonLayer" />
      <component :is="deferred.ToastList" />
      <component :is="deferred.ExplainTip" />
    </template>
  </TooltipProvider>
</template>

<style scoped>
/* A trace is played to its end before the window goes back to its question. */
.veiled > :is(.centre, .right) {
  opacity: 0;
}

.skip {
  position: fixed;
  z-index: var(--layer-toast);
  top: 8px;
  left: 8px;
}

.skip:not(:focus-visible) {
  transform: translateY(-200%);
}

.window {
  display: grid;
  grid-template: minmax(44px, auto) minmax(0, 1fr) auto / var(--columns);
  height: 100%;
}

.window.presenting {
  --size-s: 13px;

  grid-template-rows: minmax(0, 1fr) auto;
}

/* A lecture shows the controls of one part at a time: the one under the pointer, or the one that is in use. */
.lecturing :deep([data-controls]) {
  --wanted: 0;
}

.lecturing.pointed :deep([data-controls]:hover),
.lecturing.tabbed :deep([data-controls]:focus-within),
.lecturing :deep([data-controls]:has(input:focus, [aria-expanded='true'])) {
  --wanted: 1;
}

.lecturing :deep([data-control]) {
  opacity: var(--wanted);
  transition: opacity var(--fast) var(--ease);
}

.top,
.time {
  grid-column: 1 / -1;
}

.left,
.right {
  display: grid;
  grid-template-rows: minmax(0, 1fr);
  min-width: 0;
  min-height: 0;
}

.left {
  grid-template-columns: minmax(0, 1fr) 1px;
}

.right {
  grid-template-columns: 1px minmax(0, 1fr);
}

.settings {
  display: grid;
  grid-template: minmax(0, 1fr) / minmax(0, 1fr);
}

.blank {
  background: var(--surface);
}

/* Reserves the timeline's height, so the stage does not move when the timeline loads. */
.time.blank {
  height: 56px;
  border-top: 1px solid var(--line);
}

.top.blank {
  border-bottom: 1px solid var(--line);
}

.centre {
  position: relative;
  display: grid;
  min-width: 0;
  min-height: 0;
  overflow: clip;
}

.centre.veiled {
  opacity: 0;
}

.centre.tight {
  overflow: hidden auto;
}

.centre > * {
  grid-column: 1;
}

.resize {
  grid-row: 3;
}

.lower {
  grid-row: 4;
}

/*
 * The side panel and timeline get their own compositor layers, so the browser need not test them for overlap with stage
 * animations on every frame.
 */
.right,
.time {
  will-change: transform;
}

.full {
  z-index: 3;
  grid-row: 2 / -1;
}

/* Each packet is a compositor layer, which costs time on every frame even while covered. */
.covered :deep(:is(.air, .crowd, .ground)) {
  display: none;
}

.stage {
  grid-row: 2;
  position: relative;
  display: grid;
  container-type: size;
  overflow: hidden;
  min-width: 0;
  min-height: 0;
}

/* A border marks the stage while it shows the past or a violation. */
.stage.violated::after,
.stage.past::after {
  content: '';
  position: absolute;
  z-index: 2;
  inset: 0;
  box-shadow: inset 0 0 0 2px var(--danger);
  pointer-events: none;
}

.stage.past::after {
  box-shadow: inset 0 0 0 2px var(--past);
}

/* The invitation to drag would distract from a failure. */
.violated :deep(.hint) {
  visibility: hidden;
}

.read-only {
  padding: 6px var(--space-4);
  border-bottom: 1px solid var(--line);
  background: var(--warn-soft);
  color: var(--warn);
  font-size: var(--size-s);
}

.window.scrolls {
  position: relative;
  grid-template-rows: max-content minmax(600px, 1fr) max-content;
  overflow: hidden auto;
}

@media (max-width: 739px) {
  .window.scrolls {
    grid-template-columns: minmax(0, 1fr);
    grid-auto-rows: max(100%, 400px);
  }

  .left,
  .right {
    order: 1;
    grid-template-columns: minmax(0, 1fr);
    border-top: 1px solid var(--line);
  }

  :is(.left, .right) > [role='separator'] {
    display: none;
  }
}
</style>
