<script setup lang="ts">
import { Pencil, X } from '@lucide/vue';
import { ref } from 'vue';
import type { RunNote } from '#engine/cluster/run-file/notes.ts';
import { clockText } from '#util/format.ts';
import UiTip from '../components/UiTip.vue';
import { useComparisonNotes } from './notes.ts';

defineProps<{ note: RunNote }>();

const notes = useComparisonNotes();
const votes = ref<number[]>([]);
</script>

<template>
  <section class="note" role="status" :aria-label="note.answers ? 'Question' : 'Note'">
    <time class="mono">{{ clockText(note.at) }}</time>
    <p class="selectable">{{ note.text }}</p>
    <button
      v-for="(answer, i) in note.answers"
      :key="i"
      type="button"
      class="button answer"
      @click="votes[i] = (votes[i] ?? 0) + 1"
    >
      <span class="truncate">{{ answer }}</span><b v-if="votes[i]">{{ votes[i] }}</b>
    </button>
    <UiTip text="Edit this note">
      <button type="button" class="button ghost square" aria-label="Edit this note" @click="notes.write(note)">
        <Pencil aria-hidden="true" />
      </button>
    </UiTip>
    <UiTip text="Close this note">
      <button type="button" class="button ghost square" aria-label="Close this note" @click="notes.isClosed = true">
        <X aria-hidden="true" />
      </button>
    </UiTip>
  </section>
</template>

<style scoped>
.note {
  display: flex;
  flex: 0 0 100%;
  flex-wrap: wrap;
  gap: var(--space-1) var(--space-2);
  align-items: center;
  min-width: 0;
  padding: 2px var(--space-1) 2px var(--space-4);
  border: 1px solid var(--line-strong);
  border-radius: var(--radius-2);
}

time {
  color: var(--text-2);
  font-size: var(--size-s);
}

p {
  flex: 1 1 240px;
  overflow-wrap: anywhere;
  white-space: pre-line;
}

.answer {
  max-width: 100%;
}
</style>
