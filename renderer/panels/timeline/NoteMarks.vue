<script setup lang="ts">
/** The notes on the timeline, each a button that goes to its moment. */
import { computed } from 'vue';
import { preciseTime } from '../../moment-text.ts';
import { useHistory } from '../../stores/history.ts';
import { useNotes } from '../../stores/notes.ts';
import { placeOf, sideBySide } from './clusters.ts';

/** From one mark to the next, px: as a run grows, its first notes would come to lie on each other. */
const GAP = 15;

const props = defineProps<{ total: number; width: number }>();

const history = useHistory();
const notes = useNotes();
const marks = computed(() =>
  notes.list.map((note) => {
    void history.version;
    const seq = notes.momentOf(note);
    return { note, seq, x: placeOf(Math.min(seq, props.total), props.total, props.width), isAhead: seq >= props.total };
  }),
);
const places = computed(() => sideBySide(marks.value.map(({ x }) => x), GAP, props.width));
</script>

<template>
  <div v-if="marks.length > 0" class="notes" role="group" aria-label="Notes">
    <button
      v-for="({ note, seq, isAhead }, i) in marks"
      :key="`${note.at} ${note.text}`"
      type="button"
      class="note"
      :class="{ question: note.answers !== undefined }"
      :style="{ left: `${places[i]}px` }"
      :title="`${preciseTime(note.at)}: ${note.text}`"
      :aria-label="`${note.answers === undefined ? 'Note' : 'Question'} at ${preciseTime(note.at)}: ${note.text}`"
      @click="isAhead ? notes.show(note) : (history.seek(seq), notes.show(note))"
    >
      {{ note.answers === undefined ? i + 1 : '?' }}
    </button>
  </div>
</template>

<style scoped>
.notes {
  position: absolute;
  z-index: 1;
  inset: 1px 0 auto;
  height: 0;
}

.note {
  position: absolute;
  min-width: 13px;
  height: 13px;
  margin-left: -6px;
  padding: 0;
  border: 0;
  border-radius: 3px 3px 3px 0;
  background: var(--text);
  color: var(--surface);
  font-size: 10px;
  font-weight: 700;
  line-height: 13px;
  text-align: center;
}
</style>
