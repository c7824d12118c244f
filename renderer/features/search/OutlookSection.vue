<script setup lang="ts">
/** Offers the search for other outcomes of what *Why?* explains, and shows its answer. */
import { Telescope } from '@lucide/vue';
import { computed } from 'vue';
import { slotWord } from '#view/model/words.ts';
import { onDemand } from '#renderer/lib/on-demand.ts';
import { useRun } from '#renderer/stores/run.ts';
import { useWhy } from '#renderer/stores/why.ts';
import { useOutlook } from './outlook.ts';

const FutureCard = onDemand(() => import('./FutureCard.vue'));

const run = useRun();
const why = useWhy();
const outlook = useOutlook();
const subjectName = computed(() => (why.question?.type === 'slot' ? 'it' : `${slotWord(run.protocol)} ${why.subject}`));
</script>

<template>
  <div v-if="why.subject > 0 && run.whyNot('futures') === null" class="outlook">
    <h3 v-if="outlook.future?.slot === why.subject">Can it still change?</h3>
    <FutureCard
      v-if="outlook.future !== null && outlook.future.slot === why.subject"
      :future="outlook.future"
      @play="outlook.play($event)"
      @keep="outlook.playAdversary(why.subject)"
    />
    <p v-else-if="outlook.futureBlocked !== null">{{ outlook.futureBlocked }}</p>
    <button v-else type="button" class="button" @click="outlook.searchOutcomes(why.subject)">
      <Telescope aria-hidden="true" />Can {{ subjectName }} still change?
    </button>
  </div>
</template>

<style scoped>
.outlook {
  margin: 4px 0 var(--space-3);
}

h3 {
  font-size: inherit;
  font-weight: 650;
}
</style>
