<script setup lang="ts">
import type { Notes } from '../../stores/notebook.ts';

defineProps<{
  notes: Notes;
  /** Each note's x position on the track, px. */
  places: readonly number[];
}>();
</script>

<template>
  <div v-if="notes.marked.length > 0" class="notes" role="group" aria-label="Notes">
    <button
      v-for="(note, i) in notes.marked"
      :key="`${i} ${note.text}`"
      type="button"
      class="note"
      :class="{ question: note.answers !== undefined, coming: i >= notes.reached }"
      :style="{ left: `${places[i]}px` }"
      :title="`${notes.whereIs(note)}: ${note.text}`"
      :aria-label="`${note.answers === undefined ? 'Note' : 'Question'} at ${notes.whereIs(note)}: ${note.text}`"
      @click="notes.goTo(note)"
    >
      <span>{{ note.answers === undefined ? i + 1 : '?' }}</span>
    </button>
  </div>
</template>

<style scoped>
.notes {
  position: absolute;
  z-index: 2;
  inset: 0 0 auto;
  height: 0;
}

.note {
  position: absolute;
  top: -11px;
  display: grid;
  place-items: end center;
  width: 24px;
  height: 24px;
  margin-left: -12px;
  padding: 0;
  border: 0;
  background: none;
}

/* The button is larger than its badge, which stays above the buttons of close notes. */
span {
  z-index: 1;
  min-width: 13px;
  border-radius: 3px 3px 3px 0;
  background: var(--text);
  color: var(--surface);
  font-size: var(--size-s);
  font-weight: 700;
  line-height: 13px;
  text-align: center;
}

.coming span {
  background: var(--surface);
  box-shadow: inset 0 0 0 1px var(--text-3);
  color: var(--text-2);
}
</style>
