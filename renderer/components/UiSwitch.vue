<script setup lang="ts">
import { SwitchRoot, SwitchThumb } from 'reka-ui';
import { useId } from 'vue';
import UiTip from './UiTip.vue';

defineProps<{ label: string; meaning: string }>();
const on = defineModel<boolean>({ required: true });
const id = useId();
</script>

<template>
  <UiTip :text="meaning" side="right">
    <div class="row flex-row space-between">
      <label :for="id">{{ label }}</label>
      <SwitchRoot :id="id" v-model="on" class="switch">
        <SwitchThumb class="thumb" />
      </SwitchRoot>
    </div>
  </UiTip>
</template>

<style scoped>
.row {
  min-height: 28px;
}

label {
  flex: 1;
}

.switch {
  position: relative;
  width: 28px;
  height: 16px;
  padding: 0;
  border: 0;
  border-radius: 8px;
  background: var(--text-3);
  transition: background var(--fast) var(--ease);
}

.switch[data-state='checked'] {
  background: var(--accent);
}

.thumb {
  position: absolute;
  top: 2px;
  left: 2px;
  width: 12px;
  height: 12px;
  border-radius: 50%;
  background: var(--surface);
  transition: transform var(--fast) var(--ease);
}

.thumb[data-state='checked'] {
  transform: translateX(12px);
}
</style>
