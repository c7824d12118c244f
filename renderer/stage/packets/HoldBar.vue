<script setup lang="ts">
import { computed, useTemplateRef } from 'vue';
import ActionButton from '../../components/ActionButton.vue';
import UiTip from '../../components/UiTip.vue';
import { useRun } from '../../stores/run.ts';
import { useCardBounds } from '../layout/use-card-bounds.ts';

const props = defineProps<{ held: number }>();

const run = useRun();
const count = computed(() => (props.held === 1 ? '1 packet held' : `${props.held} packets held`));
const all = computed(() => run.world?.holding === true);
const meaning = computed(() =>
  all.value
    ? 'Every packet is held; time keeps running. Choose a packet to deliver it.'
    : 'Other packets keep moving. Choose a packet to release or deliver it.',
);
useCardBounds('held', useTemplateRef<HTMLElement>('bar'));

function releaseAll(): void {
  void run.command({ type: 'hold', on: false }, 'Release all packets');
}
</script>

<template>
  <div ref="bar" class="bar flex-row" role="group" aria-label="Held packets">
    <UiTip :text="meaning" side="top">
      <button type="button" class="text bare-button" :aria-label="`${count}. ${meaning}`">{{ count }}</button>
    </UiTip>
    <ActionButton name="deliver-next" look="ghost" side="top">Deliver next</ActionButton>
    <button
      v-if="all && run.allows('hold')"
      type="button"
      class="button ghost"
      :aria-disabled="run.locked !== null"
      @click="releaseAll"
    >
      Release all
    </button>
  </div>
</template>

<style scoped>
.bar {
  flex: none;
  gap: 2px;
  height: 30px;
  padding: 0 2px 0 4px;
  border: 1px solid var(--accent);
  border-radius: 15px;
  background: var(--surface);
  font-size: var(--size-s);
  white-space: nowrap;
}

.text {
  height: 26px;
  padding: 0 4px 0 8px;
  color: var(--accent-text);
  font-weight: 600;
}

.bar :deep(.button) {
  height: 26px;
  padding: 0 8px;
  border-radius: 13px;
}

/* A narrow footer has no room between its buttons. */
@container (max-width: 559px) {
  .bar {
    position: absolute;
    bottom: 100%;
  }

  .region-bar ~ * .bar {
    bottom: calc(100% + 32px);
  }
}
</style>
