<script setup lang="ts">
import { computed } from 'vue';
import type { NodeId } from '#protocols/kit/protocol.ts';
import type { QuorumSystem } from '#protocols/kit/votes/quorum.ts';
import UiTip from '../../components/UiTip.vue';
import { countedPresets } from './quorum-kinds.ts';
import QuorumThreshold from './QuorumThreshold.vue';

type Counted = Extract<QuorumSystem, { type: 'counted' }>;

const props = defineProps<{ voters: readonly NodeId[]; locked: boolean }>();
const system = defineModel<QuorumSystem>({ required: true });
const counted = computed(() => system.value as Counted);
const presets = computed(() => countedPresets(props.voters.length));
const shown = computed(() => `(${counted.value.phase1}, ${counted.value.phase2})`);
</script>

<template>
  <div>
    <QuorumThreshold
      v-for="phase in [1, 2] as const"
      :key="phase"
      :phase="phase"
      :max="voters.length"
      unit="nodes"
      :locked="locked"
      :model-value="counted[`phase${phase}`]"
      @update:model-value="(size) => (system = { ...counted, [`phase${phase}`]: size })"
    />
    <div class="segments presets" role="group" aria-label="Ready-made">
      <UiTip v-for="preset in presets" :key="preset.label" :text="preset.meaning">
        <button
          type="button"
          class="segment"
          :data-state="shown === preset.label ? 'on' : 'off'"
          :aria-pressed="shown === preset.label"
          @click="system = preset.system"
        >
          {{ preset.label }}
        </button>
      </UiTip>
    </div>
  </div>
</template>

<style scoped>
.presets {
  margin-top: var(--space-1);
}
</style>
