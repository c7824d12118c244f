<script setup lang="ts">
/** The network that something begins with: the name of a preset. */
import { ToggleGroupItem, ToggleGroupRoot } from 'reka-ui';
import { presets } from '../../src/contract/index.ts';
import UiTip from '../components/UiTip.vue';
import DialogLine from './DialogLine.vue';

const preset = defineModel<string>({ required: true });

function choose(next: unknown): void {
  // Pressing the one that is chosen would take it away.
  if (typeof next === 'string' && next !== '') preset.value = next;
}
</script>

<template>
  <DialogLine label="Network">
    <ToggleGroupRoot
      class="segments"
      type="single"
      aria-label="Network"
      :model-value="preset"
      @update:model-value="choose"
    >
      <UiTip v-for="each in presets" :key="each.name" :text="each.meaning">
        <ToggleGroupItem class="segment" :value="each.name" :data-state="preset === each.name ? 'on' : 'off'">{{
          each.label
        }}</ToggleGroupItem>
      </UiTip>
    </ToggleGroupRoot>
  </DialogLine>
</template>
