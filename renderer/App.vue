<script setup lang="ts">
/** The window's layout: top bar, stage, timeline and side panels. Settings and wide panels load on demand. */
import { Eye } from '@lucide/vue';
import { TooltipProvider } from 'reka-ui';
import { computed, nextTick, onMounted, onUnmounted, shallowRef, watch } from 'vue';
import { mainMessages } from '../src/contract/index.ts';
import { useActions } from './actions.ts';
import PaneHandle from './components/PaneHandle.vue';
import { painted } from './animation-frames.ts';
import { useKeyboard } from './keyboard.ts';
import { menuOverrideFor } from './menu.ts';
import { onDemand } from './on-demand.ts';
import { placeLogs } from './panels/slots/logs-placement.ts';
import { stableObject } from './stable.ts';
import StageView from './stage/StageView.vue';
import { useChecks } from './stores/checks.ts';
import { useFiles } from './stores/files.ts';
import { useLesson } from './stores/lesson.ts';
import { useNotes } from './stores/notes.ts';
import { useRun } from './stores/run.ts';
import { mediaQuery } from './stores/persisted-ref.ts';
import { useStage } from './stores/stage.ts';
import { defaultPaneSizes, LEFT_MIN, RIGHT_MIN, useUi } from './stores/ui.ts';
import { useWhy } from './stores/why.ts';
import { monoLoaded } from './tokens.ts';
import { useSize } from './use-size.ts';

const ChallengeCard = onDemand(() => import('./learn/ChallengeCard.vue'));
const LessonPanel = onDemand(() => import('./learn/LessonPanel.vue'));
const PresentLayer = onDemand(() => import('./stage/PresentLayer.vue'));
const RecoveryCard = onDemand(() => import('./dialogs/RecoveryCard.vue'));
const ServerLogs = onDemand(() => import('./panels/slots/ServerLogs.vue'));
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
const why = useWhy();
const lesson = useLesson();
const actions = useActions();
const notes = useNotes();

/** Height of the lower panel in a short window, px, until the user resizes it. */
const LOG_LOW = 160;
const LOG_MIN = 120;
const logHeight = computed({
  get: () => (ui.low && ui.logHeight === defaultPaneSizes.log ? LOG_LOW : ui.logHeight),
  set: (height) => (ui.logHeight = height),
});
const hasLeft = computed(() => ui.settingsOpen && !ui.presenting);
const hasRight = computed(() => (ui.presenting ? why.question !== null : ui.sideOpen));
const challenge = computed(() => run.session?.header.challenge);
const hasExercise = computed(() => lesson.shown || challenge.value !== undefined);
const hasLesson = computed(() => !ui.presenting && ui.lessonWidth > 0 && Boolean(run.session?.about));
const rightColumn = computed(() =>
  hasRight.value || hasExercise.value ? ` ${ui.rightWidth}px` : hasLesson.value ? ` ${ui.lessonWidth}px` : '',
);
const columns = computed(
  () => `${hasLeft.value ? `min(${ui.leftWidth}px, 34%) ` : ''}minmax(0, 1fr)${rightColumn.value}`,
);
/** The lower panel shrinks to give the islands this height, px. If that is not enough, the column scrolls. */
const stageMinHeight = computed(() => (ui.presenting || (ui.logOpen && ui.lowerFull) ? 0 : stage.leastHeight));
const timeRow = shallowRef<HTMLElement | null>(null);
const timeSize = useSize(timeRow);
const centre = shallowRef<HTMLElement | null>(null);
const centreSize = useSize(centre);
const logs = stableObject(() => {
  const hasLower = ui.logOpen && !ui.presenting;
  if (!run.hasLogs || !ui.logsShown || run.nodes.length === 0 || (hasLower && ui.lowerFull)) return null;
  const { width, height } = centreSize.value;
  const lower = hasLower ? Math.min(logHeight.value, 0.6 * height) : 0;
  // `offsetWidth` includes the scrollbar, so the width does not depend on where the logs are placed.
  const room = { width: centre.value?.offsetWidth || width, height: height - timeSize.value.height - lower };
  return placeLogs(room, run.nodes.length, !ui.presenting, notes.shown !== null);
});
const logsBelow = computed(() => (logs.value?.side === 'below' ? logs.value.height : 0));
const logsBeside = computed(() => (logs.value?.side === 'right' ? logs.value.width : 0));
const rows = computed(
  () =>
    `auto minmax(${stageMinHeight.value + logsBelow.value}px, 1fr) ${ui.logOpen && !ui.presenting ? `1px minmax(${LOG_MIN}px, min(${logHeight.value}px, 60%)) ` : ''}max-content`,
);

