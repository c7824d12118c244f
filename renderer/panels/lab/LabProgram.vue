<script setup lang="ts">
import { extraFaults, usualFaults, type ProgramFault } from '#explore/fuzz/program/target.ts';
import { capital } from '#util/format.ts';

defineProps<{ command: string; offered?: readonly ProgramFault[] | undefined }>();
const faults = defineModel<ProgramFault[]>({ required: true });

const groups: readonly { title: string; names: readonly ProgramFault[] }[] = [
  { title: 'Faults', names: usualFaults },
  { title: 'Faults that can break a correct program', names: extraFaults },
];
</script>

<template>
  <p class="mono selectable">{{ command }}</p>
  <fieldset v-for="{ title, names } in groups" :key="title">
    <legend>{{ title }}</legend>
    <label v-for="name in names.filter((one) => offered?.includes(one) ?? true)" :key="name">
      <input v-model="faults" type="checkbox" :value="name" />{{ capital(name.replace('-', ' ')) }}
    </label>
  </fieldset>
</template>

<style scoped>
p {
  overflow-wrap: anywhere;
}

fieldset {
  display: grid;
  grid-template-columns: 1fr 1fr;
  margin: 0;
  padding: 0;
  border: 0;
}

legend {
  padding: 0;
  color: var(--text-2);
  font-size: var(--size-s);
}

label {
  display: flex;
  align-items: center;
  gap: var(--space-2);
  min-height: 24px;
}

input {
  margin: 0;
  accent-color: var(--accent);
}
</style>
