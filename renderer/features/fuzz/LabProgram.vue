<script setup lang="ts">
import { computed } from 'vue';
import { defaultFaults, extraFaults, type ProgramFault } from '#features/fuzz/program/target.ts';
import { goLabOf } from '#protocols/program/go-lab/command.ts';
import { capital } from '#util/format.ts';

const props = defineProps<{
  command: string;
  instances?: number | undefined;
  offered?: readonly ProgramFault[] | undefined;
}>();
const faults = defineModel<ProgramFault[]>({ required: true });
const overTcp = defineModel<boolean>('overTcp', { required: true });
/** The course's network loses and reorders calls, so a lab must cope with that. */
const offersTcp = computed(() => goLabOf(props.command) === null);

const isOffered = (fault: ProgramFault): boolean =>
  (props.offered?.includes(fault) ?? true) && !(fault === 'duplication' && offersTcp.value && overTcp.value);

const usual = computed(() => defaultFaults(props));
const groups = computed<{ title: string; names: readonly ProgramFault[] }[]>(() => [
  { title: 'Faults', names: usual.value },
  {
    title: 'Faults that can break a correct program',
    names: extraFaults.filter((fault) => !usual.value.includes(fault)),
  },
]);
</script>

<template>
  <p class="mono selectable wrap-anywhere">{{ command }}</p>
  <label v-if="offersTcp" class="flex-row gap-2">
    <input v-model="overTcp" type="checkbox" />Over TCP: links keep their order
  </label>
  <fieldset v-for="{ title, names } in groups" :key="title">
    <legend class="small-print">{{ title }}</legend>
    <label v-for="name in names.filter(isOffered)" :key="name" class="flex-row gap-2">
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
