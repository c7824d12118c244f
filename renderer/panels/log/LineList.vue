<script setup lang="ts">
/** The lines of one node's log, or of all. It follows the run until the user scrolls, and marks the moment in the past. */
import { computed, onMounted, ref, watch } from 'vue';
import { nameOf, type NodeId } from '#protocols/kit/protocol.ts';
import { capital } from '#util/format.ts';
import { countText } from '#view/model/moment-text.ts';
import { eventsOf, standsAt, type LogLine } from '#view/model/node-log/line.ts';
import { slotWord } from '#view/model/words.ts';
import { usePlaces } from '../../stores/places.ts';
import { useRun } from '../../stores/run.ts';
import { useSelection } from '../../stores/selection.ts';
import { useTimeline } from '../../stores/timeline.ts';
import LatestButton from './LatestButton.vue';
import LineView from './LineView.vue';
import type { TextTest } from './log-filter.ts';
import { useLineTexts } from './use-line-texts.ts';
import { useLineWindow } from './use-line-window.ts';
import { useLogLines } from './use-log-lines.ts';

const {
  only = null,
  nodes = undefined,
  test = null,
  shown = true,
} = defineProps<{
  label: string;
  /** The node whose own log this is. */
  only?: NodeId | null;
  /** Otherwise, the nodes to list; empty for all. */
  nodes?: ReadonlySet<NodeId>;
  test?: TextTest | null;
  shown?: boolean;
}>();
const hasGossip = defineModel<boolean>('gossip', { default: false });

const run = useRun();
const places = usePlaces();
const timeline = useTimeline();
const selection = useSelection();
const log = useLogLines(
  () => only,
  () => shown,
);
const moment = computed(() => run.past?.seq ?? Infinity);
const textOf = useLineTexts(moment);
const opened = ref<number | null>(null);

const listed = computed(() =>
  (log.value?.of.lines ?? []).filter(
    (line) =>
      (hasGossip.value || line.kind !== 'gossip') &&
      standsAt(line, moment.value) &&
      line.seq < run.horizon &&
      (!nodes?.size || line.kind === 'act' || line.node === null || nodes.has(line.node)) &&
      (test === null || test(plainText(line))),
  ),
);
const folded = computed(() =>
  (log.value?.of.lines ?? []).reduce((count, { kind, rows }) => {
    if (kind !== 'gossip' || only === null) return count;
    const isWhole = rows.at(-1)!.event.seq < moment.value;
    return count + (isWhole ? rows.length : rows.filter(({ event }) => event.seq < moment.value).length);
  }, 0),
);

const list = ref<HTMLElement | null>(null);
const view = useLineWindow(
  list,
  listed,
  () => moment.value,
  () => run.fast && run.playing,
);
const { hasStart, isFollowing, unseen } = view;
const isCutShort = computed(() => (log.value?.of.first ?? 0) > 0);
const timeOf = (line: LogLine): string => places.ofEvent(line, only === null ? 3 : undefined);
const slotText = (slot: number): string => (slot === 0 ? '' : `${slotWord(run.protocol)} ${slot}`);

const items = computed(() => {
  let heading = 0;
  return view.shown.value.map((line, at, all) => {
    const words = textOf(line);
    const isAhead = line.seq >= moment.value;
    const begins = only !== null && words.slot !== 0 && words.slot !== heading;
    if (begins) heading = words.slot;
    return {
      line,
      words,
      isAhead,
      isEdge: !isAhead && moment.value < Infinity && (all[at + 1]?.seq ?? Infinity) >= moment.value,
      follows: at > 0 && log.value!.of.gaps.some((gap) => gap > all[at - 1]!.seq && gap <= line.seq),
      heading: begins ? capital(slotText(words.slot)) : '',
      events: opened.value === line.seq ? eventsOf(line, isAhead ? Infinity : run.horizon) : null,
    };
  });
});

function plainText(line: LogLine): string {
  const { role, slot, text, remark } = textOf(line);
  const subject = line.kind === 'act' || line.kind === 'violation' ? '' : `${nameOf(line.node!)} ${role} `;
  return `${subject}${text}${slot === 0 ? '' : ` (${slotText(slot)})`}${remark && `. ${remark}`}`;
}

function pick(line: LogLine): void {
  opened.value = opened.value === line.seq ? null : line.seq;
  view.stayFor(line.end);
  timeline.seek(line.end);
  if (only === null && line.node !== null) selection.selectNode(line.node);
}

