<script setup lang="ts">
import { computed, ref, useId, watch } from 'vue';
import type { ListField } from '#cluster/network/faults/fault.ts';
import UiTip from '../../components/UiTip.vue';
import { parseFieldList, listText, unitOf } from './fault-fields.ts';

const props = defineProps<{ field: ListField }>();
const values = defineModel<readonly number[]>({ required: true });

const id = useId();
const shown = computed(() => listText(props.field, values.value));
const typed = ref(shown.value);
const typing = ref(false);
const read = computed(() => parseFieldList(props.field, typed.value));
const error = computed(() => ('error' in read.value ? read.value.error : ''));
watch(shown, (next) => {
  if (!typing.value) typed.value = next;
});

/** Sends the list if it is valid. Invalid text stays in the field with its error message. */
function commit(): void {
  typing.value = false;
  if (!('values' in read.value)) return;
  if (typed.value !== shown.value) values.value = read.value.values;
  typed.value = listText(props.field, read.value.values);
}

function revert(event: Event): void {
  typed.value = shown.value;
  (event.target as HTMLElement).blur();
}
</script>

<template>
  <div class="list">
    <div class="line flex-row space-between">
      <UiTip :text="field.meaning" side="right">
        <label :for="id">{{ field.label }}</label>
      </UiTip>
      <span class="unit" aria-hidden="true">{{ unitOf(field) }}</span>
    </div>
    <textarea
      :id="id"
      v-model="typed"
      class="field"
      rows="2"
      autocomplete="off"
      spellcheck="false"
      :aria-invalid="error !== ''"
      :aria-describedby="`${id}-error`"
      @focus="typing = true"
      @blur="commit"
      @keydown.enter.prevent="commit"
      @keydown.esc="revert"
    />
    <p :id="`${id}-error`" class="error" aria-live="polite">{{ error }}</p>
  </div>
</template>

<style scoped>
.list {
  padding: 2px 0 var(--space-1);
}

.line {
  height: 24px;
  color: var(--text-2);
}

.unit {
  min-width: 20px;
  font-size: var(--size-s);
}

.field {
  display: block;
  width: 100%;
  min-height: 44px;
  field-sizing: content;
  padding: 4px 8px;
  line-height: 17px;
  resize: none;
}

.error {
  min-height: 16px;
  color: var(--danger);
  font-size: var(--size-s);
}

.error:empty {
  min-height: 0;
}
</style>
