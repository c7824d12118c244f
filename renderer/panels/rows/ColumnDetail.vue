<script setup lang="ts">
/** The selected column of the rows: its outcome, its voters, and what each server holds. */
import { computed } from 'vue';
import { inRank } from '#protocols/kit/face/face.ts';
import { nameOf } from '#protocols/kit/protocol.ts';
import { capital } from '#util/format.ts';
import { pluralOf } from '#util/plural.ts';
import { chosenStatement, conflictOf, isDecided, knowersOf, knowIt, votersFor } from '#view/model/headline/chosen.ts';
import { clusterOf } from '#view/model/cluster.ts';
import { chosenEntry } from '#view/model/entries.ts';
import { leaderOf } from '#view/model/leader.ts';
import { countText } from '#view/model/moment-text.ts';
import { repeatText } from '#view/model/repeats.ts';
import { latestSlot, slotOf } from '#view/model/slots.ts';
import { rankPhrase, readable, slotWord } from '#view/model/words.ts';
import NodeDot from '../../components/NodeDot.vue';
import RankTag from '../../components/RankTag.vue';
import { stableList } from '../../lib/stable.ts';
import { useRun } from '../../stores/run.ts';
import { useSelection } from '../../stores/selection.ts';
import { useWhy } from '../../stores/why.ts';
import RowsAside from './RowsAside.vue';
import SlotTable from './SlotTable.vue';
import { usePlaces } from '../../stores/time/places.ts';

const run = useRun();
const places = usePlaces();
const selection = useSelection();
const why = useWhy();

const slot = computed(() => (run.world === null ? 0 : (selection.slot ?? latestSlot(run.world))));
const name = computed(() => `${slotWord(run.protocol)} ${slot.value}`);
const chosen = computed(() => (run.withholds ? null : (run.world?.chosen.get(slot.value) ?? null)));
const repeat = computed(() => chosen.value && repeatText(run.world!, slot.value));
const voters = stableList(() => (chosen.value?.rank ? [...votersFor(run.world!, chosen.value)] : []));
const outcome = computed(() => {
  const [world, { face }, decision] = [run.world!, run, chosen.value];
  if (decision === null)
    return slot.value <= world.forgottenUpTo ? 'It is too old to show.' : `Nothing is ${face.words.chosen} here yet.`;
  if (decision.conflict !== null) {
    const { title, detail } = conflictOf(world, decision);
    return `${title}: ${detail.text}. Agreement is broken.`;
  }
  const ranks = [chosenEntry(world, slot.value), decision.rank];
  const [held, decided] = ranks.map((rank) => rank && rankPhrase(face.rank(rank), 'in'));
  if (!held || !decided) return chosenStatement(world, decision).text;
  const history = `${capital(face.words.held)} ${held}, ${face.words.chosen} ${decided}`;
  return `${readable(face, decision.value)}. ${history}. ${knowIt(knowersOf(world, decision)).text}`;
});
const attempts = stableList(
  () =>
    [...(run.world?.nodes.values() ?? [])].flatMap((server) => {
      const view = server.up ? slotOf(server, slot.value) : null;
      if (view === null || run.face.trying(view) === null) return [];
      return { node: server.node, ...run.face.attempt(clusterOf(run.world!), view, server.node)! };
    }),
  (a, b) => a.node === b.node && a.text === b.text && a.rank?.text === b.rank?.text,
);
/** Says how much work the leader has saved by staying in office. */
const leader = computed(() => {
  const term = run.world && leaderOf(run.world);
  if (term === null || run.face.leader === undefined) return null;
  const skipped = run.world!.nodes.get(term.node)?.view?.replica?.skipped ?? 0;
  const count = skipped > 0 ? `, for ${countText(skipped)} ${slotWord(run.protocol, skipped)}` : '';
  return `${nameOf(term.node)} leads ${inRank(run.face, term.rank)} · ${run.face.leader.saves}${count}`;
});
</script>

<template>
  <RowsAside
    data-panel="chosen"
    :title="slot === 0 ? `No ${run.face.table.title.toLowerCase()} yet` : capital(name)"
    :meaning="slot === 0 ? undefined : run.face.slotMeaning(slot)"
  >
    <template #actions>
      <button
        v-if="slot > 0 && !run.hidesVotes && !run.withholds"
        type="button"
        class="button"
        :aria-label="`Why is ${name} ${chosen === null ? 'not ' : ''}${run.face.words.chosen}?`"
        @click="why.ask({ type: 'slot', slot })"
      >
        Why?
      </button>
    </template>
    <p v-if="slot === 0" class="muted-text">{{ run.face.table.none }}</p>
    <template v-else>
      <p v-if="!run.withholds" class="line outcome" :role="chosen?.conflict ? 'alert' : undefined">{{ outcome }}</p>
      <p v-if="repeat !== null" class="line semibold">{{ capital(repeat) }}.</p>
      <p v-if="chosen !== null && isDecided(chosen)" class="line voters muted-text">
        <template v-if="chosen.quorum.length > 0">
          {{ capital(run.face.words.held) }} by
          <span class="decided" data-explain="The quorum that decided">
            <NodeDot v-for="node in chosen.quorum" :key="node" :node="node" small />
          </span>
          <NodeDot
            v-for="node in voters.filter((one) => !chosen!.quorum.includes(one))"
            :key="node"
            :node="node"
            small
          />
        </template>
        <span
          >{{ run.face.words.chosen }}
          {{ chosen.rank && `in ${run.face.words.rank} ${run.face.rank(chosen.rank).text}` }}
          <time v-if="!chosen.isGiven">at {{ places.ofEvent(chosen) }}</time></span
        >
      </p>
      <SlotTable :index="slot" :chosen="chosen" :aria-label="`${run.face.table.title} of ${name}`" />
      <ul v-if="attempts.length > 0" class="attempts" :aria-label="`Active ${pluralOf(run.face.words.proposer)}`">
        <li v-for="{ node, rank, text } in attempts" :key="node" class="line muted-text">
          <NodeDot :node="node" small /><RankTag v-if="rank !== null" :rank="rank" />{{ text }}
        </li>
      </ul>
    </template>
    <p v-if="leader !== null" class="line muted-text" tabindex="0" :data-explain="run.face.leader?.lesson">
      {{ leader }}
    </p>
  </RowsAside>
</template>

<style scoped>
.line,
.decided {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: var(--space-1);
}

[role='alert'] {
  color: var(--danger);
}

.decided {
  padding: 2px 3px;
  border-radius: 12px;
  background: var(--chosen-soft);
  box-shadow: inset 0 0 0 1px var(--chosen);
}
</style>
