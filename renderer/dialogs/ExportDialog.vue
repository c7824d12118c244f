<script setup lang="ts">
import { ref, watchEffect } from 'vue';
import UiDialog from '../components/UiDialog.vue';
import ExportFormats from './ExportFormats.vue';
import ScenarioForm from './ScenarioForm.vue';

const props = defineProps<{ asScenario?: boolean | undefined }>();
const emit = defineEmits<{ close: [] }>();

const showsScenario = ref(false);
watchEffect(() => (showsScenario.value = props.asScenario === true));
</script>

<template>
  <UiDialog
    title="Export"
    :description="showsScenario ? 'A scenario has the cluster, your commands and your notes.' : undefined"
    width="860px"
    @close="emit('close')"
  >
    <ScenarioForm v-if="showsScenario" @close="emit('close')" />
    <ExportFormats v-else @scenario="showsScenario = true" @close="emit('close')" />
    <template v-if="showsScenario" #buttons>
      <button type="button" class="button" @click="showsScenario = false">Other formats</button>
      <button type="reset" form="scenario" class="button">Cancel</button>
      <button type="submit" form="scenario" class="button primary">Save…</button>
    </template>
  </UiDialog>
</template>
