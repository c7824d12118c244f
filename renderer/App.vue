<script setup lang="ts">
/**
 * The window's frame: the stage above the lower panel, the side and the task at the right, and two bars. In a compact
 * window, all but the stage and the bars share one sheet.
 */
import { Eye } from '@lucide/vue';
import { TooltipProvider } from 'reka-ui';
import { computed, nextTick, onMounted, onUnmounted, shallowRef } from 'vue';
import { useMenuBar } from './actions/menu-bar.ts';
import PaneHandle from './components/PaneHandle.vue';
import { painted } from './lib/animation-frames.ts';
import { useKeyboard } from './actions/keyboard.ts';
import { onDemand } from './lib/on-demand.ts';
import { preferredRowsHeight } from '#view/stage/rows/placed-rows.ts';
import StageView from './stage/StageView.vue';
import { useChecks } from './stores/checks.ts';
import { useColumn } from './stores/column.ts';
import { useFiles } from './stores/files.ts';
import { useLecture } from './stores/lecture.ts';
import { useNotes } from './stores/notes.ts';
import { useRun } from './stores/run.ts';
import { useStage } from './stores/stage.ts';
import { useUi } from './stores/ui.ts';
import { useWhatIf } from './stores/what-if.ts';
import { monoLoaded } from './lib/tokens.ts';
import { useSize } from './lib/use-size.ts';
import { isTouch } from './lib/pointer.ts';
import { beginFeatures, featureParts, loadFeatureParts, useFeatureStores } from './lib/installed-features.ts';
import { useShownLesson } from './stores/shown-lesson.ts';

const PresentLayer = onDemand(() => import('./stage/PresentLayer.vue'));
const LectureBar = onDemand(() => import('./panels/timeline/LectureBar.vue'));
const RecoveryCard = onDemand(() => import('./dialogs/RecoveryCard.vue'));

const props = defineProps<{
  /** Resolves once the initial run is known. */
  begun?: Promise<void>;
}>();
/** `built` is emitted once the whole window has rendered. */
const emit = defineEmits<{ built: [] }>();

const run = useRun();
const lesson = useShownLesson();
const ui = useUi();
const stage = useStage();
const files = useFiles();
const checks = useChecks();
const notes = useNotes();
const column = useColumn();
const featureStores = useFeatureStores();
const lecture = useLecture();
const whatIf = useWhatIf();

/** Sizes, px. */
const RIGHT_MIN = 300;
const TABS_HEIGHT = 36;
const LOWER_MIN = 120;
const STAGE_MIN = 240;
const BARS_HEIGHT = 90;

const whole = shallowRef<HTMLElement | null>(null);
const size = useSize(whole);
const height = computed(() => size.value.height || window.innerHeight);
const rightWidth = computed(() => {
  const share = column.card === null || column.hasSide ? 0.22 : 0.26;
  const width = size.value.width || window.innerWidth;
  return ui.rightWidth || Math.round(Math.min(380, Math.max(RIGHT_MIN, share * width)));
});
const sheetMax = computed(() => Math.max(LOWER_MIN, height.value - BARS_HEIGHT - STAGE_MIN));
const sheetHeight = computed(() => Math.min(sheetMax.value, ui.sheetHeight || Math.round(0.44 * height.value)));
const lengths = computed(() => ({
  '--column': `min(${rightWidth.value}px, ${column.hasSide && column.card !== null ? 30 : 55}vw)`,
  '--stage': `${height.value - BARS_HEIGHT - sheetHeight.value}px`,
}));
const columns = computed(() => {
  const side = { part: 'side', label: ui.settingsOpen ? 'Settings' : 'Cluster state', panel: 'SidePanel' } as const;
  const task = { part: 'task', label: 'Task', panel: 'TaskPanel' } as const;
  return [...(column.hasSide ? [side] : []), ...(column.card === null ? [] : [task])];
});
const isInSight = (part: typeof column.sheet): boolean => column.sheet === null || column.sheet === part;

const tabsHeight = computed(() => (ui.presenting ? 0 : TABS_HEIGHT));
/** Every view gets the same height, so that the stage keeps its size. Few rows would leave the others too little. */
const lowerHeight = computed(() => {
  const rows = preferredRowsHeight(
    Math.max(ui.presenting ? 1 : 5, run.nodes.length),
    !run.protocol.leaders && run.face.phases !== undefined,
  );
  return ui.lowerHeight || Math.max(tabsHeight.value + rows, ui.presenting ? 0 : Math.round(0.3 * height.value));
});
const hasLower = computed(() => !lesson.hides('table'));
const isStageCovered = computed(
  () => hasLower.value && ui.lowerOpen && ui.lowerFull && !ui.presenting && isInSight('lower'),
);
/** The lower part shrinks to give the islands this height, px. */
const stageMinHeight = computed(() => (ui.presenting || isStageCovered.value ? 0 : stage.leastHeight));
const rows = computed(() => {
  const most = `min(${lowerHeight.value}px, ${ui.lowerHeight > 0 ? 65 : 46}%)`;
  const lower = ui.lowerOpen ? `minmax(${tabsHeight.value}px, ${most})` : `${tabsHeight.value}px`;
  return `auto minmax(min(${stageMinHeight.value}px, 65%), 1fr) ${hasLower.value ? `1px ${lower}` : '0 0'} auto`;
});

