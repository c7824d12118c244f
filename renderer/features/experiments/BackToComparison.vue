<script setup lang="ts">
import { ArrowLeft } from '@lucide/vue';
import { useComparison } from './store.ts';
import IconButton from '#renderer/components/IconButton.vue';

const LABEL = 'Back to the comparison';
const comparison = useComparison();
</script>

<template>
  <IconButton
    v-if="comparison.info !== null"
    :icon="ArrowLeft"
    :label="LABEL"
    look="plain"
    @click="comparison.shown = true"
  />
</template>
