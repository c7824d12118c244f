<script setup lang="ts">
import { Plus } from '@lucide/vue';
import { storeToRefs } from 'pinia';
import { computed, ref, useTemplateRef, watch } from 'vue';
import { COMPARED_MAX, COMPARED_MIN } from '#scenario/comparisons/compared.ts';
import { CLIENTS_MAX, NODES_MAX, NODES_MIN } from '#protocols/kit/protocol.ts';
import { protocolNamed, protocols } from '#protocols/kits.ts';
import { systemNamed } from '#protocols/systems.ts';
import { useActions } from '#renderer/actions/actions.ts';
import UiDialog from '#renderer/components/UiDialog.vue';
import CountField from '#renderer/dialogs/CountField.vue';
import DeploymentFields from '#renderer/dialogs/deployment/DeploymentFields.vue';
import { randomSeedText, parseSeedText } from '#renderer/dialogs/seed.ts';
import SeedField from '#renderer/dialogs/SeedField.vue';
import { defaultClusterChoice } from '#renderer/dialogs/cluster-choice.ts';
import ClusterFields from './ClusterFields.vue';
import { useComparisonForm } from './form.ts';
import { useComparison } from './store.ts';
import { planDeployment } from '#renderer/dialogs/deployment/deployment.ts';
import { useDialogDraft } from '#renderer/stores/drafts.ts';
import { useUi } from '#renderer/stores/ui.ts';
import { clusterRequestOf } from './cluster-request.ts';

const QUESTIONS = {
  source: 'What do you want to compare?',
  clusters: 'Which protocols?',
  size: 'How large is each cluster?',
  network: 'On which network?',
  seed: 'With which seed?',
};
const STEPS = Object.keys(QUESTIONS) as (keyof typeof QUESTIONS)[];

const emit = defineEmits<{ close: [] }>();
const comparison = useComparison();
const ui = useUi();
const actions = useActions();

const { chosen, nodes, wantedClients, deployment } = storeToRefs(useComparisonForm());
/** By default each region has a client, so that the load does not depend on which region fails. */
const clients = computed({
  get: () => wantedClients.value ?? Math.max(2, deployment.value.regions.length),
  set: (next) => (wantedClients.value = next),
});
const seed = ref(randomSeedText());
const busy = ref(false);
const seedNumber = computed(() => parseSeedText(seed.value));

const index = ref(0);
const step = computed(() => STEPS[index.value]!);
const source = ref('own');
const experiment = computed(() => actions.bind('experiment'));
const sources = computed(() => {
  const titles = chosen.value.map(({ like, protocol }) => (systemNamed(like) ?? protocolNamed(protocol)).title);
  const { title, blocked, action } = experiment.value;
  return [
    {
      value: 'own',
      title: 'Protocols side by side',
      meaning: `Starts with ${titles.join(', ')}, unless you choose others next.`,
    },
    { value: 'run', title, meaning: blocked ?? action.meaning, isBlocked: blocked !== null },
    {
      value: 'ready',
      title: 'A ready-made comparison',
      meaning: 'Lists the ready-made comparisons and experiments.',
    },
  ];
});
const form = useTemplateRef<HTMLFormElement>('form');
const heading = useTemplateRef<HTMLElement>('heading');
watch(index, () => heading.value?.focus(), { flush: 'post' });

const hasClients = computed(() => chosen.value.some(({ protocol }) => protocolNamed(protocol).clients > 0));

const plan = computed(() =>
  planDeployment(deployment.value, nodes.value, hasClients.value ? clients.value : 0, chosen.value, 'comparison'),
);

const discardDraft = useDialogDraft(['protocols'], { seed });

function finish(): void {
  discardDraft();
  emit('close');
}

function nextStep(): void {
  if (source.value === 'ready') ui.open({ name: 'learn', first: 'comparison' });
  else if (form.value!.reportValidity()) index.value++;
}

function submit(): void {
  if (source.value === 'ready') nextStep();
  else if (source.value === 'run') {
    finish();
    experiment.value.perform();
  } else if (seedNumber.value === null) index.value = STEPS.indexOf('seed');
  else if (!busy.value) void begin(seedNumber.value);
}

async function begin(number: number): Promise<void> {
  busy.value = true;
  const done = await comparison.begin({
    clusters: chosen.value.map((one, i) => ({ ...clusterRequestOf(one), ...plan.value.choices[i] })),
    nodes: nodes.value,
    ...(hasClients.value && { clients: clients.value }),
    seed: number,
    ...plan.value.request,
  });
  busy.value = false;
  if (done) finish();
}
</script>

<template>
  <UiDialog title="Compare protocols" width="680px" height="540px" @close="emit('close')">
    <form id="compare-protocols" ref="form" class="grid-gap-3" @submit.prevent="submit">
      <h3 ref="heading" class="flex-row space-between" tabindex="-1">
        <span class="semibold">{{ QUESTIONS[step] }}</span> <span v-if="source === 'own'" class="small-print"
          >Step {{ index + 1 }} of {{ STEPS.length }}</span
        >
      </h3>
      <div v-if="step === 'source'" class="grid-gap-2" role="radiogroup" :aria-label="QUESTIONS.source">
        <label v-for="{ value, title, meaning, isBlocked } in sources" :key="value" class="choice-card">
          <input v-model="source" type="radio" name="source" :value="value" :disabled="isBlocked" />
          <b class="semibold">{{ title }}</b><span class="small-print">{{ meaning }}</span>
        </label>
      </div>
      <template v-else-if="step === 'clusters'">
        <ClusterFields
          v-for="(one, i) in chosen"
          :key="i"
          :model-value="one"
          :number="i + 1"
          :plan="plan"
          :removable="chosen.length > COMPARED_MIN"
          @update:model-value="(next) => (chosen = chosen.with(i, next))"
          @remove="chosen = chosen.toSpliced(i, 1)"
        />
        <button
          v-if="chosen.length < COMPARED_MAX"
          type="button"
          class="button add"
          @click="chosen = [...chosen, defaultClusterChoice(protocols[0]!.name)]"
        >
          <Plus aria-hidden="true" />Add a cluster
        </button>
      </template>
      <template v-else-if="step === 'size'">
        <CountField v-model="nodes" label="Servers" :min="NODES_MIN" :max="NODES_MAX" />
        <CountField v-if="hasClients" v-model="clients" label="Clients" :min="1" :max="CLIENTS_MAX" />
      </template>
      <DeploymentFields v-else-if="step === 'network'" v-model="deployment" :plan="plan" />
      <template v-else>
        <SeedField id="compare-seed" v-model="seed" />
        <p class="muted-text">
          Every cluster gets the same seed, and the same commands at the same virtual times. Loss and latency are random
          for each packet, so they differ between clusters.
        </p>
      </template>
    </form>
    <template #buttons>
      <button type="button" class="button" :disabled="index === 0" @click="index--">Back</button>
      <button type="button" class="button" :disabled="source === 'run' || step === 'seed'" @click="nextStep">
        Next
      </button>
      <button type="submit" form="compare-protocols" class="button primary" :aria-disabled="busy">
        {{ source === 'ready' ? 'Choose…' : 'Start' }}
      </button>
    </template>
  </UiDialog>
</template>

<style scoped>
.add {
  justify-self: start;
}

h3:focus-visible {
  outline: none;
}

.choice-card {
  grid-template-columns: auto 1fr;
}

.choice-card input {
  grid-row: span 2;
  accent-color: var(--accent);
}
</style>
