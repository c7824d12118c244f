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
  const steps = cone.count === 0 ? '' : ` in ${plural(cone.levels.length, 'step')}`;
  return `${what} ${cone.direction === 'causes' ? 'led to' : 'followed from'} this${steps}`;
});
</script>

<template>
  <div v-if="cone.step !== null" class="cone flex-row">
    <UiSegments v-model="cone.direction" class="no-shrink" label="Highlighted events" :choices="directions" />
    <IconButton :icon="Minus" label="One step fewer" side="top" :disabled="cone.depth === 1" @click="cone.grow(-1)" />
    <span class="small-print" role="status">{{ text }}</span>
    <IconButton :icon="Plus" label="One step more" side="top" :disabled="!cone.canGrow" @click="cone.grow(1)" />
    <IconButton :icon="X" label="Clear the highlight" side="top" @click="cone.select(null, null)" />
  </div>
</template>

<style scoped>
span {
  padding-inline: 2px;
  line-height: 14px;
  text-align: center;
}

.cone :deep(.button) {
  flex: none;
  width: 28px;
}
</style>
