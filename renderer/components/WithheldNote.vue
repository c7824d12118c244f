<script setup lang="ts">
/** Stands in for a panel of verdicts while a question is open. */
import { ANSWER_FIRST } from '#view/model/withheld.ts';
import UiEmpty from './UiEmpty.vue';
</script>

<template>
  <UiEmpty title="Hidden for now" :text="ANSWER_FIRST" />
</template>
