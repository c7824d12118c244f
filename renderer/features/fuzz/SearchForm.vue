<script setup lang="ts">
import { computed } from 'vue';
import { faceOf } from '#protocols/kits.ts';
import { whyUnavailable } from '#protocols/program/availability.ts';
import { explorableHere } from '#protocols/proofs.ts';
import { capital } from '#util/format.ts';
import UiSwitch from '#renderer/components/UiSwitch.vue';
import { countText } from '#view/model/moment-text.ts';
import { useLab } from './lab.ts';
import { useRun } from '#renderer/stores/run.ts';
import type { SearchForm } from './lab-form.ts';
import { counted } from './lab-text.ts';
import LabNumber from './LabNumber.vue';
import LabTarget from './LabTarget.vue';
import LabWanted from './LabWanted.vue';

const props = defineProps<{ id: string; form: SearchForm }>();
const lab = useLab();
const run = useRun();
const { wanted, goals, protocols, protocol, choices, mutant, here, symmetry, reduction, request } = props.form;

const words = computed(() => faceOf({ name: here.value ? run.protocol.name : protocol.value }).words);
const canBeHere = computed(() => explorableHere.includes(run.protocol.name));
const unavailable = computed(() => run.session && whyUnavailable(run.session.header, 'search'));
const tooMany = computed(() => (props.form.tooMany.value ? 'Cannot exceed the number of nodes.' : undefined));
const where = computed(
  () =>
    `${run.protocol.title} with ${counted(run.nodes.length, 'node')}, after the ${countText(run.past?.seq ?? run.liveSeq)} events of this run so far. Crashed nodes and packets in flight stay as they are now.`,
);

function startJob(): void {
  if (request.value !== null && lab.running === null) void lab.explore(request.value);
}
</script>

<template>
  <form class="grid-gap-2" :id="id" @submit.prevent="startJob">
    <UiSwitch
      v-if="canBeHere"
      v-model="lab.here"
      label="From the current state"
      meaning="Starts from the current state of the run on the stage."
    />
    <p v-if="unavailable" class="where small-print">Only built-in protocols can be searched: {{ unavailable }}.</p>
    <p v-if="here" class="where small-print">{{ where }}</p>
    <template v-else>
      <LabTarget :protocols="protocols" v-model:protocol="protocol" v-model:mutant="mutant" :mutants="choices" />
      <LabNumber label="Nodes" meaning="How many servers there are." :field="form.nodes" />
    </template>
    <LabWanted v-model="wanted" :goals="goals" />
    <LabNumber
      :label="`${capital(words.proposer)}s`"
      meaning="How many of the nodes propose."
      :field="form.proposers"
      :complaint="tooMany"
    />
    <LabNumber label="Values" meaning="How many different values they can propose." :field="form.values" />
    <LabNumber
      label="Highest round"
      :meaning="`The highest round of any ${words.rank}. This keeps the search finite.`"
      :field="form.rounds"
    />
    <LabNumber
      label="Crashes"
      meaning="Total number of crashes. Nodes keep what they have saved."
      :field="form.crashes"
    />
    <LabNumber
      label="Maximum states"
      meaning="The search stops after this many distinct states."
      :field="form.statesMax"
    />
    <UiSwitch
      v-model="symmetry"
      label="Symmetry"
      meaning="Treats states that differ only by swapped nodes or values as one."
    />
    <UiSwitch
      v-model="reduction"
      label="Reduction"
      meaning="Tries only one order of independent steps. The result is the same, and the search is shorter."
    />
  </form>
</template>

<style scoped>
form {
  align-content: start;
}

.where {
  padding: var(--space-2) var(--space-3);
  border-radius: var(--radius-2);
  background: var(--sunken);
}
</style>
