<script setup lang="ts">
import { computed } from 'vue';
import { preciseTime } from '#view/model/moment-text.ts';
import { useTimeline } from '../../stores/timeline.ts';
import { useNotes } from '../../stores/notes.ts';
import { useRun } from '../../stores/run.ts';
import { useFuture } from '../../stores/future.ts';

const props = defineProps<{
  total: number;
  /** Each note's x position on the track, px. */
  places: readonly number[];
}>();

const run = useRun();
const timeline = useTimeline();
const notes = useNotes();
const future = useFuture();
const marks = computed(() =>
  notes.list
    .slice(
      0,
      future.isHidden ? Math.max(reached.value, notes.list.findIndex((note) => note === notes.shown) + 1) : undefined,
    )
    .map((note) => {
      void timeline.version;
      const seq = notes.momentOf(note);
      return { note, seq, isAhead: seq >= props.total };
    }),
);
const reached = computed(() => notes.list.filter(({ at }) => at <= run.frameNow).length);
</script>

<template>
  <div v-if="marks.length > 0" class="notes" role="group" aria-label="Notes">
    <button
      v-for="({ note, seq, isAhead }, i) in marks"
      :key="`${note.at} ${note.text}`"
      type="button"
      class="note"
      :class="{ question: note.answers !== undefined, coming: i >= reached }"
      :style="{ left: `${places[i]}px` }"
      :title="`${preciseTime(note.at)}: ${note.text}`"
      :aria-label="`${note.answers === undefined ? 'Note' : 'Question'} at ${preciseTime(note.at)}: ${note.text}`"
      @click="isAhead ? notes.show(note) : (timeline.seek(seq), notes.show(note))"
    >
      {{ note.answers === undefined ? i + 1 : '?' }}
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

.coming {
  background: var(--surface);
  box-shadow: inset 0 0 0 1px var(--text-3);
  color: var(--text-2);
}
</style>
