<script setup lang="ts">
/** The packet kinds with their counts and costs, and how to read the stage. It stays open while the user works on the stage. */
import { Crown } from '@lucide/vue';
import { computed, shallowRef, useTemplateRef, watch } from 'vue';
import { inRank } from '#protocols/kit/face/face.ts';
import { nameOf } from '#protocols/kit/protocol.ts';
import { capital } from '#util/format.ts';
import { countText } from '#view/model/moment-text.ts';
import { slotWord } from '#view/model/words.ts';
import KindGlyph from '../../components/KindGlyph.vue';
import { isTouch } from '../../lib/pointer.ts';
import { usePacketKinds } from '../../stores/packet-kinds.ts';
import { useRun } from '../../stores/run.ts';
import { throttledTogether } from '../../lib/throttle.ts';
import { useCardBounds } from '../layout/use-card-bounds.ts';
import {
  packetCountsOf,
  packetsPerValue,
  packetsText,
  perValueText,
  type Count,
  type PacketCounts,
} from './counters.ts';
import LossCount from './LossCount.vue';
import RoundTrips from './RoundTrips.vue';

/** Counts change constantly, so they update at this interval (wall ms), in step with the timeline. */
const COUNT_MS = 600;

const run = useRun();
const shown = usePacketKinds();
useCardBounds('legend', useTemplateRef<HTMLElement>('card'));

const counts = shallowRef<PacketCounts | null>(null);
const count = throttledTogether<null>(
  () => run.updateInterval(COUNT_MS, COUNT_MS),
  () => (counts.value = run.world && packetCountsOf(run.world, run.protocol)),
);
watch([() => run.session?.run, () => run.world?.seq, () => run.playing], () => count(null), { immediate: true });

/** Costs would tell what is chosen during a question, and Synod cannot tell what a program's messages are for. */
const hasCosts = computed(() => !run.withholds && run.program === null);
const slotName = computed(() => slotWord(run.protocol));
const purposes = computed(() => ({
  agreement: { title: 'Agreement', meaning: run.face.costs.agreement },
  clients: { title: 'Clients', meaning: 'Requests and replies, including forwarded ones.' },
  rest: { title: 'Other', meaning: 'Heartbeats, catch-up messages and announcements of decisions.' },
}));
const columns = computed(() => {
  const total = { title: 'Total', text: (one: Count) => packetsText(one.total) };
  const recent = { title: 'Under this leader', text: (one: Count) => packetsText(one.recent) };
  const each = { title: 'Per decision', text: (one: Count) => perValueText(one.each) };
  if (!hasCosts.value) return [total];
  return counts.value?.term ? [total, recent, each] : [total, each];
});
const cost = computed(() => counts.value?.purposes.find(({ purpose }) => purpose === 'agreement')?.each ?? null);
const since = computed(() => {
  const term = counts.value?.term;
  return term ? `${nameOf(term.node)} became leader ${inRank(run.face, term.rank)}` : 'the run started';
});

const roles = computed(() => (run.protocol.leaders ? [] : Object.entries(run.face.roles)));
/** What the colours, the discs and the ribbons mean. */
const key = computed(() => {
  const { rank, chosen } = run.face.words;
  const [colour, ring, filled] =
    run.face.outcome !== undefined
      ? ['Blue is yes or commit, and orange is no or abort.', 'has voted', 'knows the outcome']
      : run.protocol.leaders
        ? [
            `Each ${rank} has a colour, unless a value names its own${run.face.phases ? ' or has a rival' : ''}.`,
            'follows a leader',
            'believes that it leads',
          ]
        : ['A colour is a value.', 'has accepted it', 'has learned it'];
  const squares = `A square is filled if its node knows that ${slotName.value} to be ${run.face.outcome ? 'decided' : chosen}, and outlined if it only holds a vote or entry.`;
  const signs = ` On a small disc, ↑ marks a higher promise, # another ${slotName.value}, and − the decisions that it lacks.`;
  const isSmall = run.face.phases !== undefined && run.actors.length > 6;
  return `${colour} A node with a ring ${ring}, and a filled one ${filled}. ${squares}${isSmall ? signs : ''}`;
});
const crown = computed(() =>
  run.hidesVotes && !run.hasLeaders
    ? undefined
    : (run.face.words.crown ?? (run.hasLeaders ? 'The node leads, or believes it does.' : undefined)),
);
</script>