/**
 * The components around the stage, loaded after the stage's first paint. Mounting them cannot stall an animation,
 * because the run has not started yet.
 */
const deferred = shallowRef<typeof import('./deferred-components.ts') | null>(null);
onMounted(async () => {
  await props.begun;
  beginFeatures(featureStores);
  await painted();
  [deferred.value] = await Promise.all([import('./deferred-components.ts'), loadFeatureParts(), monoLoaded()]);
  await nextTick();
  emit('built');
  void files.loadRecent();
  void files.showHistory();
});

const { tabbed } = useKeyboard();

function focusStage(): void {
  document.querySelector<HTMLElement>('[data-node][tabindex="0"]')?.focus();
}

useMenuBar();
onUnmounted(() => run.detach());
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
        touched: isTouch,
        pointed: lecture.isPointing,
        tabbed,
        compact: ui.compact,
        full: isStageCovered,
        veiled: notes.isPastQuestion,
        bare: lesson.isBare,
        'in-lesson': column.card === 'lesson',
      }"
      :inert="ui.covered"
      :style="lengths"
    >
      <template v-if="deferred !== null && !ui.presenting && lesson.hides('toolbar')">
        <component :is="part" v-for="(part, i) in featureParts('lessonBar')" :key="i" class="top" />
      </template>
      <component :is="deferred.TopBar" v-else-if="deferred !== null && !ui.presenting" class="top" />
      <div v-else-if="!ui.presenting" class="top blank" />

      <main class="centre" :class="{ veiled: whatIf.isHiddenUntilSeek }" :style="{ gridTemplateRows: rows }">
        <h1 v-if="ui.presenting" class="sr-only">Presentation</h1>
        <p v-if="run.session?.readOnly" class="read-only flex-row gap-2" role="status">
          <Eye class="icon" aria-hidden="true" /><span><strong>Read only.</strong> {{ run.session.readOnly }}</span>
        </p>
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
          v-if="hasLower && ui.lowerOpen && !isStageCovered && !ui.compact"
          class="resize"
          :size="lowerHeight"
          label="Height of the lower panel"
          pane="below"
          :min="LOWER_MIN"
          :max="640"
          @resize="ui.lowerHeight = $event"
        />
        <div v-if="ui.compact && !lesson.isBare" class="sheet-tabs flex-row flex-wrap blank">
          <PaneHandle
            class="grip"
            :size="sheetHeight"
            label="Height of the sheet"
            pane="sheet"
            :min="LOWER_MIN"
            :max="sheetMax"
            @resize="ui.sheetHeight = $event"
          />
          <component :is="deferred.LowerTabs" v-if="deferred !== null" />
        </div>
        <template v-if="deferred !== null">
          <component :is="deferred.LowerPanel" v-if="hasLower" v-show="isInSight('lower')" class="lower" />
          <component :is="deferred.ToastList" class="notices">
            <template v-if="files.interrupted.length > 0 && !files.recoveryPostponed" #default
              ><RecoveryCard
            /></template>
          </component>
        </template>
        <div v-else-if="hasLower" class="lower blank" />
      </main>

      <aside
        v-for="{ part, label, panel } in columns"
        v-show="isInSight(part)"
        :key="part"
        class="right blank"
        :data-part="part"
        :aria-label="label"
      >
        <PaneHandle
          v-if="!ui.compact && !lesson.isBare && part === columns[0]!.part"
          :size="rightWidth"
          label="Width of the panels"
          pane="right"
          :min="RIGHT_MIN"
          :max="520"
          @resize="ui.rightWidth = $event"
        />
        <hr v-else />
        <component :is="deferred[panel]" v-if="deferred !== null" />
      </aside>

      <LectureBar v-if="lecture.isSlide" class="time" />
      <template v-else-if="!lesson.hides('timeline')">
        <component :is="deferred.TimelineStrip" v-if="deferred !== null" class="time" />
        <div v-else class="time blank" />
      </template>
    </div>

    <component :is="deferred.OpenDialog" v-if="deferred !== null && ui.dialog !== null" />
    <PresentLayer v-if="ui.presenting" />
    <template v-if="deferred !== null">
      <component :is="part" v-for="(part, i) in featureParts('layer')" :key="i" />
      <component :is="deferred.ExplainTip" />
    </template>
  </TooltipProvider>
