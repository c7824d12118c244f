<script setup lang="ts">
import { Minus, Plus, X } from '@lucide/vue';
import { computed } from 'vue';
import IconButton from '../../components/IconButton.vue';
import { countText } from '#view/model/moment-text.ts';
import { useCone } from '../../stores/cone.ts';

const cone = useCone();
const text = computed(() => {
  const what = `${countText(cone.count)} ${cone.count === 1 ? 'packet' : 'packets'}`;
  return cone.direction === 'causes' ? `${what} led to this` : `${what} followed from this`;
});
</script>

<template>
  <div v-if="cone.step !== null" class="cone flex-row">
    <div class="choice" role="group" aria-label="Highlighted events">
      <button
        type="button"
        class="bare-button small-print"
        :aria-pressed="cone.direction === 'causes'"
        @click="cone.direction = 'causes'"
      >
        Causes
      </button>
      <button
        type="button"
        class="bare-button small-print"
        :aria-pressed="cone.direction === 'effects'"
        @click="cone.direction = 'effects'"
      >
        Effects
      </button>
    </div>
    <IconButton :icon="Minus" label="One step fewer" side="top" :disabled="cone.depth === 1" @click="cone.grow(-1)" />
    <span class="steps">{{ cone.levels.length }} {{ cone.levels.length === 1 ? 'step' : 'steps' }}</span>
    <IconButton :icon="Plus" label="One step more" side="top" :disabled="!cone.canGrow" @click="cone.grow(1)" />
    <span class="text truncate small-print" role="status" :title="text">{{ text }}</span>
    <IconButton :icon="X" label="Clear the highlight" side="top" @click="cone.select(null, null)" />
  </div>
</template>

<style scoped>
.cone {
  flex: 0 1 auto;
  gap: 2px;
  min-width: 0;
}

.choice {
  display: flex;
  flex: none;
  margin-right: var(--space-2);
  padding: 2px;
  border-radius: 8px;
  background: var(--sunken);
}

.choice button {
  height: 24px;
  padding: 0 10px;
  border-radius: 6px;
}

.choice button[aria-pressed='true'] {
  background: var(--surface);
  box-shadow: var(--shadow-1);
  color: var(--text);
}

.steps {
  flex: none;
  min-width: 46px;
  font-size: var(--size-s);
  text-align: center;
}

.text {
  margin-left: var(--space-2);
}
</style>
