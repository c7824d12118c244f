<script setup lang="ts">
/** Every event that passes the filter. Scrolling up stops following; scrolling to the end or clicking Latest resumes. */
import { useVirtualizer } from '@tanstack/vue-virtual';
import { computed, nextTick, onUnmounted, ref, triggerRef, watch } from 'vue';
import type { LogRow } from '#view/text/log.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { countText } from '#view/model/moment-text.ts';
import { useTimeline } from '../../stores/time/timeline.ts';
import { useRun } from '../../stores/run.ts';
import { useSelection } from '../../stores/selection.ts';
import { useStage } from '../../stores/stage.ts';
import LatestButton from './LatestButton.vue';
import type { LogFilter, TextTest } from './log-filter.ts';
import { LogIndex } from './log-index.ts';
import LogRowView from './LogRowView.vue';
import { sentenceCache } from './sentences.ts';
import { useRowSelection } from './use-row-selection.ts';

const { filter, test, shown } = defineProps<{ filter: LogFilter; test: TextTest | null; shown: boolean }>();

const ROW_HEIGHT = 24;
/** The time budget for filtering rows in each animation frame, wall ms. */
const BUDGET_MS = 4;
/** A burst of more rows than this is unreadable, so it is rendered only every `BURST_EVERY_MS`. */
const BURST_ROWS = 16;
const BURST_EVERY_MS = 100;
/**
 * The position of a past moment in the list, as a fraction of its height. It is low, so that the preceding events are
 * visible.
 */
const MOMENT_AT = 0.7;

type RowPlace = 'before' | 'moment' | 'ahead';

const run = useRun();
const timeline = useTimeline();
const stage = useStage();
const selection = useSelection();
const sentenceOf = sentenceCache(() => run.protocol);

let index = new LogIndex(run.rows, sentenceOf, filter, test);

const list = ref<HTMLElement | null>(null);
const count = ref(0);
/** Incremented whenever the rows change, even if their count does not. */
const version = ref(0);
const following = ref(true);
/**
 * Whether the list's end has scrolled out of view since auto-scrolling stopped. If so, scrolling back to the end
 * resumes auto-scrolling.
 */
let leftEnd = false;
const unseen = ref(0);
const virtualizer = useVirtualizer(
  computed(() => ({
    count: count.value,
    getScrollElement: () => list.value,
    estimateSize: () => ROW_HEIGHT,
    overscan: 4,
  })),
);
const items = computed(() => virtualizer.value.getVirtualItems());
/** The list's scroll offset and height, px. */
const top = computed(() => virtualizer.value.scrollOffset ?? 0);
const height = computed(() => virtualizer.value.scrollRect?.height ?? 0);
let request: number | null = null;
let shownAt = 0;
/** The number of rows before the displayed moment, while the past is shown. */
const edge = ref(0);
/** The clicked row's offset from the top of the list, px. The row stays there after the jump to its moment. */
let anchor: number | null = null;
const marked = useRowSelection(() => index, version, sentenceOf);
const { rows: markedRows, label: copyLabel } = marked;

const visible = computed(() => {
  void version.value;
  // A new run empties `run.rows` in place. Its protocol must not be asked to decode the old run's rows.
  void run.protocol;
  const moment = run.past?.seq ?? Infinity;
  const rows: { at: number; position: number; row: LogRow; skipped: number; place: RowPlace }[] = [];
  for (const { index: at } of items.value) {
    const position = index.at(at);
    const row = position === undefined ? undefined : run.rows.at(position);
    if (position !== undefined && row !== undefined) {
      rows.push({
        at,
        position,
        row,
        skipped: skippedBefore(at, position, row),
        place: placeOf(row.event.seq, moment),
      });
    }
  }
  return rows;
});

const emptyText = computed(() => {
  void version.value;
  const { length } = run.rows;
  if (length === 0) return 'Events appear here, one sentence each.';
  if (length >= run.liveSeq) return 'No event matches this filter.';
  return `None of the ${countText(length)} ${run.past === null ? 'latest events' : 'events around this moment'} matches this filter. Use the timeline to see other events.`;
});

function placeOf(seq: number, moment: number): RowPlace {
  if (seq >= moment) return 'ahead';
  return seq === moment - 1 ? 'moment' : 'before';
}

/** Counts the events before this row that the window never received, because it could not keep up. */
function skippedBefore(at: number, position: number, row: LogRow): number {
  const before = index.at(at - 1);
  const earlier = before === undefined ? undefined : run.rows.at(before);
  if (before === undefined || earlier === undefined) return 0;
  return row.event.seq - earlier.event.seq - (position - before);
}

