<script setup lang="ts">
/** The note at the current moment. A question also counts the audience's answers, by click or digit key. */
import { Pencil, Play, X } from '@lucide/vue';
import { onMounted, onUnmounted, useTemplateRef } from 'vue';
import IconButton from '../components/IconButton.vue';
import { isTakingKeys } from '../actions/keys.ts';
import { useMembers } from '../stores/members.ts';
import { useNotes } from '../stores/notes.ts';
import { useUi } from '../stores/ui.ts';
import { useCardBounds } from './layout/use-card-bounds.ts';
import VoteTally from './VoteTally.vue';

const notes = useNotes();
const ui = useUi();
const members = useMembers();
useCardBounds('note', useTemplateRef<HTMLElement>('card'), [() => ui.presenting]);

/** Takes the digits and Space before the window's shortcuts do. */
function press(event: KeyboardEvent): void {
  if (!notes.takesKey(event) || isTakingKeys(event)) return;
  if (event.key === ' ') notes.playOn();
  else notes.vote(Number(event.key) - 1);
  event.preventDefault();
  event.stopImmediatePropagation();
}

onMounted(() => window.addEventListener('keydown', press, true));
onUnmounted(() => window.removeEventListener('keydown', press, true));
</script>

<template>
  <section
    v-if="notes.shown !== null"
    ref="card"
    class="note"
    :class="{
      asking: notes.isAsking,
      presenting: ui.presenting,
      docked: members.supportsChanges && ui.membersShown,
    }"
    role="status"
    :aria-label="notes.isAsking ? 'Question' : 'Note'"
  >
    <p class="text selectable">{{ notes.shown.text }}</p>
    <ol v-if="notes.shown.answers" class="answers">
      <li v-for="(answer, i) in notes.shown.answers" :key="i">
        <button
          type="button"
          class="button"
          :class="{ most: notes.votes[i]! > 0 && notes.votes[i] === Math.max(...notes.votes) }"
          :aria-label="`${answer}: ${notes.votes[i]}`"
          @click="notes.vote(i)"
        >
          <kbd aria-hidden="true">{{ i + 1 }}</kbd>{{ answer }}<b v-if="notes.votes[i]! > 0">{{ notes.votes[i] }}</b>
        </button>
      </li>
    </ol>
    <div class="buttons">
      <button v-if="notes.isAsking" type="button" class="button primary" @click="notes.playOn()">
        <Play aria-hidden="true" />Continue
      </button>
      <IconButton :icon="Pencil" label="Edit this note" @click="notes.edit(notes.shown)" />
      <IconButton :icon="X" label="Close this note" @click="notes.show(null)" />
    </div>
  </section>
  <VoteTally />
</template>

<style scoped>
.note {
  position: absolute;
  z-index: var(--layer-drawer);
  bottom: 64px;
  left: 50%;
  display: grid;
  grid-template-columns: minmax(0, 1fr) auto;
  gap: var(--space-3) var(--space-5);
  align-items: center;
  width: max-content;
  max-width: min(560px, calc(100% - 48px));
  padding: var(--space-4) var(--space-5);
  border-radius: var(--radius-3, 12px);
  background: var(--surface);
  box-shadow: var(--shadow-3);
  transform: translateX(-50%);
}

.presenting {
  bottom: 14px;
}

.asking .text {
  grid-column: 1 / -1;
}

.text {
  font-size: 18px;
  font-weight: 600;
  line-height: 25px;
  overflow-wrap: anywhere;
  white-space: pre-wrap;
}

.answers {
  display: flex;
  flex-wrap: wrap;
  gap: var(--space-2);
  margin: 0;
  padding: 0;
  list-style: none;
}

.answers .button {
  height: auto;
  min-height: 34px;
  white-space: normal;
}

.answers b {
  min-width: 20px;
  font-variant-numeric: tabular-nums;
}

.most {
  border-color: var(--accent);
  box-shadow: inset 0 0 0 1px var(--accent);
}

kbd {
  color: var(--text-3);
  font-family: inherit;
  font-size: var(--size-s);
}

.buttons {
  display: flex;
  gap: var(--space-1);
}

@container (max-height: 559px) {
  .note:not(.presenting) {
    bottom: 46px;
    gap: var(--space-2) var(--space-4);
    padding: var(--space-2) var(--space-4);
  }

  .text {
    font-size: 15px;
    line-height: 20px;
  }
}

/* A low stage has room for the islands only beside the note. */
@container (max-height: 339px) {
  .note:not(.docked) {
    right: 12px;
    bottom: 36px;
    left: auto;
    grid-template-columns: minmax(0, 1fr);
    max-width: 38%;
    max-height: calc(100% - 80px);
    overflow-y: auto;
    transform: none;
  }
}

.docked {
  max-width: min(560px, calc(100% - 156px));
}
</style>
