<script setup lang="ts">
/** A failure that a program's clients saw: a wrong reply, or no service. */
import type { Incident } from '../../../src/contract/index.ts';
import FindingCard from './FindingCard.vue';

defineProps<{ incident: Incident }>();
</script>

<template>
  <FindingCard
    aria-label="Finding"
    :title="incident.headline"
    :seq="incident.seq"
    :account="incident.steps.map(({ text }) => text)"
  />
</template>
