<script setup lang="ts">
import { Play, Plus, X } from '@lucide/vue';
import { computed } from 'vue';
import { AXES_MAX } from '#features/experiments/sweep/limits.ts';
import { asSentences } from '#view/model/moment-text.ts';
import UiSelect from '#renderer/components/UiSelect.vue';
import { useSweep } from './store.ts';

const emit = defineEmits<{ start: [] }>();
const sweep = useSweep();

const seedChoices = computed(() =>
  [...new Set([5, 10, 30, 100, 300, 1000, sweep.setup?.spec?.seeds ?? 30])]
    .sort((a, b) => a - b)
    .map((count) => ({ value: String(count), label: String(count) })),
);

const choicesFor = (index: number) =>
  sweep.choices.filter(({ value }) => sweep.axes.every(({ name }, i) => i === index || name !== value));

function toggleSecond(): void {
  if (sweep.axes.length < AXES_MAX) sweep.axes.push(sweep.fieldFor(choicesFor(1)[0]!.value));
  else sweep.axes.pop();
}
</script>

<template>
  <form class="flex-wrap" aria-label="Sweep settings" @submit.prevent="emit('start')">
    <div v-for="(axis, i) in sweep.axes" :key="i" class="group axis flex-row gap-2">
      <span class="muted-text">{{ i === 0 ? 'Vary' : 'and' }}</span>
      <UiSelect
        :label="i === 0 ? 'Setting' : 'Second setting'"
        :choices="choicesFor(i)"
        :model-value="axis.name"
        @update:model-value="(name) => (sweep.axes[i] = sweep.fieldFor(name))"
      />
      <input
        v-model="axis.text"
        class="field"
        type="text"
        maxlength="1000"
        spellcheck="false"
        placeholder="Values, separated by commas"
        :aria-label="i === 0 ? 'Values' : 'Second values'"
        :readonly="sweep.hasGroups(axis.name)"
      />
    </div>
    <button
      type="button"
      class="button ghost"
      :aria-label="`${sweep.axes.length < AXES_MAX ? 'Add a' : 'Remove the'} second setting`"
      @click="toggleSecond"
    >
      <template v-if="sweep.axes.length < AXES_MAX"><Plus aria-hidden="true" />Second setting</template>
      <X v-else aria-hidden="true" />
    </button>
    <div class="group flex-row gap-2">
      <span class="muted-text">Seeds</span><UiSelect v-model="sweep.seeds" label="Seeds" :choices="seedChoices" />
    </div>
    <label class="group flex-row gap-2"
      ><span class="muted-text">Run length</span
      ><input v-model="sweep.until" class="field length" type="text" maxlength="20" spellcheck="false"
    /></label>
    <button type="submit" class="button primary"><Play aria-hidden="true" />Run sweep</button>
    <p v-if="sweep.problem !== ''" role="alert">{{ asSentences(sweep.problem) }}</p>
  </form>
</template>

<style scoped>
form {
  position: relative;
  gap: var(--space-2) var(--space-3);
  padding: var(--space-2) var(--space-3);
  border-radius: var(--radius-3);
  background: var(--surface-2);
}

.axis {
  flex: 1 1 380px;
}

.axis .field {
  flex: 1;
  width: 0;
}

.length {
  width: 68px;
}

p {
  flex-basis: 100%;
  color: var(--danger);
  overflow-wrap: anywhere;
}
</style>
