<script setup lang="ts">
import { computed } from 'vue';
import { keyNames, type Chord } from '../actions/keys.ts';
import { isTouch } from '../lib/pointer.ts';

const props = defineProps<{ chord: Chord }>();
const names = computed(() => keyNames(props.chord));
</script>

<template>
  <span class="keys" :class="{ touch: isTouch }">
    <kbd v-for="name in names" :key="name" class="kbd">{{ name }}</kbd>
  </span>
</template>

<style scoped>
.keys {
  display: inline-flex;
  gap: 3px;
  margin-left: auto;
}

.menu .touch {
  display: none;
}
</style>