/**
 * Renders the rows at `offset` before the list scrolls there, since the scroll event would come a frame late.
 * @returns `offset`, clamped to the scroll range
 */
function drawAt(offset: number): number {
  virtualizer.value.scrollOffset = Math.max(0, Math.min(offset, count.value * ROW_HEIGHT - height.value));
  triggerRef(virtualizer);
  return top.value;
}

function advance(): void {
  request = null;
  const wall = performance.now();
  const before = index.length;
  const { dropped, prepended } = index.advance(BUDGET_MS, () => performance.now());
  const added = index.length - before + dropped - prepended;
  if (following.value && added > BURST_ROWS && wall - shownAt < BURST_EVERY_MS) return advanceSoon();
  shownAt = wall;
  count.value = index.length;
  version.value++;
  if (following.value) {
    drawAt(Infinity);
    void nextTick(scrollToEnd);
  } else {
    unseen.value += added;
    if (added > 0) leftEnd = true;
    // Keep the visible rows in place.
    if (list.value !== null && prepended !== dropped) list.value.scrollTop += (prepended - dropped) * ROW_HEIGHT;
  }
  if (index.pending) advanceSoon();
}

/**
 * Rebuilds the list around a past moment.
 * @param same whether the moment is unchanged, which keeps the scroll position
 */
function showMoment(moment: number, same: boolean): void {
  const element = list.value;
  const offset = same ? edge.value * ROW_HEIGHT - top.value : (anchor ?? Math.round(height.value * MOMENT_AT));
  // The event that the user jumped to is listed even if the filter excludes it.
  index = new LogIndex(run.rows, sentenceOf, filter, test, moment - 1);
  index.advance(Infinity, () => 0);
  count.value = index.length;
  version.value++;
  following.value = leftEnd = false;
  edge.value = index.countBefore(moment);
  const drawn = drawAt(edge.value * ROW_HEIGHT - offset);
  void nextTick(() => element !== null && (element.scrollTop = drawn));
}

function showLive(): void {
  anchor = null;
  index = new LogIndex(run.rows, sentenceOf, filter, test);
  follow();
  advanceSoon();
}

function advanceSoon(): void {
  request ??= requestAnimationFrame(advance);
}

function scrollToEnd(): void {
  if (list.value !== null) list.value.scrollTop = list.value.scrollHeight;
}

function follow(): void {
  following.value = true;
  unseen.value = 0;
  scrollToEnd();
}

function scrolled(): void {
  const element = list.value;
  if (element === null) return;
  const atEnd = element.scrollHeight - element.scrollTop - element.clientHeight < ROW_HEIGHT;
  if (following.value) return;
  if (run.past !== null) return;
  // Resume following only after the list has left its end: the scroll event of our last automatic scroll can arrive
  // after the user has started to scroll up.
  if (!atEnd) leftEnd = true;
  else if (leftEnd) follow();
}

/** Uses the wheel event, because scroll events also come from our own scrolling. */
function onWheel(event: WheelEvent): void {
  if (event.deltaY < 0) stopFollowing();
}

function stopFollowing(): void {
  if (!following.value || list.value === null || list.value.scrollHeight <= list.value.clientHeight) return;
  following.value = false;
  leftEnd = false;
}

function markMore(by: -1 | 1): void {
  const at = marked.markMore(by, items.value.at(-1)?.index ?? -1);
  const element = list.value;
  if (at === null || element === null) return;
  element.scrollTop = Math.max(
    (at + 1) * ROW_HEIGHT - element.clientHeight,
    Math.min(at * ROW_HEIGHT, element.scrollTop),
  );
}

function onKeydown(event: KeyboardEvent): void {
  const arrow = { ArrowUp: -1, ArrowDown: 1 }[event.key] as -1 | 1 | undefined;
  if (event.shiftKey && arrow !== undefined) {
    event.preventDefault();
    stopFollowing();
    return markMore(arrow);
  }
  if (event.key === 'Escape' && markedRows.value !== null) {
    event.stopPropagation();
    marked.clear();
  }
  if (['ArrowUp', 'PageUp', 'Home'].includes(event.key)) stopFollowing();
  if (event.key === 'End' && run.past === null) follow();
}

/** Stops following when the user presses the scroll bar, which lies beyond `clientWidth`. */
function onPointerDown(event: PointerEvent): void {
  const element = list.value;
  if (element !== null && event.offsetX > element.clientWidth) stopFollowing();
}

function subjectOf({ event, nodes }: LogRow): NodeId | null {
  return 'node' in event ? event.node : (nodes[0] ?? null);
}

