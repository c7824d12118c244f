<script setup lang="ts">
/** Entries of the story. Clicking one jumps to its moment. */
import type { RunPlace } from '#cluster/setup/run.ts';
import NodeText from '../../components/NodeText.vue';
import { usePlaces } from '../../stores/places.ts';
import { useTimeline } from '../../stores/timeline.ts';
import AgainButton from '../quick/AgainButton.vue';
import type { StoryEntry } from './entries.ts';

defineProps<{ entries: readonly StoryEntry[] }>();

const places = usePlaces();
const timeline = useTimeline();

/** An entry for several events gives the time of the first and of the last, one below the other. */
function spanText(span: readonly RunPlace[]): string {
  return [...new Set(span.map((event) => places.ofEvent(event)))].join('–\n');
}
</script>

<template>
  <ol class="entries">
    <li
      v-for="{ seq, at, span, title, detail, again, node, tone } in entries"
      :key="`${seq} ${title}`"
      v-memo="[seq, title, detail, span?.[0].seq, span?.[1].seq, places.record, again?.seq]"
      :class="tone"
      :style="node === null ? undefined : { '--of': `var(--node-${node})` }"
    >
      <button type="button" class="entry" aria-description="Shows this moment" @click="timeline.seekStep(seq + 1)">
        <NodeText class="title" :text="title" /><time>{{ spanText(span ?? [{ at, seq }]) }}</time>
        <NodeText v-if="detail" class="detail" :text="detail" />
      </button>
      <AgainButton v-if="again" class="again" :seq="again.seq" :value="again.value" />
    </li>
  </ol>
</template>

<style scoped>
li {
  --of: var(--text-3);
}

.entry {
  display: grid;
  grid-template-columns: 8px minmax(0, 1fr) auto;
  column-gap: 8px;
  width: 100%;
  padding: 3px 10px;
  border: 0;
  border-radius: var(--radius-1);
  background: none;
  font: inherit;
  text-align: left;
  overflow-wrap: anywhere;
  user-select: text;
}

.entry:hover {
  background: var(--surface-2);
}

.entry::before {
  content: '';
  width: 8px;
  height: 8px;
  margin-top: 5px;
  border-radius: 50%;
  background: var(--of);
}

.own .entry::before {
  outline: 1.5px solid var(--text);
  outline-offset: 1.5px;
}

.chosen {
  --of: var(--chosen);
}

.aborted {
  --of: var(--warn);
}

.broken .entry {
  --of: var(--danger);

  color: var(--danger);
}

.broken .title {
  font-weight: 600;
}

.detail {
  grid-column: 2 / -1;
}

.again {
  display: block;
  margin: 0 0 4px 26px;
}

time {
  font-size: var(--size-s);
  text-align: right;
  white-space: pre;
}

.detail,
time {
  color: var(--text-2);
}
</style>
