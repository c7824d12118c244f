<script setup lang="ts">
import { ChevronsRight, Pause, Play, Redo2, StepBack, StepForward, StickyNote, Undo2 } from '@lucide/vue';
import { computed } from 'vue';
import { commandText } from '#contract/command-text.ts';
import { speeds, type Speed } from '#engine/cluster/events/frames.ts';
import { clockText } from '#util/format.ts';
import UiSelect from '../components/UiSelect.vue';
import UiTip from '../components/UiTip.vue';
import { speedText } from '../panels/timeline/speed-text.ts';
import CompareTrack from './CompareTrack.vue';
import { useComparisonNotes } from './notes.ts';
import { useComparison } from './store.ts';

const comparison = useComparison();
const playing = computed(() => comparison.status?.playback.playing ?? false);
const speed = computed({
  get: () => String(comparison.status?.playback.speed ?? 1),
  set: (text) => void comparison.setPlayback({ speed: text === 'max' ? 'max' : (Number(text) as Speed) }),
});
const choices = speeds.map((each) => ({ value: String(each), label: speedText(each) }));
const notes = useComparisonNotes();
const marks = computed(() => {
  const end = comparison.status?.end ?? 0;
  return notes.list
    .filter(({ at }) => at <= end)
    .map((note) => ({
      note,
      left: `${end === 0 ? 100 : (100 * note.at) / end}%`,
      label: `${note.answers ? 'Question' : 'Note'} at ${clockText(note.at)}: ${note.text}`,
    }));
});
const undoing = computed(() =>
  [
    { label: 'Undo', icon: Undo2, chord: 'Mod+Z', command: comparison.status?.undo },
    { label: 'Redo', icon: Redo2, chord: 'Mod+Shift+Z', command: comparison.status?.redo },
  ].map(({ command, ...button }) => ({ ...button, what: command ? commandText(command) : '' })),
);
</script>

<template>
  <footer class="time" :class="{ past: comparison.past !== null }" role="group" aria-label="Playback">
    <!-- v-memo keeps the controls from re-rendering when the time changes. -->
    <UiTip
      v-memo="[comparison.at === 0]"
      text="Shows all clusters as they were before the last event."
      chord=","
      side="top"
    >
      <button
        type="button"
        class="button ghost square"
        aria-label="Step back"
        :aria-disabled="comparison.at === 0"
        @click="comparison.step('back')"
      >
        <StepBack aria-hidden="true" />
      </button>
    </UiTip>
    <UiTip v-memo="[playing]" :text="playing ? 'Pauses all clusters.' : 'Plays all clusters.'" chord="Space" side="top">
      <button
        type="button"
        class="button primary square play"
        :aria-label="playing ? 'Pause' : 'Play'"
        @click="comparison.setPlayback({ playing: !playing })"
      >
        <component :is="playing ? Pause : Play" class="solid" aria-hidden="true" />
      </button>
    </UiTip>
    <UiTip v-memo="[]" text="Runs the next event in any cluster." chord="." side="top">
      <button type="button" class="button ghost square" aria-label="One event" @click="comparison.step()">
        <StepForward aria-hidden="true" />
      </button>
    </UiTip>
    <span class="clock mono" role="timer" aria-label="Virtual time" aria-live="off">{{
      clockText(comparison.at)
    }}</span>
    <UiSelect v-model="speed" class="speed" label="Speed" :choices="choices" />
    <div class="line">
      <CompareTrack
        v-if="comparison.status !== null"
        :faults="comparison.status.faults"
        :at="comparison.at"
        :end="comparison.status.end"
        @seek="comparison.seek"
        @release="comparison.release"
      />
      <button
        v-for="({ note, left, label }, i) in marks"
        :key="i"
        type="button"
        class="note"
        :style="{ left }"
        :title="label"
        :aria-label="label"
        @click="notes.goTo(note)"
      >
        {{ note.answers ? '?' : i + 1 }}
      </button>
    </div>
    <div class="edits">
      <UiTip
        v-for="{ label, icon, chord, what } in undoing"
        :key="label"
        :text="`${label} ${what}`"
        :chord="chord"
        side="top"
      >
        <button
          type="button"
          class="button ghost square"
          :aria-label="label"
          :aria-disabled="what === ''"
          @click="comparison.undo(label === 'Redo')"
        >
          <component :is="icon" aria-hidden="true" />
        </button>
      </UiTip>
      <UiTip v-memo="[]" text="Puts a note on the timeline at this moment." chord="N" side="top">
        <button type="button" class="button ghost square" aria-label="Write a note" @click="notes.write()">
          <StickyNote aria-hidden="true" />
        </button>
      </UiTip>
    </div>
    <UiTip
      v-memo="[comparison.past === null]"
      text="Leaves the past, and shows all clusters as they are now."
      chord="End"
      side="top"
    >
      <button
        type="button"
        class="button go"
        :class="{ unneeded: comparison.past === null }"
        @click="comparison.seek(null)"
      >
        <ChevronsRight aria-hidden="true" />Go live
      </button>
    </UiTip>
  </footer>
</template>

<style scoped>
.time {
  display: flex;
  gap: var(--space-3);
  align-items: center;
  min-width: 0;
  padding: 0 var(--space-4);
  border-top: 1px solid var(--line);
}

.past {
  border-top-color: var(--past);
  background: var(--past-soft);
}

.past .clock {
  color: var(--past-text);
}

.time .play {
  flex: none;
  width: 40px;
  height: 40px;
  margin: 0 calc(-1 * var(--space-1));
  border-radius: 50%;
}

.line {
  position: relative;
  flex: 1;
  min-width: 0;
}

.note {
  position: absolute;
  top: 36px;
  min-width: 13px;
  margin-left: -6px;
  padding: 0;
  border: 0;
  border-radius: 3px;
  background: var(--text);
  color: var(--surface);
  font-size: 10px;
  font-weight: 700;
  line-height: 13px;
  text-align: center;
}

.edits {
  display: flex;
}

@media (max-width: 739px) {
  .time {
    flex-wrap: wrap;
  }

  .line {
    flex-basis: 50%;
  }
}

.solid {
  fill: currentcolor;
}

.clock {
  width: 104px;
  font-size: var(--size-l);
  font-weight: 500;
  text-align: center;
}

.speed {
  width: 76px;
}

.go {
  flex: none;
  background: var(--past);
  color: var(--on-past);
}

.go:hover {
  background: var(--past-strong);
}

/* A hidden control keeps its space, so the layout does not shift when the user enters the past. */
.unneeded {
  visibility: hidden;
}
</style>
