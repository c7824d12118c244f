<script setup lang="ts">
/** Packet counts by kind: in total, under the current leader, and per chosen value. */
import { computed, shallowRef, watch } from 'vue';
import { nameOf } from '#kit/protocol.ts';
import KindGlyph from '../../components/KindGlyph.vue';
import UiEmpty from '../../components/UiEmpty.vue';
import { inRank } from '#kit/face/face.ts';
import { slotWord } from '#view/model/words.ts';
import { countText } from '#view/model/moment-text.ts';
import { useRun } from '../../stores/run.ts';
import { throttled } from '../../lib/throttle.ts';
import {
  packetCountsOf,
  packetsPerValue,
  perValueText,
  packetsText,
  type PacketCounts,
  type Purpose,
} from './counters.ts';
import RoundTrips from './RoundTrips.vue';

/** The refresh interval. Numbers that update faster are unreadable. */
const REFRESH_MS = 200;

const labels: Readonly<Record<Purpose, { readonly title: string; readonly meaning: string }>> = {
  agreement: { title: 'Agreement', meaning: '' },
  clients: { title: 'Clients', meaning: 'Requests and replies, including forwarded ones.' },
  rest: { title: 'Other', meaning: 'Heartbeats, catch-up messages and announcements of decisions.' },
};

const run = useRun();
const counters = shallowRef<PacketCounts | null>(null);

function refresh(): void {
  counters.value = run.world === null ? null : packetCountsOf(run.world, run.protocol);
}

const refreshThrottled = throttled<null>(REFRESH_MS, refresh);
watch([() => run.past, () => run.session?.run], refresh, { immediate: true, flush: 'post' });
watch(
  () => run.world?.seq,
  () => (run.past === null ? refreshThrottled(null) : refresh()),
  { flush: 'post' },
);

const slotName = computed(() => slotWord(run.protocol));
const phases = computed(() => ({
  phase1: counters.value === null ? null : packetsPerValue(counters.value, 'phase1'),
  phase2: counters.value === null ? null : packetsPerValue(counters.value, 'phase2'),
}));
const agreement = computed(() => counters.value?.purposes.find(({ purpose }) => purpose === 'agreement')?.each ?? null);
const since = computed(() => {
  const term = counters.value?.term ?? null;
  if (term === null) return 'since the run started';
  return `since ${nameOf(term.node)} became leader ${inRank(run.face, term.rank)}`;
});
const none = computed(() => counters.value === null || counters.value.purposes.every(({ total }) => total === 0));
</script>

<template>
  <div class="panel" tabindex="0">
    <UiEmpty
      v-if="none || counters === null"
      title="No messages yet"
      :text="`Messages are counted here by kind, and for each ${slotName} that is ${run.face.words.chosen}.`"
    />
    <template v-else>
      <div class="figure">
        <p class="big"><strong>{{ perValueText(agreement) }}</strong> messages per {{ slotName }}</p>
        <p
          class="since small-print"
          :data-explain="counters.term === null ? undefined : run.face.rank(counters.term.rank).meaning"
        >
          {{ countText(counters.recentlyChosen) }} {{ run.face.words.chosen }} {{ since }}
        </p>
        <RoundTrips
          :phase1="phases.phase1"
          :phase2="phases.phase2"
          :leaders="run.protocol.leaders"
          :lesson="run.face.costs.lesson"
          :labels="run.face.words.phases"
        />
      </div>
      <table
        class="fixed-table"
        :aria-label="`Messages by kind, and for each ${slotName} that is ${run.face.words.chosen}`"
      >
        <thead>
          <tr>
            <th scope="col">Kind</th>
            <th scope="col">Total</th>
            <th v-if="counters.term !== null" scope="col">This {{ run.face.words.rank }}</th>
            <th scope="col">Each</th>
          </tr>
        </thead>
        <tbody v-for="group in counters.purposes" :key="group.purpose">
          <tr
            class="group"
            :title="group.purpose === 'agreement' ? run.face.costs.agreement : labels[group.purpose].meaning"
          >
            <th scope="rowgroup">{{ labels[group.purpose].title }}</th>
            <td>{{ packetsText(group.total) }}</td>
            <td v-if="counters.term !== null">{{ packetsText(group.recent) }}</td>
            <td>{{ perValueText(group.each) }}</td>
          </tr>
          <tr
            v-for="count in group.kinds"
            :key="count.kind.name"
            :class="{ zero: count.total === 0 }"
            :title="count.kind.meaning"
          >
            <th scope="row">
              <span class="kind"><KindGlyph :kind="count.kind" />{{ count.kind.name }}</span>
            </th>
            <td>{{ packetsText(count.total) }}</td>
            <td v-if="counters.term !== null">{{ packetsText(count.recent) }}</td>
            <td>{{ perValueText(count.each) }}</td>
          </tr>
        </tbody>
      </table>
      <p class="note small-print">
        Each: messages per {{ run.face.words.chosen }} {{ slotName }}. Messages that a node sends to itself are
        included.
      </p>
    </template>
  </div>
</template>

<style scoped>
.panel {
  height: 100%;
  overflow-y: auto;
  scrollbar-gutter: stable;
}

.figure {
  padding: var(--space-3) var(--space-4);
  border-bottom: 1px solid var(--line);
}

.big strong {
  margin-right: 4px;
  font-size: var(--size-xl);
  font-weight: 600;
}

th {
  font-weight: 400;
  text-align: left;
}

td,
thead th:not(:first-child) {
  width: 68px;
  text-align: right;
}

td:last-child,
thead th:last-child {
  width: 74px;
  padding-right: var(--space-4);
}

th:first-child {
  padding-left: var(--space-4);
}

thead th {
  height: 28px;
  color: var(--text-2);
  font-size: var(--size-s);
}

tr {
  height: 24px;
}

.group {
  border-top: 1px solid var(--line);
}

.group :is(th, td) {
  padding-top: 4px;
  font-weight: 600;
}

tbody tr:last-child :is(th, td) {
  padding-bottom: 4px;
}

.kind {
  display: flex;
  gap: 6px;
  align-items: center;
}

.note {
  padding: var(--space-2) var(--space-4) var(--space-4);
  border-top: 1px solid var(--line);
}

.zero {
  color: var(--text-3);
}
</style>
