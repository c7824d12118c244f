<script setup lang="ts">
import { computed, ref } from 'vue';
import { campaignTime } from '#view/model/why/campaigns.ts';
import NodeText from '../../components/NodeText.vue';
import { useRun } from '../../stores/run.ts';
import { useWhy } from '../../stores/why.ts';
import { usePlaces } from '../../stores/time/places.ts';

const PAGE = 5;

const run = useRun();
const places = usePlaces();
const why = useWhy();
const count = ref(PAGE);
/**
 * The elections to list. The last one that was won is always included, because an isolated server's failed attempts
 * would soon push it out.
 */
const shown = computed(() => {
  const won = why.campaigns.findLast(({ outcome }) => outcome === 'won');
  return why.campaigns.toReversed().filter((campaign, i) => i < count.value || campaign === won);
});
</script>

<template>
  <div v-if="shown.length > 0" role="group" aria-labelledby="why-elections">
    <h3 id="why-elections">{{ run.protocol.leaders ? 'Elections' : run.face.words.phases[0] }}</h3>
    <button
      v-for="campaign in shown"
      :key="campaign.start.seq"
      type="button"
      class="election flex-wrap space-between"
      :aria-current="campaign === why.campaign"
      @click="why.ask({ type: 'election', slot: why.subject, since: campaign.start.seq })"
    >
      <NodeText :text="why.resultOf(campaign)" /><time class="mono muted-text">{{
        campaignTime(campaign, (event) => places.ofEvent(event))
      }}</time>
    </button>
    <button v-if="why.campaigns.length > shown.length" type="button" class="button ghost" @click="count *= 3">
      Show earlier
    </button>
  </div>
</template>

<style scoped>
h3 {
  margin: var(--space-5) 0 var(--space-2);
  font-size: inherit;
  font-weight: 650;
}

.election {
  column-gap: var(--space-3);
  width: 100%;
  margin-bottom: var(--space-1);
  padding: 6px 8px;
  border: 1px solid var(--line);
  border-radius: var(--radius-1);
  background: none;
  font-size: var(--size-m);
  text-align: left;
}

.election:hover,
[aria-current='true'] {
  border-color: var(--line-strong);
  background: var(--surface-2);
}
</style>
