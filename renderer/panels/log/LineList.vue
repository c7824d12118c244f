<script setup lang="ts">
/** *Events*: a line for each step of a node, and for each act. */
import { computed, ref, useTemplateRef, watch } from 'vue';
import { nameOf, type NodeId } from '#protocols/kit/protocol.ts';
import { eventsOf, standsAt, type LogLine } from '#view/model/node-log/line.ts';
import { slotWord } from '#view/model/words.ts';
import { usePlaces } from '../../stores/time/places.ts';
import { useRun } from '../../stores/run.ts';
import { useSelection } from '../../stores/selection.ts';
import { useTimeline } from '../../stores/time/timeline.ts';
import LineScroller from './LineScroller.vue';
import LineView from './LineView.vue';
import type { TextTest } from './log-filter.ts';
import { useLineTexts } from './use-line-texts.ts';
import { useLogLines } from './use-log-lines.ts';

const {
  nodes = undefined,
  test = null,
  shown = true,
  gossip = false,
} = defineProps<{
  label: string;
  /** The nodes to list; empty for all. */
  nodes?: ReadonlySet<NodeId>;
  test?: TextTest | null;
  shown?: boolean;
  gossip?: boolean;
}>();

const run = useRun();
const places = usePlaces();
const timeline = useTimeline();
const selection = useSelection();
const log = useLogLines(
  () => null,
  () => shown,
);
const moment = computed(() => run.past?.seq ?? Infinity);
const textOf = useLineTexts(moment);
const opened = ref<number | null>(null);
const scroller = useTemplateRef('scroller');

const listed = computed(() =>
  (log.value?.of.lines ?? []).filter(
    (line) =>
      (gossip || line.kind !== 'gossip') &&
      standsAt(line, moment.value) &&
      line.seq < run.horizon &&
      (!nodes?.size || line.kind === 'act' || line.node === null || nodes.has(line.node)) &&
      (test === null || test(plainText(line))),
  ),
);
const slotText = (slot: number): string => (slot === 0 ? '' : `${slotWord(run.protocol)} ${slot}`);

const itemsOf = (lines: readonly LogLine[]) =>
  lines.map((line, at) => {
    const isAhead = line.seq >= moment.value;
    return {
      line,
      words: textOf(line),
      isAhead,
      isEdge: !isAhead && moment.value < Infinity && (lines[at + 1]?.seq ?? Infinity) >= moment.value,
      follows: at > 0 && log.value!.of.gaps.some((gap) => gap > lines[at - 1]!.seq && gap <= line.seq),
      events: opened.value === line.seq ? eventsOf(line, isAhead ? Infinity : run.horizon) : null,
    };
  });

function plainText(line: LogLine): string {
  const { role, slot, text, remark } = textOf(line);
  const subject = line.kind === 'act' || line.kind === 'violation' ? '' : `${nameOf(line.node!)} ${role} `;
  return `${subject}${text}${slot === 0 ? '' : ` (${slotText(slot)})`}${remark && `. ${remark}`}`;
}

function pick(line: LogLine): void {
  opened.value = opened.value === line.seq ? null : line.seq;
  scroller.value!.stayFor(line.end);
  timeline.seek(line.end);
  if (line.node !== null) selection.selectNode(line.node);
}

watch(
  () => run.session?.run,
  () => (opened.value = null),
);
watch([() => nodes, () => test, () => shown, () => gossip], () => scroller.value?.reset(), { flush: 'post' });

defineExpose({
  text: (): string =>
    listed.value
      .filter((line) => !run.withholds || line.kind !== 'violation')
      .map((line) => `${places.ofEvent(line, 3)}\t${plainText(line)}`)
      .join('\n'),
});
</script>

<template>
  <LineScroller
    ref="scroller"
    v-slot="{ shown: lines }"
    class="step-lines"
    :class="{ named: run.session?.header.names }"
    :label="label"
    :lines="listed"
    :moment="moment"
    :is-cut-short="(log?.of.first ?? 0) > 0"
  >
    <ol>
      <li
        v-for="{ line, words, isAhead, isEdge, follows, events } in itemsOf(lines)"
        :key="line.seq"
        :class="{ ahead: isAhead, edge: isEdge }"
        :aria-current="isEdge || undefined"
      >
        <p v-if="follows" class="aside gap">Events came too fast to be shown here. The timeline has them.</p>
        <LineView
          :kind="line.kind"
          :time="places.ofEvent(line, 3)"
          :node="line.node"
          :words="words"
          :where="slotText(words.slot)"
          :events="events"
          @pick="pick(line)"
        />
      </li>
    </ol>
    <p v-if="listed.length === 0" class="aside nothing">
      {{ test === null && !nodes?.size ? 'Each step gets a line here.' : 'No line matches this filter.' }}
    </p>
  </LineScroller>
</template>

<style scoped>
.step-lines {
  --line-inset: var(--space-5);
  --time-width: 56px;
  --name-width: 26px;
  --role-width: 68px;

  height: 100%;
}

@container (max-width: 500px) {
  .step-lines {
    --line-inset: var(--space-3);
    --name-width: 16px;
    --role-width: 55px;
  }
}

.named {
  --name-width: 56px;
}
</style>