/** On a small screen at a large zoom, the stage keeps its minimum size and the window scrolls. */
const isTiny = mediaQuery('(max-width: 739px), (max-height: 429px)');
const isTinyWithPanel = mediaQuery('(max-height: 529px)');
const scrolls = computed(() => !ui.presenting && (isTiny.value || (isTinyWithPanel.value && ui.logOpen)));
const whole = shallowRef<HTMLElement | null>(null);
watch(
  () => ui.logOpen && ui.lowerTab,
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
 * because the node threads have not started yet.
 */
const deferred = shallowRef<typeof import('./deferred-components.ts') | null>(null);
onMounted(async () => {
  await props.begun;
  await painted();
  [deferred.value] = await Promise.all([import('./deferred-components.ts'), monoLoaded()]);
  await nextTick();
  emit('built');
  void files.loadRecent();
  void files.showHistory();
});

useKeyboard();

watch(
  () => checks.undismissed.length > 0,
  (violated) => violated && !lesson.shown && !ui.sideOpen && (ui.sideOpen = true),
);

function focusStage(): void {
  document.querySelector<HTMLElement>('[data-node][tabindex="0"]')?.focus();
}

const unsubscribe = window.synod.on('menu', (message) => {
  const id = mainMessages.menu.safeParse(message);
  if (!id.success) return;
  const taken = menuOverrideFor(id.data);
  if (taken === undefined) actions.perform(id.data);
  else taken();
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
      :class="{ presenting: ui.presenting, scrolls, 'in-lesson': lesson.shown }"
      :inert="ui.covered"
      :style="{ '--columns': columns, '--lower': `${ui.logOpen ? logHeight : 0}px` }"
    >
      <component :is="deferred.TopBar" v-if="deferred !== null && !ui.presenting" class="top" />
      <div v-else-if="!ui.presenting" class="top blank" />

      <aside v-if="hasLeft" class="left" aria-label="Settings">
        <div class="settings blank"><SettingsColumn v-if="deferred !== null" /></div>
        <PaneHandle
          v-model="ui.leftWidth"
          label="Width of the settings"
          pane="left"
          :min="LEFT_MIN"
          :max="360"
          :first="defaultPaneSizes.left"
        />
      </aside>

      <main ref="centre" class="centre" :class="{ tight: stageMinHeight > 0 }" :style="{ gridTemplateRows: rows }">
        <h1 v-if="ui.presenting" class="sr-only">Presentation</h1>
        <p v-if="run.session?.readOnly" class="read-only" role="status">
          <Eye class="icon" aria-hidden="true" /><span><strong>Read only.</strong> {{ run.session.readOnly }}</span>
        </p>
        <div v-else />
        <div
          id="stage"
          class="stage"
          :style="{ margin: `0 ${logsBeside}px ${logsBelow}px 0` }"
          :class="{
            violated: checks.undismissed.length > 0,
            past: run.past !== null,
            covered: ui.lowerFull && ui.logOpen && !ui.presenting,
          }"
        >
          <StageView />
          <component :is="deferred.NoteCard" v-if="deferred !== null" />
        </div>
        <div
          v-if="logs !== null"
          class="logs blank"
          :style="logsBelow > 0 ? { height: `${logsBelow}px` } : { width: `${logsBeside}px` }"
        >
          <ServerLogs v-if="deferred !== null" :key="run.protocol.name" :place="logs" />
        </div>
        <PaneHandle
          v-if="ui.logOpen && !ui.presenting && !ui.lowerFull"
          v-model="logHeight"
          class="resize"
          label="Height of the lower panel"
          pane="below"
          :min="LOG_MIN"
          :max="640"
          :first="defaultPaneSizes.log"
        />
        <component
          :is="deferred.LowerPanel"
          v-if="deferred !== null"
          v-show="ui.logOpen && !ui.presenting"
          class="lower"
          :class="{ full: ui.lowerFull }"
        />
        <div ref="timeRow" class="time-row" />
        <component :is="deferred.TimelineStrip" v-if="deferred !== null" class="time" />
        <div v-else class="time blank" />
      </main>

      <aside v-if="hasRight || hasExercise" class="right" :class="{ taught: hasExercise }" aria-label="Cluster state">
        <PaneHandle
          v-model="ui.rightWidth"
          label="Width of the panels"
          pane="right"
          :min="RIGHT_MIN"
          :max="520"
          :first="defaultPaneSizes.right"
        />
        <LessonPanel v-if="lesson.shown && lesson.view !== null" :view="lesson.view" />
        <ChallengeCard v-else-if="challenge !== undefined" :challenge="challenge" />
        <component :is="deferred.SidePanel" v-if="deferred !== null && hasRight" />
        <div v-else class="blank" />
      </aside>
      <aside v-else-if="hasLesson" class="right scenario blank" aria-label="Scenario">
        <component :is="deferred.ScenarioCard" v-if="deferred !== null" alone />
      </aside>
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
  grid-template: minmax(48px, auto) minmax(0, 1fr) / var(--columns);
  height: 100%;
}

.window.presenting {
  --size-s: 13px;
  --size-xs: 13px;

  grid-template-rows: minmax(0, 1fr);
}

.top {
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

/* A lesson takes the height that it needs, above the panels. */
.right.taught {
  grid-template-rows: minmax(0, max-content) 1fr;
}

.taught > [role='separator'] {
  grid-row: 1 / -1;
}

.taught > .side {
  min-height: min(200px, 30vh);
  border-top: 1px solid var(--line-strong);
  overflow: hidden auto;
}

.scenario {
  grid-template-columns: minmax(0, 1fr);
  border-left: 1px solid var(--line);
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
  height: 73px;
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

.centre.tight {
  overflow: hidden auto;
}

.centre > * {
  grid-column: 1;
}

.logs {
  display: grid;
  grid-row: 2;
  grid-template: minmax(0, 1fr) / minmax(0, 1fr);
  place-self: end;
  width: 100%;
  height: 100%;
  contain: size;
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
  grid-row: 2 / -2;
}

/* Each packet is a compositor layer, which costs time on every frame even while covered. */
.covered :deep(:is(.air, .crowd, .ground)) {
  display: none;
}

.time,
.time-row {
  grid-row: -2;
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

.read-only {
  display: flex;
  gap: var(--space-2);
  align-items: center;
  padding: 6px var(--space-4);
  border-bottom: 1px solid var(--line);
  background: var(--warn-soft);
  color: var(--warn);
  font-size: var(--size-s);
}

.window.scrolls {
  position: relative;
  grid-template-rows: max-content minmax(calc(500px + var(--lower)), 1fr);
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

<style>
.presenting .node:not(.down) .roles {
  display: none;
}

.presenting .stage .node :is(.badge, .standing, .fault, .chip) {
  height: auto;
  font-size: 13px;
  line-height: 18px;
}

.presenting .stage .node :is(.how, .plate:not(.wish), .quorums i),
.presenting .stage:not(.form-full) .node .wanted {
  font-size: 13px;
  line-height: 16px;
}

.presenting .stage.form-small .node .row {
  max-width: 68px;
}

.presenting .stage.form-medium .node .how {
  max-width: 104px;
}

.presenting .stage .node .worn,
.presenting .stage .node.client .label {
  font-size: 13px;
}

.presenting .stage .node .label {
  font-size: clamp(13px, calc(var(--r) * 0.5), 19px);
}
</style>
