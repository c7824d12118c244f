<script setup lang="ts">
import { Dices } from '@lucide/vue';
import { capital } from '#util/format.ts';
import UiSwitch from '#renderer/components/UiSwitch.vue';
import IconButton from '#renderer/components/IconButton.vue';
import UiTip from '#renderer/components/UiTip.vue';
import { useLab } from './lab.ts';
import type { FuzzForm } from './lab-form.ts';
import LabNumber from './LabNumber.vue';
import LabProgram from './LabProgram.vue';
import LabTarget from './LabTarget.vue';
import LabWanted from './LabWanted.vue';

const props = defineProps<{ id: string; form: FuzzForm }>();
const SEED_COUNT = 2 ** 32;
const lab = useLab();
const { wanted, goals, protocols, protocol, choices, mutant, runs, seed, seedNumber, shrink, request } = props.form;
const { program, unavailable, faults, overTcp } = props.form;

function drawSeed(): void {
  seed.value = String(crypto.getRandomValues(new Uint32Array(1))[0]! % SEED_COUNT);
}

function startJob(): void {
  if (request.value !== null && lab.running === null) void lab.fuzz(request.value);
}
</script>

<template>
  <p v-if="unavailable">{{ capital(unavailable) }}. Test gives it timed random faults.</p>
  <form v-else class="grid-gap-2" :id="id" @submit.prevent="startJob">
    <LabProgram
      v-if="program"
      v-model="faults"
      v-model:over-tcp="overTcp"
      :command="program.command"
      :instances="program.instances"
    />
    <template v-else>
      <LabTarget :protocols="protocols" v-model:protocol="protocol" v-model:mutant="mutant" :mutants="choices" />
      <LabWanted v-model="wanted" :goals="goals" />
    </template>
    <LabNumber
      label="Runs"
      meaning="Number of simulated clusters, each with its own nodes, commands and faults."
      :field="runs"
    />
    <div class="line">
      <UiTip text="The seed of the first run; the others follow it. The same seeds give the same runs." side="right"
        ><label class="muted-text" for="lab-seed">First seed</label></UiTip
      >
      <IconButton :icon="Dices" label="Random seed" @click="drawSeed" />
      <input
        id="lab-seed"
        v-model="seed"
        class="field"
        inputmode="numeric"
        autocomplete="off"
        spellcheck="false"
        :aria-invalid="seedNumber === null"
        aria-describedby="lab-seed-error"
      />
      <p id="lab-seed-error" class="wrong" role="status">
        {{ seedNumber === null ? 'A whole number from 0 to 4294967295.' : '' }}
      </p>
    </div>
    <UiSwitch
      v-model="shrink"
      label="Shrink findings"
      meaning="Removes nodes, commands, faults and packets as long as the violation remains."
    />
  </form>
</template>

<style scoped>
form {
  align-content: start;
}

.line {
  display: grid;
  grid-template-columns: minmax(0, 1fr) auto 96px;
  gap: 2px var(--space-1);
  align-items: center;
}

.field {
  min-width: 0;
  text-align: right;
}

.wrong {
  grid-column: 1 / -1;
  color: var(--danger);
  font-size: var(--size-s);
  text-align: right;
}

.wrong:empty {
  display: none;
}
</style>
