<script setup lang="ts">
/** A field in which the user proposes a value. With a replicated log, a client writes the value. */
import { computed, toRef, useTemplateRef } from 'vue';
import { nameOf, TEXT_LENGTH_MAX } from '../../../src/kit/protocol.ts';
import UiTip from '../../components/UiTip.vue';
import { canSendOperation } from '../../stores/can-send-operation.ts';
import { useColumn } from '../../stores/column.ts';
import { useOwnValue } from '../../stores/own-value.ts';
import { useRun } from '../../stores/run.ts';
import { useSelection } from '../../stores/selection.ts';
import { pickProposalSender, parseWriteText } from './proposal.ts';

const run = useRun();
const selection = useSelection();
const field = useTemplateRef<HTMLInputElement>('field');
const own = useOwnValue();
const typed = toRef(useColumn(), 'typedValue');
const isWrite = computed(() => run.protocol.propose === null);
/** The default key for a write. A user's program accepts only numeric keys. */
const usualKey = computed(() => (run.program === null ? 'x' : '1'));
const verb = computed(() => (isWrite.value ? 'Send' : 'Propose'));
const sender = computed(() => (isWrite.value ? 'client' : run.face.words.proposer));
const tip = computed(
  () =>
    `${isWrite.value ? `A client writes the value to ${usualKey.value}, unless you name another key` : 'Proposes the value'}. Select a ${sender.value} first to choose who sends it.`,
);
let isSending = false;

async function submit(): Promise<void> {
  const value = typed.value.trim();
  if (value === '' || run.world === null || isSending) return field.value?.focus();
  const node = pickProposalSender(run.world, selection.node);
  if (node === null)
    return run.refuse(
      `${verb.value} the value`,
      isWrite.value && run.clients.length === 0
        ? 'This run has no client. Start a new run with one.'
        : `No ${sender.value} is running. Restart one.`,
    );
  const operation = isWrite.value ? parseWriteText(value, usualKey.value) : null;
  if (typeof operation === 'string') return run.refuse(`${verb.value} the value`, operation);
  if (operation !== null && !canSendOperation(run, operation)) return;
  isSending = true;
  const place = await run.command(
    operation === null
      ? { type: 'propose', node, value, ...(run.world.client.enabled && { priority: true }) }
      : { type: 'request', node, request: { type: 'operate', operation } },
    `${verb.value} the value through ${nameOf(node)}`,
  );
  isSending = false;
  if (place === null || typed.value.trim() !== value) return;
  typed.value = '';
  // The next key is usually a shortcut, which the field would take as text.
  field.value?.blur();
}
</script>

<template>
  <form class="propose" data-point="propose" @submit.prevent="submit">
    <input
      ref="field"
      v-model="typed"
      class="field"
      aria-label="Your own value"
      autocomplete="off"
      spellcheck="false"
      :placeholder="isWrite ? `${usualKey} = 5` : 'Your value'"
      :maxlength="isWrite ? undefined : TEXT_LENGTH_MAX"
      :disabled="run.locked !== null"
      @keydown.esc="field?.blur()"
    />
    <UiTip :text="run.locked ?? tip" side="top">
      <button type="submit" class="button" :disabled="run.locked !== null">{{ verb }}</button>
    </UiTip>
    <p v-if="own.current !== null && !run.withholds" class="fate" :class="own.current.fate" role="status">
      {{ own.current.sentence }}
    </p>
  </form>
</template>

<style scoped>
.propose {
  display: flex;
  flex-wrap: wrap;
  gap: 2px var(--space-2);
  align-items: center;
}

.field,
.button {
  font-size: inherit;
}

.fate {
  flex: 1 1 220px;
  color: var(--text-2);
  font-size: 0.93em;
  line-height: 1.2;
  overflow-wrap: anywhere;
}

.fate.chosen {
  color: var(--chosen-text);
}

.fate.lost {
  color: var(--warn);
}

.field {
  flex: 1 1 90px;
  width: 0;
  text-align: left;
}
</style>