<template>
  <section ref="card" class="legend-card" aria-label="How to read the stage">
    <p class="key">{{ key }}</p>
    <p>{{ isTouch ? 'Tap' : 'Click' }} a kind to hide or show it.</p>
    <table class="kinds" aria-label="Kinds of packets">
      <thead>
        <tr>
          <th scope="col">Messages</th>
          <th v-for="{ title } in columns" :key="title" scope="col">{{ title }}</th>
        </tr>
      </thead>
      <tbody v-for="group in counts?.purposes" :key="group.purpose">
        <tr v-if="run.program === null" class="group" :data-explain="purposes[group.purpose].meaning">
          <th scope="rowgroup">{{ purposes[group.purpose].title }}</th>
          <td v-for="{ title, text } in columns" :key="title">{{ text(group) }}</td>
        </tr>
        <template v-for="one in group.kinds" :key="one.index">
          <tr class="counts">
            <th scope="row">
              <button
                type="button"
                class="kind bare-button flex-row hover-tint"
                :aria-pressed="!shown.hidden.has(one.index)"
                :aria-description="one.kind.meaning"
                :data-explain="isTouch ? undefined : one.kind.meaning"
                @click="shown.toggle(one.index)"
              >
                <KindGlyph :kind="one.kind" /><span class="name wrap-anywhere">{{ one.kind.name }}</span>
              </button>
            </th>
            <td v-for="{ title, text } in columns" :key="title">{{ text(one) }}</td>
          </tr>
          <tr v-if="isTouch">
            <td class="small-text" :colspan="columns.length + 1">{{ one.kind.meaning }}</td>
          </tr>
        </template>
      </tbody>
    </table>
    <LossCount />
    <div v-if="hasCosts && counts !== null" class="costs">
      <p v-if="cost !== null" class="cost"><b>{{ perValueText(cost) }}</b> agreement messages per {{ slotName }}</p>
      <p :data-explain="counts.term && run.face.rank(counts.term.rank).meaning">
        {{ countText(counts.recentlyChosen) }} {{ run.face.words.chosen }} since {{ since }}
      </p>
      <p class="small-text">
        A decision is one {{ run.face.words.chosen }} {{ slotName }}. Messages that a node sends to itself are included.
        An experiment leaves those out, and adds the ones under Other.
      </p>
      <RoundTrips
        :phase1="packetsPerValue(counts, 'phase1')"
        :phase2="packetsPerValue(counts, 'phase2')"
        :leaders="run.protocol.leaders"
        :lesson="run.face.costs.lesson"
        :labels="run.face.words.phases"
      />
    </div>
    <div class="primer">
      <p v-for="[role, { duty }] in roles" :key="role"><b>{{ capital(role) }}</b>: {{ duty }}.</p>
      <p v-if="crown !== undefined"><Crown role="img" aria-label="Crown" /> {{ crown }}</p>
      <p v-for="text in run.face.words.primer ?? [run.face.slotMeaning(1)]" :key="text">{{ text }}</p>
      <p>
        A cross at the shore is a packet that could not leave its island. A red arrow points in the direction that is
        cut.
      </p>
      <p>An amber link differs from the rest: it is dotted if lossy, wavy if slow, and an arrow if only one way.</p>
    </div>
  </section>
</template>

<style scoped>
.legend-card {
  max-height: 100%;
  padding: var(--space-2) var(--space-3);
  color: var(--text-2);
  font-size: var(--size-m);
  line-height: 19px;
  overflow-y: auto;
}

.floating {
  position: absolute;
  z-index: 6;
  bottom: calc(100% + 2px);
  left: 4px;
  width: clamp(280px, 38cqw, 400px);
  max-height: calc(100cqh - 92px);
  border: 1px solid var(--line);
  border-radius: var(--radius-3);
  background: var(--surface);
  box-shadow: var(--shadow-2);
  touch-action: pan-y;
  pointer-events: auto;
}

.kinds {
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

.kind {
  gap: 0 6px;
  width: 100%;
  min-height: calc(var(--control) - 4px);
  padding: 0;
  color: var(--text);
  font: inherit;
  text-align: left;
}

.kind[aria-pressed='false'] .name {
  color: var(--text-2);
  text-decoration: line-through;
}

.primer svg {
  display: inline;
  width: 16px;
  height: 16px;
  vertical-align: -3px;
}

.key {
  margin-bottom: var(--space-1);
}

.costs,
.primer {
  margin-top: var(--space-1);
  padding-top: var(--space-1);
  border-top: 1px solid var(--line);
}

b {
  color: var(--text);
  font-weight: 600;
}
</style>
