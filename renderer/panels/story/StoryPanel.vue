<script setup lang="ts">
/** The run's main events as grouped sentences. Clicking a sentence jumps to its moment. */
import { computed, onMounted, reactive, ref, shallowRef, watch } from 'vue';
import NodeText from '../../components/NodeText.vue';
import UiEmpty from '../../components/UiEmpty.vue';
import { inOwnFrame } from '../../animation-frames.ts';
import { carrierOf } from '../../../src/view/model/entries.ts';
import { countText } from '../../../src/view/model/moment-text.ts';
import { useSize } from '../../use-size.ts';
import { useHistory } from '../../stores/history.ts';
import { usePacketKinds } from '../../stores/packet-kinds.ts';
import { useRun } from '../../stores/run.ts';
import { useUi } from '../../stores/ui.ts';
import { throttledTogether } from '../../throttle.ts';
import { hasClickableTitle, latestGroupsToFill, withIncident, withoutVerdicts, type StoryGroup } from './groups.ts';
import { Story } from './story.ts';

/** The story's update interval, wall ms. It is longer at speeds too fast to read along. */
const EVERY_MS = 200;
const EVERY_FAST_MS = 600;
/** The update interval of the event count, which matches the timeline's. */
const COUNT_MS = 600;
/** In a panel shorter than this (px), the card and the story scroll together. */
const SHORT_PANEL_PX = 360;

const run = useRun();
const history = useHistory();
const kinds = usePacketKinds();
const ui = useUi();
/** `written` is the group's `v-memo` key: a group re-renders only if it changes. */
const groups = shallowRef<readonly (StoryGroup & { readonly written: string })[]>([]);
let story: Story | null = null;
const events = ref(0);
const count = throttledTogether<number>(
  (seq) => (seq < events.value ? 0 : run.updateInterval(COUNT_MS, COUNT_MS)),
  (seq) => (events.value = seq),
);
let read = 0;
const panel = ref<HTMLElement | null>(null);
const size = useSize(panel);
const reading = reactive({ pointer: false, focus: false, scrolled: false });
const isWhole = computed(
  () => !run.playing || size.value.height === 0 || reading.pointer || reading.focus || reading.scrolled,
);
/**
 * The groups to render: only the visible ones, unless the user is reading. The rest would cost memory and time in every
 * frame.
 */
const shown = computed(() => (isWhole.value ? groups.value : latestGroupsToFill(groups.value, size.value.height)));

function rebuild(): void {
  story = run.session === null ? null : new Story(run.protocol, run.face, kinds.hidden, run.session);
  read = run.rows.start;
  update();
}

function update(): void {
  if (story === null || run.world === null) return;
  const { rows, world } = run;
  const moment = run.past?.seq ?? Infinity;
  for (read = Math.max(read, rows.start); read < rows.end; read++) {
    const row = rows.at(read)!;
    if (row.event.seq >= moment) break;
    story.addRow(row, world);
  }
  count(world.seq);
  const all = withIncident(
    story.latestGroups(world.chosen.values(), (one) => carrierOf(world, one)),
    history.shownIncident,
  );
  const told = (run.withholds ? withoutVerdicts(all) : all).map((group) => ({ ...group, written: memoKeyOf(group) }));
  if (told.length === groups.value.length && told.every(({ written }, i) => written === groups.value[i]!.written))
    return;
  groups.value = told;
}

function memoKeyOf({ seq: first, title, lines, gap }: StoryGroup): string {
  return `${first} ${title} ${gap}\n${lines.map(({ seq, text }) => `${seq} ${text}`).join('\n')}`;
}

function timeText(us: number): string {
  const seconds = us / 1_000_000;
  return seconds < 60
    ? seconds.toFixed(2)
    : `${Math.floor(seconds / 60)}:${(seconds % 60).toFixed(1).padStart(4, '0')}`;
}

const updateThrottled = throttledTogether<null>(
  () => run.updateInterval(EVERY_MS, EVERY_FAST_MS),
  () => (run.fast ? inOwnFrame(update) : update()),
);
watch([() => run.world?.seq, () => run.playing, () => history.shownIncident], () => updateThrottled(null));
watch(() => run.withholds, update);
watch([() => run.session?.run, () => run.past, () => run.backfills, () => kinds.hidden], rebuild);
// A removed list fires no `pointerleave` or `focusout`.
watch(
  () => groups.value.length === 0,
  () => Object.assign(reading, { pointer: false, focus: false, scrolled: false }),
);
onMounted(rebuild);
</script>

