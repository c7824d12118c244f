<script setup lang="ts">
/** A permanent warning that the run uses a mutant, so that it is not mistaken for the real protocol. */
import { Unplug } from '@lucide/vue';
import { computed } from 'vue';
import { mutantOf } from '#view/text/checks.ts';
import UiTip from '../../components/UiTip.vue';
import { useRun } from '../../stores/run.ts';

const run = useRun();
const mutant = computed(() => (run.session === null ? null : mutantOf(run.session.header)));
/** A mutant's description often names its consequence, which is what a question asks for. */
const meaning = computed(() => (run.withholds ? '' : (mutant.value?.meaning ?? '')));
const tip = computed(() =>
  mutant.value === null
    ? ''
    : `${meaning.value} This run uses a modified ${run.protocol.title} (${mutant.value.name}) to test the checks.`.trim(),
);
</script>

<template>
  <UiTip v-if="mutant !== null" :text="tip">
    <p class="bar-chip mutant" tabindex="0">
      <Unplug aria-hidden="true" /><span class="truncate"
        ><strong class="semibold">{{ mutant.control === true ? 'Changed' : 'Broken' }} on purpose</strong
        ><span v-if="meaning !== ''" class="meaning">: {{ meaning }}</span></span
      >
    </p>
  </UiTip>
</template>

<style scoped>
.mutant {
  max-width: 640px;
  margin-right: var(--space-1);
  background: var(--warn-soft);
  color: var(--warn);
}

@media (max-width: 1799px) {
  .meaning {
    display: none;
  }
}
</style>
