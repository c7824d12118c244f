<script setup lang="ts">
import { Dices } from '@lucide/vue';
import { computed } from 'vue';
import IconButton from '../components/IconButton.vue';
import DialogLine from './DialogLine.vue';
import { randomSeedText, parseSeedText } from './seed.ts';

const { id } = defineProps<{ id: string }>();
const seed = defineModel<string>({ required: true });
const isWrong = computed(() => parseSeedText(seed.value) === null);
</script>

<template>
  <DialogLine label="Seed" :for="id">
    <div class="seed">
      <input
        :id="id"
        v-model="seed"
        class="field mono grow"
        inputmode="numeric"
        autocomplete="off"
        spellcheck="false"
        :aria-invalid="isWrong"
        :aria-describedby="`${id}-error`"
      />
      <IconButton :icon="Dices" label="Random seed" look="plain" @click="seed = randomSeedText()" />
    </div>
  </DialogLine>
  <p :id="`${id}-error`" class="error" role="status">{{ isWrong ? 'A whole number from 0 to 4294967295.' : '' }}</p>
</template>

<style scoped>
.seed {
  display: flex;
  gap: var(--space-2);
}

.error {
  min-height: 18px;
  margin: -8px 0 -6px var(--dialog-label);
  color: var(--danger);
  font-size: var(--size-s);
}
</style>
