<script setup lang="ts">
/** One operation: its client, request, result and timing. */
import { computed } from 'vue';
import { nameOf } from '#protocols/kit/protocol.ts';
import { describeOperation, describeResult } from '#protocols/log-service/operation.ts';
import { latencyText } from '#util/format.ts';
import { useRun } from '../../stores/run.ts';
import type { ParsedOperation } from './operations.ts';
import type { WaitExplanation } from './waiting.ts';
import { usePlaces } from '../../stores/time/places.ts';

const props = defineProps<{
  asked: ParsedOperation;
  /** Why the operation is still pending; `null` if it has ended. */
  wait: WaitExplanation | null;
  /** For a stale read, the newer value that it missed. */
  missed: string | null;
}>();

const run = useRun();
const places = usePlaces();
/**
 * Why an operation was lost. Only the clients of a user's program give up; other clients lose operations by crashing.
 */
const fate = computed(() => (run.program === null ? 'crashed' : 'gave up'));
const answer = computed(() => {
  const { result, lost } = props.asked;
  if (result !== null) return `${isStale.value ? 'Stale reply' : 'Reply'}: ${describeResult(result)}`;
  return lost ? 'No reply' : 'Waiting for the reply';
});
const times = computed(() => {
  const { from, until, lost, client, seq, untilSeq = seq } = props.asked;
  const sent = `Sent at ${places.ofEvent({ at: from, seq })}`;
  if (until !== null)
    return `${sent}, answered at ${places.ofEvent({ at: until, seq: untilSeq })}${until > from ? `, after ${latencyText(until - from)}` : ''}`;
  if (lost) return `${sent}; ${nameOf(client)} ${fate.value}`;
  const { server = null, attempts = 0 } = props.wait ?? {};
  return server === null ? sent : `${sent}; asking ${nameOf(server)}${attempts < 2 ? '' : `, attempt ${attempts}`}`;
});
const isStale = computed(() => props.missed !== null && !run.withholds);
const why = computed(() => {
  if (run.withholds) return '';
  if (props.asked.lost)
    return `The client ${fate.value} before it got a reply. Whether the operation took effect is unknown.`;
  if (props.missed !== null) return `Stale: ${props.missed} had been written before this read began.`;
  return props.wait?.why ?? '';
});
const tone = computed(() => {
  const { result, lost } = props.asked;
  if (lost || isStale.value || result?.type === 'refused') return 'warn-text';
  return result === null ? 'muted-text' : 'answered';
});
</script>

<template>
  <li class="wrap-anywhere">
    <p class="flex-wrap space-between semibold selectable">
      <span>{{ nameOf(asked.client) }}: {{ describeOperation(asked.operation) }}</span>
      <span :class="tone">{{ answer }}</span>
    </p>
    <p class="muted-text">{{ times }}</p>
    <p v-if="why !== ''" :class="isStale || wait?.stuck ? 'warn-text' : 'muted-text'">{{ why }}</p>
  </li>
</template>

<style scoped>
li {
  max-width: 560px;
  padding-block: 3px;
  border-top: 1px solid var(--line);
}

p {
  gap: 0 var(--space-3);
}

.answered {
  color: var(--ok);
}
</style>
