<script setup lang="ts">
import { computed } from 'vue';
import type { InspectorLine } from '#protocols/kit/face/face.ts';
import { nodeList } from '#protocols/kit/face/listing.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { pluralOf } from '#util/plural.ts';
import RankTag from '../../components/RankTag.vue';
import NodeDot from '../../components/NodeDot.vue';
import { countText } from '#view/model/moment-text.ts';
import { stableObject, stableList } from '../../lib/stable.ts';
import { useRun } from '../../stores/run.ts';

const { node } = defineProps<{ node: NodeId }>();

const run = useRun();
/** Members are joined into a string, so that equal facts compare equal and cause no re-render. */
const facts = stableObject(() => {
  const replica = run.world?.nodes.get(node)?.view?.replica;
  if (replica === undefined) return null;
  const { memberStatus, leader, members, applied, highest, snapshot } = replica;
  return { memberStatus, leader, members: members.join(), applied, highest, snapshot };
});
const lines = stableList<InspectorLine>(
  () => {
    const one = run.world?.nodes.get(node);
    return one?.view?.replica === undefined ? [] : (run.face.lines?.(one.view.replica, one.up) ?? []);
  },
  (a, b) => a.what === b.what && a.rank?.text === b.rank?.text && a.text === b.text && a.more === b.more,
);
const members = computed<readonly NodeId[]>(() =>
  facts.value === null || facts.value.members === '' ? [] : facts.value.members.split(',').map(Number),
);

const memberStatuses = {
  member: 'voting member',
  'non-voting': 'non-voting member: only replicates the log',
  joining: 'joining: catching up, cannot vote yet',
  rebuilding: 'rebuilding after a lost disk: cannot vote yet',
  removed: 'removed: cannot vote',
} as const;
</script>

<template>
  <dl v-if="facts !== null" class="replica">
    <template v-if="run.program === null">
      <dt>status</dt>
      <dd>{{ memberStatuses[facts.memberStatus] }}</dd>
      <dt>leader</dt>
      <dd>
        <NodeDot v-if="facts.leader !== null" :node="facts.leader" small />{{
          facts.leader === null ? 'unknown' : facts.leader === node ? 'itself' : ''
        }}
      </dd>
    </template>
    <template v-for="{ what, rank, text, more } in lines" :key="what">
      <dt>{{ what }}</dt>
      <dd><RankTag v-if="text === ''" :rank="rank" />{{ text }}<span class="more">{{ more }}</span></dd>
    </template>
    <template v-if="run.program === null">
      <dt>{{ pluralOf(run.face.words.voter) }}</dt>
      <dd :aria-label="nodeList(members)"><NodeDot v-for="member in members" :key="member" :node="member" small /></dd>
      <dt>applied</dt>
      <dd>{{ countText(facts.applied) }}<span class="more">of {{ countText(facts.highest) }} known</span></dd>
      <dt>compacted</dt>
      <dd>{{ facts.snapshot === 0 ? 'nothing' : `up to ${countText(facts.snapshot)}` }}</dd>
    </template>
  </dl>
</template>

<style scoped>
.replica {
  display: grid;
  flex: none;
  grid-template-columns: auto 1fr;
  gap: 4px var(--space-3);
  padding: var(--space-2) var(--space-4) var(--space-3);
  border-top: 1px solid var(--line);
  font-size: var(--size-s);
}

dt,
.more {
  color: var(--text-2);
}

dd {
  display: flex;
  flex-wrap: wrap;
  gap: 3px;
  align-items: center;
  min-height: 16px;
}

.more {
  margin-left: 4px;
}
</style>
