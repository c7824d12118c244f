<script setup lang="ts">
/** Saves the run as a scenario, with a title, a description, and expectations suggested from the run. */
import { computed, onMounted, ref, useTemplateRef } from 'vue';
import { ABOUT_MAX } from '#cluster/run-file/schema.ts';
import { slotWord } from '#view/model/words.ts';
import { readable } from '#protocols/kit/face/face.ts';
import { namedMembers } from '#protocols/kit/named-text.ts';
import { useFiles } from '../stores/files.ts';
import { useRun } from '../stores/run.ts';
import { useDocumentDialog } from './use-document-dialog.ts';
import { useDialogDraft } from '../stores/drafts.ts';
import { usePlaces } from '../stores/time/places.ts';

const emit = defineEmits<{ close: [] }>();

const OFFERED_MAX = 6;

const run = useRun();
const places = usePlaces();
const files = useFiles();
const title = ref(
  (run.session?.title ?? '') ||
    files.name.replace(/\.[^.]+$/, '') ||
    `${run.protocol.title}, ${run.nodes.length} nodes`,
);
const about = ref(run.session?.about ?? '');
const selectedExpectations = ref<string[]>([]);

const suggestions = computed(() => {
  const { world, protocol, face } = run;
  if (world === null) return [];
  const words = (value: string): string => (/^[a-z]+$/.test(value) ? value : `"${value}"`);
  // A condition names a change of members as the log has it.
  const typed = (value: string): string =>
    protocol.sortOf?.(value) === 'command' ? readable(face, value) : protocol.leaders ? namedMembers(value) : value;
  const decisions = [...world.chosen.values()]
    .filter(({ value, conflict }) => conflict === null && !value.includes('"'))
    .slice(-OFFERED_MAX)
    .map(({ value, slot, at, seq }) => ({
      text: `${words(typed(value))} ${face.words.chosen} in ${slotWord(protocol)} ${slot}`,
      because: `at ${places.ofEvent({ at, seq })}`,
    }));
  const broken = [...new Set(world.violations.map(({ check }) => check))].map((check) => ({
    text: `${check} violated`,
    because: 'as in this run',
  }));
  return [
    ...decisions,
    ...broken,
    ...(broken.length === 0 ? [{ text: 'never a check violated', because: 'as in this run' }] : []),
  ];
});

useDocumentDialog(
  () => emit('close'),
  () => [title.value, about.value],
);

const discardDraft = useDialogDraft(
  ['scenario', run.session?.header],
  { title, about, selectedExpectations },
  { isProse: true },
);
// A draft may have expectations that are no longer offered, and so could not be unchecked.
selectedExpectations.value = selectedExpectations.value.filter((text) =>
  suggestions.value.some((one) => one.text === text),
);

function finish(): void {
  discardDraft();
  emit('close');
}

async function save(): Promise<void> {
  if (title.value.trim() === '') return;
  const written = { title: title.value.trim(), about: about.value.trim(), expect: [...selectedExpectations.value] };
  if (await files.saveScenario(written)) finish();
}

const field = useTemplateRef<HTMLInputElement>('field');
onMounted(() => {
  field.value?.focus();
  field.value?.select();
});
</script>

<template>
  <form id="scenario" class="grid-gap-2" @submit.prevent="save" @reset.prevent="finish">
    <label class="muted-text" for="scenario-title">Title</label>
    <input
      id="scenario-title"
      ref="field"
      required
      pattern=".*\S.*"
      v-model="title"
      class="field"
      maxlength="120"
      autocomplete="off"
    />
    <label class="muted-text" for="scenario-about">What to watch for</label>
    <textarea id="scenario-about" v-model="about" class="field" rows="4" :maxlength="ABOUT_MAX" />
    <fieldset v-if="suggestions.length > 0">
      <legend class="muted-text">Expectations</legend>
      <label v-for="{ text, because } in suggestions" :key="text" class="offer muted-text"
        ><input v-model="selectedExpectations" type="checkbox" :value="text" /><span
          >{{ text }} <small class="muted-text">{{ because }}</small></span
        ></label
      >
    </fieldset>
  </form>
</template>

<style scoped>
fieldset {
  display: grid;
  margin-top: var(--space-2);
}

legend {
  margin-bottom: 6px;
}

.offer {
  display: flex;
  align-items: center;
  min-height: var(--control);
  gap: var(--space-2);
  color: var(--text);
  overflow-wrap: anywhere;
}
</style>
