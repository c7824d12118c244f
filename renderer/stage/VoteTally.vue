<script setup lang="ts">
/** The audience's votes on the last question. They stay visible while the run plays out the answer. */
import { X } from '@lucide/vue';
import { computed, useTemplateRef } from 'vue';
import { plural } from '#util/plural.ts';
import IconButton from '../components/IconButton.vue';
import { useNotes } from '../stores/notes.ts';
import { useUi } from '../stores/ui.ts';
import { useCardBounds } from './layout/use-card-bounds.ts';

const props = defineProps<{
  /** It stands in the column of the notes. */
  isBeside: boolean;
}>();

const notes = useNotes();
const ui = useUi();
const most = computed(() => Math.max(1, ...(notes.tally?.votes ?? [])));
const card = useTemplateRef<HTMLElement>('card');
const bounded = computed(() => (props.isBeside ? null : card.value));
useCardBounds('tally', bounded, [() => ui.presenting]);
</script>

<template>
  <section
    v-if="notes.tally !== null && !notes.isTallyAway"
    ref="card"
    class="votes"
    :class="{ large: ui.presenting, beside: isBeside }"
    aria-label="Audience votes"
  >
    <header class="flex-row gap-2 space-between semibold">
      <p>{{ notes.tally.question.text }}</p>
      <IconButton :icon="X" label="Close the votes" :tip="false" @click="notes.tally = null" />
    </header>
    <p
      v-for="(count, i) in notes.tally.votes"
      :key="i"
      class="answer flex-row gap-2 space-between"
      :style="{ '--share': `${(100 * count) / most}%` }"
    >
      <span>{{ notes.tally.question.answers![i] }}</span> <b>{{ plural(count, 'vote') }}</b>
    </p>
  </section>
</template>

<style scoped>
.votes {
  position: absolute;
  z-index: var(--layer-drawer);
  top: min(100px, 24%);
  left: var(--space-4);
  width: min(15em, 42%);
  max-height: 55%;
  padding: var(--space-2) var(--space-3) var(--space-3);
  overflow-y: auto;
  border-radius: var(--radius-3);
  background: var(--surface);
  box-shadow: var(--shadow-2);
  overflow-wrap: anywhere;
}

.large {
  top: min(150px, 28%);
  font-size: 18px;
  line-height: 1.35;
}

.beside {
  position: static;
  width: auto;
  max-height: none;
  pointer-events: auto;
}

b,
.button {
  flex: none;
}

.answer {
  margin-top: var(--space-1);
  padding: 2px var(--space-2);
  border-radius: var(--radius-1);
  background: linear-gradient(to right, var(--accent-soft) var(--share), transparent 0);
}
</style>
