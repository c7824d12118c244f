<script setup lang="ts">
import { SlidersHorizontal, X } from '@lucide/vue';
import { computed, ref } from 'vue';
import { mutantsOf, protocolNamed, protocols } from '#protocols/kits.ts';
import { systemNamed, systems } from '#protocols/systems.ts';
import UiSelect from '#renderer/components/UiSelect.vue';
import IconButton from '#renderer/components/IconButton.vue';
import type { DeploymentPlan } from '#renderer/dialogs/deployment/deployment.ts';
import { defaultClusterChoice, settingsOf, type ClusterChoice } from '#renderer/dialogs/cluster-choice.ts';
import ClusterSettings from '#renderer/dialogs/ClusterSettings.vue';

defineProps<{ number: number; plan: DeploymentPlan; removable: boolean }>();
const choice = defineModel<ClusterChoice>({ required: true });
const emit = defineEmits<{ remove: [] }>();

const HEALTHY = 'none';
const isOpen = ref(false);
const protocol = computed(() => protocolNamed(choice.value.protocol));
const variants = computed(() => [
  { value: HEALTHY, label: 'Standard' },
  ...mutantsOf(choice.value.protocol).map(({ name }) => ({ value: name, label: `Broken: ${name}` })),
]);
const all = [
  ...protocols.map(({ name, title }) => ({ value: name, label: title })),
  ...systems.map(({ name, title }) => ({ value: name, label: `Like ${title}` })),
];
</script>

<template>
  <fieldset class="cluster">
    <legend class="sr-only">Cluster {{ number }}</legend>
    <UiSelect
      :model-value="choice.like ?? choice.protocol"
      :label="`Protocol ${number}`"
      :choices="all"
      @update:model-value="(name) => (choice = defaultClusterChoice(name))"
    />
    <UiSelect
      :model-value="choice.mutant === '' ? HEALTHY : choice.mutant"
      :label="`Variant ${number}`"
      :choices="variants"
      @update:model-value="(name) => (choice = { ...choice, mutant: name === HEALTHY ? '' : name })"
    />
    <IconButton
      :icon="SlidersHorizontal"
      :label="`Settings ${number}`"
      tip="Settings of this cluster"
      :aria-expanded="isOpen"
      :aria-disabled="settingsOf(protocol).length === 0"
      @click="isOpen = !isOpen"
    />
    <IconButton
      :icon="X"
      :label="`Remove cluster ${number}`"
      tip="Removes this cluster"
      :aria-disabled="!removable"
      @click="removable && emit('remove')"
    />
    <p class="small-print">{{ (systemNamed(choice.like) ?? protocol).meaning }}</p>
    <ClusterSettings
      :model-value="choice.config"
      :presets="plan.choices[number - 1]!"
      :plan="plan"
      :is-open="isOpen"
      @update:model-value="(config) => (choice = { ...choice, config })"
    />
  </fieldset>
</template>

<style scoped>
.cluster {
  display: grid;
  grid-template-columns: minmax(0, 1fr) minmax(0, 1fr) auto auto;
  gap: var(--space-1) var(--space-2);
  min-width: 0;
  margin: 0;
  padding: 0;
  border: 0;
}

p {
  grid-column: 1 / -1;
}

@media (max-width: 599px) {
  .cluster {
    grid-template-columns: minmax(0, 1fr) auto auto;
  }

  .cluster > :deep(button:first-of-type) {
    grid-column: 1 / -1;
  }
}
</style>
