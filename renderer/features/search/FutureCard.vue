<script setup lang="ts">
/** A slot's possible outcomes, how to reach each, and the limits of the search. */
import { Infinity as Endless, Play } from '@lucide/vue';
import { computed } from 'vue';
import {
  basisText,
  outcomeText,
  futureVerdict,
  futurePathText,
  paperText,
  type FutureAnswer,
} from '#features/search/futures/answer.ts';
import UiTip from '#renderer/components/UiTip.vue';
import { useRun } from '#renderer/stores/run.ts';

const props = defineProps<{
  future: { readonly slot: number; readonly answer: FutureAnswer | null; readonly failure: string };
}>();
defineEmits<{ play: [id: string]; keep: [] }>();

const run = useRun();
const outcomes = computed(() => {
  const { answer } = props.future;
  return (
    answer?.outcomes.map((one) => ({
      ...one,
      text: outcomeText(run.face, answer, one),
      way: futurePathText(run.face, one),
    })) ?? []
  );
});
const isUndecided = computed(() => outcomes.value.every(({ id }) => id !== null));
/**
 * Whether the adversary can delay the decision. That takes two competing values, and the adversary can propose a new
 * value only if the protocol has clients.
 */
const canBeKeptOpen = computed(() => {
  const rivals = outcomes.value.filter(({ free }) => !free || run.protocol.clients > 0);
  return isUndecided.value && new Set(rivals.map(({ value }) => value)).size > 1;
});
</script>

<template>
  <div class="future" role="status">
    <p v-if="future.failure !== ''" class="warn-text">This cannot be answered here: {{ future.failure }}.</p>
    <p v-else-if="future.answer === null" class="looking">Searching possible futures…</p>
    <template v-else>
      <p class="verdict semibold">{{ futureVerdict(run.face, future.answer) }}</p>
      <ul>
        <li v-for="({ id, text, way }, i) in outcomes" :key="i">
          <span class="text wrap-anywhere">{{ text }}<span v-if="way !== ''" class="way">{{ way }}</span></span>
          <button
            v-if="id !== null"
            type="button"
            class="button ghost"
            :aria-label="`Play it: ${text}`"
            @click="$emit('play', id)"
          >
            <Play aria-hidden="true" />Play it
          </button>
        </li>
      </ul>
      <p v-if="future.answer.paper !== null" class="paper">{{ paperText(future.answer.paper) }}</p>
      <UiTip
        v-if="canBeKeptOpen"
        text="Plays the adversary of Fischer, Lynch and Paterson: it orders packets to delay the decision for as long as possible."
      >
        <button type="button" class="button" @click="$emit('keep')"><Endless aria-hidden="true" />Keep it open</button>
      </UiTip>
      <p v-else-if="isUndecided && future.answer.canChange" class="basis">
        Once two values compete here, an adversary can keep the choice open.
      </p>
      <p class="basis">{{ basisText(run.face, future.answer) }}</p>
    </template>
  </div>
</template>

<style scoped>
ul {
  margin: var(--space-2) 0;
  padding: 0;
  list-style: none;
}

li {
  display: grid;
  grid-template-columns: minmax(0, 1fr) auto;
  align-items: center;
  min-height: 32px;
}

.paper {
  margin-bottom: var(--space-2);
}

.basis {
  margin-top: var(--space-2);
}

.way {
  display: block;
  margin-bottom: var(--space-2);
}

.way,
.basis,
.looking {
  color: var(--text-2);
  font-size: var(--size-s);
  line-height: 17px;
}
</style>