<template>
  <div ref="panel" class="panel" :class="{ low: size.height > 0 && size.height < SHORT_PANEL_PX }">
    <h2 class="sr-only">Story</h2>
    <div class="head" :data-parts="groups.length">
      <span>{{ countText(events) }} {{ events === 1 ? 'event' : 'events' }}</span>
      <button type="button" class="button ghost" @click="ui.showBelow('log')">Show everything</button>
    </div>
    <UiEmpty
      v-if="groups.length === 0"
      :title="run.program === null ? 'Nothing has happened yet' : 'No faults or reports yet'"
      :text="
        run.program === null
          ? 'Requests, elections, faults and decisions appear here.'
          : 'Your requests and faults appear here. Events has every packet.'
      "
    />
    <div
      v-else
      class="story"
      :style="{ paddingBottom: `${ui.toastsHeight}px` }"
      role="group"
      tabindex="0"
      aria-label="What has happened"
      @pointerenter="reading.pointer = true"
      @pointerleave="reading.pointer = false"
      @focusin="reading.focus = true"
      @focusout="reading.focus = false"
      @scroll="reading.scrolled = ($event.target as HTMLElement).scrollTop < -1"
    >
      <ol :class="{ fast: run.fast && isWhole }" aria-label="Story">
        <li
          v-for="group in shown"
          :key="`${group.seq} ${group.title}`"
          v-memo="[group.written]"
          :class="group.tone"
          :style="group.node === null ? undefined : { '--of': `var(--node-${group.node})` }"
        >
          <div v-if="hasClickableTitle(group)" class="moment">
            <h3>
              <button type="button" aria-description="Shows this moment" @click="history.seek(group.seq + 1)">
                <NodeText :text="group.title" />
              </button>
            </h3>
            <time class="mono">{{ timeText(group.at) }}</time>
          </div>
          <h3 v-else><NodeText :text="group.title" /></h3>
          <button
            v-for="(line, i) in group.lines"
            :key="`${line.seq} ${line.slot ?? 0}`"
            type="button"
            class="line"
            :class="{ gap: i === group.gap }"
            :aria-description="`Shows this moment${i === group.gap ? '. Some earlier lines are omitted' : ''}`"
            @click="history.seek(line.seq + 1)"
          >
            <NodeText :text="line.text" /><time class="mono">{{ timeText(line.at) }}</time>
          </button>
        </li>
      </ol>
    </div>
  </div>
</template>

<style scoped>
.panel {
  display: flex;
  flex-direction: column;
  min-height: 0;
  height: 100%;
}

.head {
  display: flex;
  flex: none;
  align-items: center;
  justify-content: space-between;
  height: 48px;
  padding: 0 var(--space-3) 0 var(--space-5);
  color: var(--text-2);
}

/* The flex direction is reversed, so that the view stays at the end as the list grows. */
.story {
  display: flex;
  flex: 1;
  flex-direction: column-reverse;
  /* Without containment, any text change above would lay out the whole list twice to measure it. */
  contain: strict;
  min-height: 0;
  overflow-y: auto;
}

.low {
  overflow-y: auto;
}

.low :deep(.lesson) {
  max-height: none;
}

.low .story {
  min-height: calc(100% - 48px);
}

ol {
  flex: none;
  margin-bottom: auto;
  padding: 0 var(--space-4) var(--space-5) var(--space-5);
}

/*
 * Skips layout and paint for off-screen groups. It is used only in fast runs, because it adds work to every frame while
 * packets animate.
 */
.fast li {
  content-visibility: auto;
}

li {
  --of: var(--text-3);

  position: relative;
  contain: content;
  contain-intrinsic-height: auto 96px;
  overflow-clip-margin: 6px;
  padding: 0 0 20px 24px;
}

li:not(:last-child)::after {
  content: '';
  position: absolute;
  top: 22px;
  bottom: -2px;
  left: 5px;
  width: 1px;
  background: var(--line-strong);
}

li::before {
  content: '';
  position: absolute;
  top: 5px;
  left: 0;
  width: 11px;
  height: 11px;
  border-radius: 50%;
  background: var(--of);
}

.fault::before {
  border-radius: 2px;
  rotate: 45deg;
  scale: 0.85;
}

.chosen {
  --of: var(--chosen);
}

.chosen::before {
  box-shadow: 0 0 0 3px var(--chosen-soft);
}

.chosen h3 {
  color: var(--chosen-text);
}

.broken {
  --of: var(--danger);
}

.broken h3 {
  color: var(--danger);
}

h3 {
  font-size: 14px;
  font-weight: 650;
  line-height: 21px;
  overflow-wrap: anywhere;
}

.line,
.moment {
  display: grid;
  grid-template-columns: minmax(0, 1fr) auto;
  gap: var(--space-4);
  width: calc(100% + 12px);
  margin: 0 -6px;
  padding: 2px 6px;
  border: 0;
  border-radius: var(--radius-1);
  background: none;
  text-align: left;
  overflow-wrap: anywhere;
  user-select: text;
}

.line {
  position: relative;
  color: var(--text-2);
  font-size: var(--size-m);
  line-height: 19px;
}

.moment {
  align-items: baseline;
  padding-block: 0;
}

.moment button {
  width: 100%;
  padding: 0;
  border: 0;
  background: none;
  color: inherit;
  font: inherit;
  text-align: left;
  user-select: text;
}

.gap {
  margin-top: 16px;
}

.gap::before {
  content: '…' / '';
  position: absolute;
  top: -21px;
  left: 6px;
  color: var(--text-3);
}

.line:hover,
.moment:hover {
  background: var(--surface-2);
}

time {
  color: var(--text-3);
  font-size: var(--size-s);
}
</style>