</template>

<style scoped>
/* A trace is played to its end before the window goes back to its question. */
.veiled > .right,
.veiled > .centre > *,
.centre.veiled > * {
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
  grid-template: auto minmax(0, 1fr) auto / minmax(0, 1fr) auto auto;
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

.lecturing:is(.touched, .compact) :deep([data-controls]),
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

.right {
  display: grid;
  grid-template: minmax(0, 1fr) / 1px minmax(0, 1fr);
  width: var(--column);
  min-height: 0;
}

hr {
  margin: 0;
  border: 0;
  background: var(--line);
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
  height: 44px;
  border-bottom: 1px solid var(--line);
}

.centre {
  position: relative;
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  min-width: 0;
  min-height: 0;
  overflow: clip;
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

.full .lower {
  z-index: 3;
  grid-row: 2 / 5;
}

.notices {
  grid-row: 5;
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

/* The parts keep their elements and only change places, so that turning a phone loses no state. */
.window.compact {
  grid-template:
    'top' auto
    'lock' auto
    'stage' var(--stage)
    'tabs' auto
    'sheet' minmax(0, 1fr)
    'notices' auto
    'time' auto / minmax(0, 1fr);
}

.compact .centre {
  display: contents;
}

.compact .read-only {
  grid-area: lock;
}

.compact #stage {
  grid-area: stage;
}

.compact .notices {
  grid-area: notices;
  max-height: 15vh;
}

.compact .sheet-tabs {
  grid-area: tabs;
  padding: 0 var(--space-1);
  border-bottom: 1px solid var(--line);
}

.compact :is(.lower, .right) {
  grid-area: sheet;
  grid-template-columns: 0 minmax(0, 1fr);
  width: auto;
}

.compact .time {
  grid-area: time;
}

.compact.full #stage {
  display: none;
}

.window.compact.full {
  grid-template: 'top' auto 'lock' auto 'tabs' auto 'sheet' minmax(0, 1fr) 'notices' auto 'time' auto / minmax(0, 1fr);
}

/* A low window has the sheet beside the stage, at nearly its full height. */
@media (max-height: 479px) and (min-width: 480px) {
  .window.compact {
    grid-template:
      'top tabs' auto
      'lock sheet' auto
      'stage sheet' minmax(0, 1fr)
      'stage notices' auto
      'time notices' auto / minmax(0, 1fr) clamp(204px, 100% - 340px, clamp(320px, 42%, 440px));
  }

  .compact .top {
    grid-area: top;
  }

  .compact:not(.full, :has(.notices > *)) :is(.lower, .right) {
    grid-row-end: -1;
  }

  .compact .notices {
    max-height: 24vh;
  }

  .grip {
    display: none;
  }
}

/* A lesson without panels has its card below the stage. The card's row is high enough that the stage rarely moves. */
.window.window.bare {
  grid-template:
    'top' auto
    'lock' auto
    'stage' minmax(0, 1fr)
    'notices' auto
    'sheet' auto
    'time' auto / minmax(0, 1fr);
  background: var(--sea);
}

.bare .centre {
  display: contents;
}

.bare .read-only {
  grid-area: lock;
}

.bare #stage {
  grid-area: stage;
  justify-self: center;
  width: min(100%, 1200px);
}

.bare .notices {
  grid-area: notices;
}

.bare .time {
  grid-area: time;
}

.window.bare .right {
  grid-area: sheet;
  grid-template: minmax(0, max-content) / 0 minmax(0, 1fr);
  justify-self: center;
  width: min(100%, 800px);
  min-height: min(41vh, 330px);
  max-height: 60vh;
  padding: var(--space-2) var(--space-2) var(--space-3);
  background: none;
}

.window.bare.compact .right {
  min-height: min(50vh, 360px);
  padding: var(--space-1) var(--space-2) var(--space-2);
}

@media (max-height: 479px) and (min-width: 480px) {
  .window.window.bare {
    grid-template: 'top top' auto 'lock sheet' auto 'stage sheet' minmax(
        0,
        1fr
      ) 'notices sheet' auto 'time time' auto / minmax(0, 1fr) 46%;
  }

  .window.bare .top {
    grid-area: top;
  }

  .window.window.bare.compact .right {
    grid-area: sheet;
    min-height: 0;
    max-height: none;
  }
}
</style>