function select(row: LogRow, at: number, pointer: MouseEvent): void {
  if (pointer.shiftKey) {
    stopFollowing();
    return marked.markTo(row.event.seq);
  }
  marked.clear(row.event.seq);
  // Keep the clicked row under the pointer.
  anchor = (at + 1) * ROW_HEIGHT - top.value;
  timeline.seek(row.event.seq + 1);
  selection.selectNode(subjectOf(row));
  if (row.event.type === 'chosen' || row.event.type === 'decided') selection.selectSlot(row.event.slot);
}

function showPacket(row: LogRow, pointer: MouseEvent): void {
  const { event } = row;
  if (!('packet' in event)) return;
  pointer.preventDefault();
  stage.openPacket(event.packet, { x: pointer.clientX, y: pointer.clientY }, sentenceOf(row));
}

watch([() => filter, () => test], () => {
  if (run.past !== null) return showMoment(run.past.seq, true);
  index.setFilter(filter, test);
  follow();
  advanceSoon();
});
watch([() => run.past, () => run.session?.run, () => run.horizon], ([past], [before]) => {
  if (past === null) showLive();
  else showMoment(past.seq, past.seq === before?.seq);
});
// A hidden list does no filtering, and catches up when it is shown.
watch([() => run.world?.seq, () => run.backfills, () => shown], () => shown && run.past === null && advanceSoon());
// A hidden list cannot scroll, so restore the position once it has a height. A list that follows new events also stays
// at its end when resized.
watch(height, (now, before) => {
  if (now === 0 || (before > 0 && !following.value)) return;
  if (run.past !== null) return showMoment(run.past.seq, false);
  drawAt(following.value ? Infinity : (list.value?.scrollTop ?? 0));
  if (following.value) void nextTick(scrollToEnd);
});
advanceSoon();
onUnmounted(() => request !== null && cancelAnimationFrame(request));

defineExpose({ copy: marked.copyRows, copyLabel });
</script>

<template>
  <div class="body">
    <div
      ref="list"
      class="list"
      tabindex="0"
      role="list"
      aria-label="Events"
      @scroll="scrolled"
      @wheel.passive="onWheel"
      @keydown="onKeydown"
      @copy="marked.copy"
      @pointerdown="onPointerDown"
    >
      <div class="sizer" role="presentation" :style="{ height: `${count * ROW_HEIGHT}px` }">
        <div
          v-for="{ at, position, row, skipped, place } in visible"
          :key="position"
          class="place"
          role="presentation"
          :class="[
            place,
            {
              marked: markedRows !== null && at >= markedRows.from && at < markedRows.until,
              gap: skipped > 0,
              edge: run.past !== null && at === edge - 1,
            },
          ]"
          :title="
            skipped > 0 ? `${skipped.toLocaleString('en')} events before this one came too fast to be shown` : undefined
          "
          :style="{ transform: `translateY(${at * ROW_HEIGHT}px)` }"
        >
          <LogRowView
            :row="row"
            :selected="selection.node !== null && subjectOf(row) === selection.node"
            :moment="place === 'moment'"
            @select="(pointer) => select(row, at, pointer)"
            @packet="(pointer) => showPacket(row, pointer)"
          />
        </div>
      </div>
    </div>
    <p v-if="count === 0" class="nothing">{{ emptyText }}</p>
    <LatestButton v-if="!following && run.past === null" :unseen="unseen" @click="follow" />
  </div>
</template>

<style scoped>
.body {
  position: relative;
  min-height: 0;
}

.list {
  height: 100%;
  overflow: auto;
  overflow-anchor: none;
  contain: strict;
}

.list:focus-visible {
  outline-offset: -2px;
}

.sizer {
  position: relative;
}

/* Rows have one height, so a long sentence scrolls sideways. */
.place {
  position: absolute;
  width: max-content;
  min-width: 100%;
}

/* Events after the displayed moment: dimmed but readable. */
.ahead {
  background: var(--surface-2);
}

.ahead :deep(:is(.sentence, .node, .word)) {
  color: var(--text-3) !important;
  font-weight: 400;
}

.ahead :deep(.glyph) {
  opacity: 0.5;
}

.marked :deep(.row) {
  background: var(--accent-soft);
}

.edge::after {
  content: '';
  position: absolute;
  inset: auto 0 -1px;
  z-index: 1;
  height: 2px;
  background: var(--past);
  pointer-events: none;
}

.gap::before {
  content: '';
  position: absolute;
  inset: -1px 0 auto;
  border-top: 1px dashed var(--warn);
}

.nothing {
  position: absolute;
  inset: var(--space-6) 0 auto;
  color: var(--text-2);
  text-align: center;
}
</style>
