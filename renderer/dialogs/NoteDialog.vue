<script setup lang="ts">
import { computed, ref } from 'vue';
import UiDialog from '../components/UiDialog.vue';
import type { Notes } from '../stores/notebook.ts';
import { useDocumentDialog } from './use-document-dialog.ts';
import { useDialogDraft } from '../stores/drafts.ts';

const { notes } = defineProps<{ notes: Notes }>();
const emit = defineEmits<{ close: [] }>();

const ANSWERS_MAX = 4;

const draft = notes.draft;
const text = ref(draft?.of?.text ?? '');
const answers = ref<string[]>(Array.from({ length: ANSWERS_MAX }, (_, i) => draft?.of?.answers?.[i] ?? ''));
const filledAnswers = computed(() => answers.value.map((one) => one.trim()).filter((one) => one !== ''));
const answersError = computed(() => (filledAnswers.value.length === 1 ? 'A question needs at least two answers.' : ''));

useDocumentDialog(
  () => emit('close'),
  () => [text.value, ...answers.value],
);

const discardDraft = useDialogDraft(['note', draft?.of], { text, answers }, { isProse: true });

function finish(): void {
  discardDraft();
  emit('close');
}

async function save(): Promise<void> {
  if (text.value.trim() === '' || answersError.value !== '') return;
  if (await notes.save(text.value.trim(), filledAnswers.value)) finish();
}

async function remove(): Promise<void> {
  if (draft?.of) await notes.remove(draft.of);
  finish();
}
</script>

<template>
  <UiDialog
    :title="draft?.of ? 'Edit the note' : 'Write a note'"
    :description="`The note appears at ${notes.whereIs(draft ?? { at: 0, seq: 0 })}. Add answers to make it a question that pauses playback.`"
    width="460px"
    @close="emit('close')"
  >
    <form id="note" class="grid-gap-2" @submit.prevent="save">
      <label class="muted-text" for="note-text">Text</label>
      <textarea id="note-text" v-model="text" class="field" rows="4" maxlength="2000" />
      <fieldset class="grid-gap-2">
        <legend class="muted-text">Answers, if it is a question</legend>
        <input
          v-for="(_, i) in answers"
          :key="i"
          v-model="answers[i]"
          class="field"
          :aria-label="`Answer ${i + 1}`"
          :placeholder="`${i + 1}`"
          maxlength="200"
          autocomplete="off"
        />
      </fieldset>
      <p v-if="answersError !== ''" class="wrong danger-text" role="alert">{{ answersError }}</p>
    </form>
    <template #buttons>
      <button v-if="draft?.of" type="button" class="button danger remove" @click="remove">Remove</button>
      <button type="button" class="button" @click="finish">Cancel</button>
      <button type="submit" form="note" class="button primary" :disabled="text.trim() === '' || answersError !== ''">
        Save
      </button>
    </template>
  </UiDialog>
</template>

<style scoped>
fieldset {
  grid-template-columns: repeat(2, minmax(0, 1fr));
  min-width: 0;
  margin-top: var(--space-2);
}

legend {
  margin-bottom: var(--space-2);
}

.remove {
  margin-right: auto;
}
</style>
