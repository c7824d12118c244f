<script setup lang="ts">
/** How many packets of each kind were sent, and what a decision costs. */
import { computed } from 'vue';
import { onePhaseOf } from '#cluster/world/one-phase.ts';
import { inRank } from '#protocols/kit/face/face.ts';
import { nameOf } from '#protocols/kit/protocol.ts';
import { countText } from '#view/model/moment-text.ts';
import { slotWord } from '#view/model/words.ts';
import { useRun } from '../../stores/run.ts';
import { packetsPerValue, packetsText, perValueText, type Count, type PacketCounts } from './counters.ts';
import LossCount from './LossCount.vue';
import RoundTrips from './RoundTrips.vue';

const { counts } = defineProps<{ counts: PacketCounts }>();
const run = useRun();

/** Costs would tell what is chosen during a question, and Synod cannot tell what a program's messages are for. */
const hasCosts = computed(() => !run.withholds && run.program === null);
const isOnePhase = computed(() => run.world !== null && onePhaseOf(run.world) !== undefined);
const slotName = computed(() => slotWord(run.protocol));
const purposes = computed(() => ({
  agreement: {
    title: 'Agreement',
    meaning: isOnePhase.value ? 'Requests for votes, and their answers.' : run.face.costs.agreement,
  },
  clients: { title: 'Clients', meaning: 'Requests and replies, including forwarded ones.' },
  rest: { title: 'Other', meaning: 'Heartbeats, catch-up messages and announcements of decisions.' },
}));
const columns = computed(() => {
  const total = { title: 'Total', text: (one: Count) => packetsText(one.total) };
  const recent = { title: 'Under this leader', text: (one: Count) => packetsText(one.recent) };
  const each = { title: 'Per decision', text: (one: Count) => perValueText(one.each) };
  if (!hasCosts.value) return [total];
  return counts.term ? [total, recent, each] : [total, each];
});
const cost = computed(() => counts.purposes.find(({ purpose }) => purpose === 'agreement')?.each ?? null);
const since = computed(() => {
  const term = counts.term;
  return term ? `${nameOf(term.node)} became leader ${inRank(run.face, term.rank)}` : 'the run started';
});
</script>

<template>
  <table class="totals" aria-label="Counts of packets">
    <thead>
      <tr>
        <th scope="col">Messages</th>
        <th v-for="{ title } in columns" :key="title" scope="col">{{ title }}</th>
      </tr>
    </thead>
    <tbody v-for="group in counts.purposes" :key="group.purpose">
      <tr v-if="run.program === null" class="group" :data-explain="purposes[group.purpose].meaning">
        <th scope="rowgroup">{{ purposes[group.purpose].title }}</th>
        <td v-for="{ title, text } in columns" :key="title">{{ text(group) }}</td>
      </tr>
      <tr v-for="one in group.kinds" :key="one.index" class="counts">
        <th scope="row" class="name wrap-anywhere">{{ one.kind.name }}</th>
        <td v-for="{ title, text } in columns" :key="title">{{ text(one) }}</td>
      </tr>
    </tbody>
  </table>
  <LossCount />
  <div v-if="hasCosts" class="costs">
    <p v-if="cost !== null" class="cost"><b>{{ perValueText(cost) }}</b> agreement messages per {{ slotName }}</p>
    <p :data-explain="counts.term && run.face.rank(counts.term.rank).meaning">
      {{ countText(counts.recentlyChosen) }} {{ run.face.words.chosen }} since {{ since }}
    </p>
    <p class="small-text">
      A decision is one {{ run.face.words.chosen }} {{ slotName }}. Messages that a node sends to itself are included.
      An experiment leaves those out, and adds the ones under Other.
    </p>
    <p v-if="isOnePhase" class="small-text">This run has only one phase: a request for votes, and then the votes.</p>
    <RoundTrips
      v-else
      :phase1="packetsPerValue(counts, 'phase1')"
      :phase2="packetsPerValue(counts, 'phase2')"
      :leaders="run.protocol.leaders"
      :lesson="run.face.costs.lesson"
      :labels="run.face.words.phases"
    />
  </div>
</template>

<style scoped>
.totals {
  width: 100%;
  border-collapse: collapse;
  font-variant-numeric: tabular-nums;
}

th {
  font-weight: inherit;
  text-align: left;
}

th ~ * {
  padding-left: var(--space-2);
  text-align: right;
}

.group {
  border-top: 1px solid var(--line);
  color: var(--text);
  font-weight: 600;
}

.costs {
  margin-top: var(--space-1);
  padding-top: var(--space-1);
  border-top: 1px solid var(--line);
}

b {
  color: var(--text);
  font-weight: 600;
}
</style>
