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
  <p class="mono selectable wrap-anywhere">{{ command }}</p>
  <fieldset v-for="{ title, names } in groups" :key="title">
    <legend class="small-print">{{ title }}</legend>
    <label v-for="name in names.filter((one) => offered?.includes(one) ?? true)" :key="name" class="flex-row gap-2">
      <input v-model="faults" type="checkbox" :value="name" />{{ capital(name.replace('-', ' ')) }}
    </label>
  </fieldset>
</template>

<style scoped>
fieldset {
  display: grid;
  grid-template-columns: 1fr 1fr;
  margin: 0;
  padding: 0;
  border: 0;
}

legend {
  padding: 0;
}

label {
  min-height: 24px;
}

input {
  margin: 0;
  accent-color: var(--accent);
}
</style>
