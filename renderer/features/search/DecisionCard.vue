<script setup lang="ts">
/** Shows the last moment at which another value could have been chosen, and offers to play that alternative. */
import { Flag, Play } from '@lucide/vue';
import { computed } from 'vue';
import type { ChosenWorld } from '#cluster/world/world.ts';
import NodeText from '#renderer/components/NodeText.vue';
import { useDecisions } from './decisions.ts';
import { useTimeline } from '#renderer/stores/time/timeline.ts';
import { useRun } from '#renderer/stores/run.ts';
import { readable } from '#view/model/words.ts';
import { useOutlook } from './outlook.ts';
import { usePlaces } from '#renderer/stores/time/places.ts';

const props = defineProps<{ chosen: ChosenWorld }>();

const run = useRun();
const places = usePlaces();
const timeline = useTimeline();
const outlook = useOutlook();
const decisions = useDecisions();
const decision = computed(() => decisions.of(props.chosen.slot));
const text = computed(() => {
  if (decision.value === null) return '';
  const { seq, exact, otherwise, free } = decision.value;
  const when = places.text(decision.value);
  const { words } = run.face;
  if (!exact) return `There are too many futures to tell. It was final by ${when} at the latest.`;
  const final = `It became final at ${places.ofEvent(props.chosen)}.`;
  if (otherwise === '') return `No other outcome was found. ${final}`;
  const name = `${otherwise === props.chosen.value ? 'another ' : ''}${readable(run.face, otherwise)}`;
  const instead = `Until then, ${free ? 'any other requested value' : name} could have been ${words.chosen}, too.`;
  return seq <= props.chosen.seq
    ? `Yes, until ${when}. ${instead} After that, no other outcome was found. ${final}`
    : `Yes, until ${when}, when it became final. ${instead}`;
});
</script>

<template>
  <section v-if="decision !== null">
    <h3>Could it have gone differently?</h3>
    <p class="text muted-text" role="status"><NodeText :text="text" /></p>
    <div class="buttons flex-wrap gap-2">
      <button type="button" class="button" @click="timeline.seek(decision.seq)">
        <Flag aria-hidden="true" />Show the decision
      </button>
      <button
        v-if="decision.otherwise !== ''"
        type="button"
        class="button ghost"
        @click="outlook.play({ type: 'otherwise', slot: decision.slot }, decision.seq)"
      >
        <Play aria-hidden="true" />Play it the other way
      </button>
    </div>
  </section>
</template>

<style scoped>
h3 {
  margin: var(--space-5) 0 var(--space-2);
  font-size: var(--size-m);
  font-weight: 650;
}

.buttons {
  margin-top: var(--space-2);
}
</style>
