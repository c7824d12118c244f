<script setup lang="ts">
import UiSelect from '#renderer/components/UiSelect.vue';
import UiTip from '#renderer/components/UiTip.vue';

defineProps<{ goals: readonly { readonly value: string; readonly label: string }[] }>();
const wanted = defineModel<string>({ required: true });
</script>

<template>
  <div class="wanted">
    <UiTip text="The check to look for. Violations of other checks are ignored." side="right"
      ><span>Look for</span></UiTip
    >
    <UiSelect v-model="wanted" label="Look for" :choices="goals" />
  </div>
</template>

<style scoped>
.wanted {
  display: grid;
  grid-template-columns: 1fr 2fr;
  align-items: center;
}
</style>
