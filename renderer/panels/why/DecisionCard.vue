<script setup lang="ts">
/** Until when something else could have been chosen, and a future in which it is. */
import { Flag, Play } from '@lucide/vue';
import { computed } from 'vue';
import type { ChosenWorld } from '../../../src/contract/index.ts';
import NodeText from '../../components/NodeText.vue';
import { preciseTime } from '../../moment-text.ts';
import { useDecisions } from '../../stores/decisions.ts';
import { useHistory } from '../../stores/history.ts';
import { useRun } from '../../stores/run.ts';
import { readable } from '../../model/words.ts';
import { useWhy } from '../../stores/why.ts';

const props = defineProps<{ chosen: ChosenWorld }>();

const run = useRun();
const history = useHistory();
const why = useWhy();
const decisions = useDecisions();
const decision = computed(() => decisions.of(props.chosen.slot));
const text = computed(() => {
  if (decision.value === null) return '';
  const { at, seq, exact, otherwise, free } = decision.value;
  const { words } = run.face;
  if (!exact)
    return `There are too many futures to tell. At the latest, it was decided with the last vote, at ${preciseTime(at)}.`;
  const isVote = seq === props.chosen.seq + 1;
  const other = free ? 'anything else that somebody had asked for' : readable(run.face, otherwise);
  const instead = otherwise === '' ? '' : ` Until then, ${other} could have been ${words.chosen}, too.`;
  const before = isVote
    ? 'with the deciding vote'
    : `before ${props.chosen.quorum.length === 0 ? 'anybody knew' : 'enough had voted'}`;
  return `Yes, until ${preciseTime(at)}: it was decided ${before}.${instead}`;
});
</script>

<template>
  <section v-if="decision !== null">
    <h3>Could it have gone otherwise?</h3>
    <p class="text" role="status"><NodeText :text="text" /></p>
    <div class="buttons">
      <button type="button" class="button" @click="history.seek(decision.seq)">
        <Flag aria-hidden="true" />Show the decision
      </button>
      <button
        v-if="decision.otherwise !== ''"
        type="button"
        class="button ghost"
        @click="why.play(' otherwise', decision.seq)"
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

.text {
  color: var(--text-2);
}

.buttons {
  display: flex;
  flex-wrap: wrap;
  gap: var(--space-2);
  margin-top: var(--space-2);
}
</style>
