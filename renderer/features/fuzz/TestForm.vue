<script setup lang="ts">
import { wallClockFaults } from '#features/fuzz/test/stages.ts';
import { useLab } from './lab.ts';
import type { TestForm } from './lab-form.ts';
import LabNumber from './LabNumber.vue';
import LabProgram from './LabProgram.vue';

const props = defineProps<{ id: string; form: TestForm }>();
const lab = useLab();
const { program, faults, overTcp, seconds, request } = props.form;

function startJob(): void {
  if (request.value !== null && lab.running === null) void lab.test(request.value);
}
</script>

<template>
  <form v-if="program" class="grid-gap-2" :id="id" @submit.prevent="startJob">
    <LabProgram
      v-model="faults"
      v-model:over-tcp="overTcp"
      :command="program.command"
      :instances="program.instances"
      :offered="program.mode === 'wall-clock' ? wallClockFaults : undefined"
    />
    <LabNumber label="Seconds" meaning="Real time for the whole test." :field="seconds" />
  </form>
  <p v-else>This run has no program of yours. Choose one in “New run…”.</p>
</template>

<style scoped>
form {
  align-content: start;
}
</style>
