<script setup lang="ts">
import { computed } from 'vue';
import type { Face } from '#protocols/kit/face/face.ts';
import { nameOf, type NodeId } from '#protocols/kit/protocol.ts';
import { capital } from '#util/format.ts';
import NodeDot from '../../components/NodeDot.vue';
import RankTag from '../../components/RankTag.vue';
import type { ServerRow, ServerSlotState } from '#view/model/server-rows.ts';
import { beforeRank } from '#view/model/words.ts';
import { stateText, type EntryFacts, type SlotTipFacts } from './slot-facts.ts';

const { face, facts, row, entries, slotName, servers } = defineProps<{
  face: Face;
  facts: SlotTipFacts;
  /** The server under the pointer. `state` is the slot's state on that server. */
  row: ServerRow | undefined;
  state: ServerSlotState;
  /** The entry that this server overwrote in the slot, and the chosen entry that will overwrite its current one. */
  entries: readonly EntryFacts[];
  slotName: string;
  servers: readonly NodeId[];
  /** What a click does By hand. */
  hint?: string;
}>();

const what = computed(() => {
  if (facts.value !== null) return facts.value;
  return facts.chosen ? 'value no longer kept' : `nothing ${face.words.held} yet`;
});
</script>

<template>
  <div class="picture-tip">
    <p class="head">
      <strong>{{ slotName }} {{ facts.slot }}</strong>
      <span v-if="facts.rank !== null"
        >{{ facts.chosen ? face.words.chosen : face.words.held }} {{ beforeRank(facts.rank, 'in')
        }}<RankTag :rank="facts.rank" inside
      /></span>
    </p>
    <p><span :class="facts.value === null ? 'none' : 'value'">{{ what }}</span></p>
    <p v-if="facts.repeat !== null">{{ capital(facts.repeat) }}</p>
    <p v-if="facts.value === 'no-op' && face.entries?.noOpMeaning" class="none">{{ face.entries.noOpMeaning }}</p>
    <p v-if="facts.own !== null && facts.chosen" class="none">
      {{ face.words.held }} {{ beforeRank(facts.own, 'in') }}<RankTag :rank="facts.own" inside />
    </p>
    <p v-if="row !== undefined" class="here">
      <NodeDot :node="row.node" :hollow="!row.up" small />{{ stateText(face, state)
      }}{{ row.up ? '' : face.isOpaque ? ' (before its crash)' : ' (on its disk)' }}
    </p>
    <p v-for="{ label, rank, value } in entries" :key="label" class="entry">
      <span class="none">{{ label }}</span><RankTag :rank="rank" inside /><span class="value">{{ value }}</span>
    </p>
    <dl>
      <template
        v-for="(nodes, label) in { [`${face.words.held} by`]: facts.voters, 'applied by': facts.applied }"
        :key="label"
      >
        <dt>{{ label }}</dt>
        <dd class="flex-wrap">
          <NodeDot
            v-for="node in servers"
            :key="node"
            :node="node"
            :hollow="!nodes.includes(node)"
            :aria-label="nameOf(node)"
            small
          />
        </dd>
      </template>
    </dl>
    <p v-if="hint">{{ hint }}</p>
  </div>
</template>

<style scoped>
.head span,
.none,
dt {
  color: var(--text-2);
}

.value {
  white-space: normal;
}

.here,
.entry {
  display: flex;
  align-items: center;
  gap: 6px;
}

dl {
  display: grid;
  grid-template-columns: auto 1fr;
  gap: 4px var(--space-2);
  align-items: center;
}

dd {
  gap: 2px;
}
</style>
