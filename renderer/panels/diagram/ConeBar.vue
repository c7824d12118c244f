<script setup lang="ts">
import { Minus, Plus, X } from '@lucide/vue';
import { computed } from 'vue';
import IconButton from '../../components/IconButton.vue';
import UiSegments from '../../components/UiSegments.vue';
import { plural } from '#util/plural.ts';
import { countText } from '#view/model/moment-text.ts';
import { useCone } from '../../stores/cone.ts';

const directions = [
  { value: 'causes', label: 'Causes' },
  { value: 'effects', label: 'Effects' },
] as const;

const cone = useCone();
const text = computed(() => {
  const what = `${countText(cone.count)} ${cone.count === 1 ? 'packet' : 'packets'}`;
  return cone.direction === 'causes' ? `${what} led to this` : `${what} followed from this`;
});
</script>

<template>
  <div v-if="cone.step !== null" class="cone flex-row">
    <UiSegments v-model="cone.direction" class="no-shrink" label="Highlighted events" :choices="directions" />
    <IconButton :icon="Minus" label="One step fewer" side="top" :disabled="cone.depth === 1" @click="cone.grow(-1)" />
    <span class="small-print" role="status">{{ text }} in {{ plural(cone.levels.length, 'step') }}</span>
    <IconButton :icon="Plus" label="One step more" side="top" :disabled="!cone.canGrow" @click="cone.grow(1)" />
    <IconButton :icon="X" label="Clear the highlight" side="top" @click="cone.select(null, null)" />
  </div>
</template>

<style scoped>
span {
  line-height: 14px;
  text-align: center;
}

.cone :deep(.button) {
  flex: none;
  width: 28px;
}
</style>
