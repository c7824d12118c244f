<script setup lang="ts">
/** One operation: its client, request, result and timing, with a bar on a shared time axis. */
import { computed } from 'vue';
import { nameOf } from '#kit/protocol.ts';
import { describeOperation, describeResult } from '#service/operation.ts';
import { latencyText } from '#util/format.ts';
import { useRun } from '../../stores/run.ts';
import { isWaiting, type ParsedOperation } from './operations.ts';
import type { WaitExplanation } from './waiting.ts';
import { usePlaces } from '../../stores/places.ts';

const props = defineProps<{
  asked: ParsedOperation;
  /** Why the operation is still pending; `null` if it has ended. */
  wait: WaitExplanation | null;
  /** For a stale read, the newer value that it missed. */
  missed: string | null;
  /** The range of the time axis, virtual µs. */
  start: number;
  end: number;
  full: boolean;
}>();

const run = useRun();
const places = usePlaces();
/**
 * Why an operation was lost. Only the clients of a user's program give up; other clients lose operations by crashing.
 */
const fate = computed(() => (run.program === null ? 'crashed' : 'gave up'));
const waits = computed(() => isWaiting(props.asked));
const answer = computed(() => {
  const { result, lost } = props.asked;
  if (result !== null) return describeResult(result);
  return lost ? 'lost' : 'waits';
});
const times = computed(() => {
  const { from, until, lost, client, seq, untilSeq = seq } = props.asked;
  const start = places.ofEvent({ at: from, seq });
  if (until !== null)
    return `${start} – ${places.ofEvent({ at: until, seq: untilSeq })}${until > from ? ` · ${latencyText(until - from)}` : ''}`;
  if (lost) return `${start} – ? · ${nameOf(client)} ${fate.value}`;
  const asked =
    props.wait?.server == null ? '' : ` · ${nameOf(props.wait.server)} asked${attemptText(props.wait.attempts)}`;
  return `${start} – …${asked}`;
});
const isStale = computed(() => props.missed !== null && !run.withholds);
const why = computed(() => {
  if (run.withholds) return '';
  if (props.asked.lost)
    return `The client ${fate.value} before it got a reply. Whether the operation took effect is unknown.`;
  if (props.missed !== null) return `Stale: ${props.missed} had been written before this read began.`;
  return props.wait?.why ?? '';
});
const bar = computed(() => {
  const span = Math.max(1, props.end - props.start);
  const from = Math.max(0, (props.asked.from - props.start) / span);
  const until = Math.min(1, ((props.asked.until ?? props.end) - props.start) / span);
  return { left: `${from * 100}%`, width: `max(3px, ${(until - from) * 100}%)` };
});

function attemptText(attempts: number): string {
  return attempts < 2 ? '' : `, attempt ${attempts}`;
}
</script>

<template>
  <div
    class="row"
    :class="{
      waits,
      lost: asked.lost,
      refused: asked.result?.type === 'refused',
      old: isStale,
      stuck: wait?.stuck && !run.withholds,
    }"
  >
    <div class="line">
      <span class="client">{{ nameOf(asked.client) }}</span>
      <span class="asked truncate selectable" :title="describeOperation(asked.operation)">{{
        describeOperation(asked.operation)
      }}</span>
      <span class="answer truncate selectable" :title="answer"
        ><span v-if="isStale" class="tag">stale</span>{{ answer }}</span
      >
    </div>
    <p class="times truncate small-print" :title="times">{{ times }}</p>
    <p v-if="full && why !== ''" class="why small-print">{{ why }}</p>
    <div class="track" aria-hidden="true"><span class="bar" :style="bar" /></div>
  </div>
</template>

<style scoped>
.row {
  position: relative;
  padding: 5px var(--space-3) 7px var(--space-4);
  border-bottom: 1px solid var(--line);
}

.line {
  display: flex;
  align-items: baseline;
  gap: var(--space-2);
}

.line > .client {
  flex: none;
  width: 20px;
  color: var(--text-2);
  font-weight: 600;
}

.asked {
  flex: 1 1 auto;
  font-weight: 500;
}

.answer {
  flex: 0 1 auto;
  max-width: 50%;
  color: var(--ok);
  font-weight: 600;
}

.waits .answer {
  color: var(--text-2);
  font-weight: 500;
}

.lost .answer,
.old .answer,
.refused .answer {
  color: var(--warn);
}

.tag {
  margin-right: 6px;
  padding: 0 5px;
  border-radius: var(--radius-1);
  background: var(--warn-soft);
  font-size: var(--size-s);
}

.times {
  padding-left: 28px;
  line-height: 15px;
}

.why {
  padding: 2px 0 1px 28px;
}

.stuck .why,
.old .why {
  color: var(--warn);
}

/* The time axis, with the current time at the right edge. */
.track {
  position: absolute;
  inset: auto var(--space-3) 2px var(--space-4);
  height: 3px;
}

.bar {
  position: absolute;
  height: 100%;
  border-radius: 1px;
  background: var(--accent);
}

.waits .bar {
  border-radius: 1px 0 0 1px;
  background: repeating-linear-gradient(90deg, var(--accent) 0 4px, transparent 4px 7px);
}

.lost .bar {
  background: repeating-linear-gradient(90deg, var(--warn) 0 2px, transparent 2px 6px);
}
</style>