/** The list is one stop of the Tab key, and the arrow keys move within it. */
function onKeydown(event: KeyboardEvent): void {
  const by = { ArrowUp: -1, ArrowDown: 1 }[event.key];
  if (by === undefined) return;
  event.preventDefault();
  event.stopPropagation();
  const buttons = [...list.value!.querySelectorAll<HTMLElement>('.summary')];
  const at = buttons.indexOf(document.activeElement as HTMLElement);
  (at < 0 ? (list.value!.querySelector<HTMLElement>('.edge .summary') ?? buttons.at(-1)) : buttons[at + by])?.focus();
}

watch([() => only, () => run.session?.run], () => (opened.value = null));
watch([() => only, () => nodes, () => test, () => shown, hasGossip, () => run.session?.run], view.reset);
onMounted(view.reset);

defineExpose({
  text: (): string =>
    listed.value
      .filter((line) => !run.withholds || line.kind !== 'violation')
      .map((line) => `${timeOf(line)}\t${plainText(line)}`)
      .join('\n'),
});
</script>

<template>
  <div class="lines" :class="{ own: only !== null, named: run.session?.header.names }">
    <div
      ref="list"
      class="scroller"
      tabindex="0"
      role="group"
      :aria-label="label"
      @scroll="view.onScroll"
      @wheel.passive="view.onWheel"
      @keydown="onKeydown"
    >
      <p v-if="hasStart && isCutShort" class="aside">Use the timeline to see earlier lines.</p>
      <ol>
        <li
          v-for="{ line, words, isAhead, isEdge, follows, heading, events } in items"
          :key="line.seq"
          :class="{ ahead: isAhead, edge: isEdge }"
          :aria-current="isEdge || undefined"
        >
          <p v-if="follows" class="aside gap">Events came too fast to be shown here. The timeline has them.</p>
          <h3 v-if="heading">{{ heading }}</h3>
          <LineView
            :kind="line.kind"
            :time="timeOf(line)"
            :node="only === null ? line.node : null"
            :words="words"
            :where="only === null ? slotText(words.slot) : ''"
            :events="events"
            @pick="pick(line)"
          />
        </li>
      </ol>
      <p v-if="listed.length === 0" class="aside nothing">
        {{ test === null && !nodes?.size ? 'Each step gets a line here.' : 'No line matches this filter.' }}
      </p>
      <p v-if="folded > 0" class="aside">
        <button type="button" class="text-button" :aria-pressed="hasGossip" @click="hasGossip = !hasGossip">
          {{
            hasGossip ? 'Fold the gossip' : `Show gossip (${countText(folded)} ${folded === 1 ? 'event' : 'events'})`
          }}
        </button>
      </p>
    </div>
    <LatestButton v-if="!isFollowing && run.past === null" :unseen="unseen" @click="view.follow" />
  </div>
</template>

<style scoped>
.lines {
  --line-inset: var(--space-5);
  --time-width: 56px;
  --name-width: 26px;
  --role-width: 68px;
  --remark-display: inline;
  --remark-gap: 6px;

  position: relative;
  height: 100%;
  min-height: 0;
}

@container (max-width: 500px) {
  .lines {
    --line-inset: var(--space-3);
    --name-width: 16px;
    --role-width: 55px;
  }
}

.named {
  --name-width: 56px;
}

.own {
  --line-inset: var(--space-3);
  --time-width: 39px;
  --role-width: 55px;
  --remark-display: block;
  --remark-gap: 0;
}

.scroller {
  position: relative;
  height: 100%;
  overflow: hidden auto;
  outline-offset: -2px;
  contain: strict;
}

h3 {
  padding: 6px var(--line-inset) 1px;
  font-size: var(--size-s);
  font-weight: 600;
}

.aside {
  padding: 4px var(--line-inset);
  color: var(--text-2);
  font-size: var(--size-s);
}

.aside button {
  min-height: 24px;
}

.gap {
  border-top: 1px dashed var(--warn);
}

/* Lines after the displayed moment: dimmed but readable. */
.ahead {
  background: var(--surface-2);
}

.ahead :deep(*) {
  color: var(--text-3) !important;
  font-weight: 400 !important;
}

.edge {
  background: var(--past-soft);
  box-shadow: inset 0 -2px 0 var(--past);
}

.edge :deep(.open) {
  background: none;
}
</style>
