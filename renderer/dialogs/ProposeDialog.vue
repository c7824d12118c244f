<script setup lang="ts">
import { computed, onMounted, ref } from 'vue';
import { nameOf, TEXT_LENGTH_MAX, type NodeId } from '../../src/kit/protocol.ts';
import { capital } from '../../src/util/format.ts';
import UiDialog from '../components/UiDialog.vue';
import UiSelect from '../components/UiSelect.vue';
import { useRun } from '../stores/run.ts';
import { useDocumentDialog } from './use-document-dialog.ts';
import { useDialogDraft } from './use-dialog-draft.ts';

const props = defineProps<{ node: NodeId }>();
const emit = defineEmits<{ close: [] }>();

const run = useRun();
const selectedProposer = ref(String(props.node));
const value = ref('');
const field = ref<HTMLInputElement | null>(null);

const proposers = computed(() =>
  [...(run.world?.nodes.values() ?? [])]
    .filter(({ up, view }) => up && (view?.roles.includes(run.face.words.proposer) ?? true))
    .map(({ node }) => ({ value: String(node), label: nameOf(node) })),
);

useDocumentDialog(
  () => emit('close'),
  () => [value.value],
);

const discardDraft = useDialogDraft(['propose'], { value });

function finish(): void {
  discardDraft();
  emit('close');
}

async function propose(): Promise<void> {
  const text = value.value.trim();
  const node = Number(selectedProposer.value);
  const done = await run.command(
    {
      type: 'propose',
      node,
      ...(text !== '' && { value: text }),
      ...(run.world?.client.enabled && { priority: true }),
    },
    `Propose at ${nameOf(node)}`,
  );
  if (done === null) return;
  finish();
}

onMounted(() => field.value?.focus());
</script>

<template>
  <UiDialog title="Propose a value" :description="run.face.words.asking" width="400px" @close="emit('close')">
    <form id="propose" @submit.prevent="propose">
      <div class="line">
        <label for="propose-value">Value</label>
        <input
          id="propose-value"
          ref="field"
          v-model="value"
          class="field"
          placeholder="the next word"
          autocomplete="off"
          spellcheck="false"
          :maxlength="TEXT_LENGTH_MAX"
        />
      </div>
      <div class="line">
        <span id="propose-at">{{ capital(run.face.words.proposer) }}</span>
        <UiSelect v-model="selectedProposer" :label="capital(run.face.words.proposer)" :choices="proposers" />
      </div>
    </form>
    <template #buttons>
      <button type="button" class="button" @click="finish">Cancel</button>
      <button type="submit" form="propose" class="button primary">Propose</button>
    </template>
  </UiDialog>
</template>

<style scoped>
form {
  display: grid;
  gap: var(--space-3);
}

.line {
  display: grid;
  grid-template-columns: 88px 1fr;
  align-items: center;
}

.line > :first-child {
  color: var(--text-2);
}
</style>
