<script setup lang="ts">
import { TabsContent, TabsList, TabsRoot, TabsTrigger } from 'reka-ui';
import { computed, onMounted } from 'vue';
import UiDialog from '../../components/UiDialog.vue';
import { jobWords, useLab } from '../../stores/lab.ts';
import FuzzForm from './FuzzForm.vue';
import { useFuzzForm, useSearchForm, useTestForm } from './lab-form.ts';
import LabResults from './LabResults.vue';
import SearchForm from './SearchForm.vue';
import TestForm from './TestForm.vue';

const emit = defineEmits<{ close: [] }>();
const FORM = 'lab-form';
const lab = useLab();
const test = useTestForm();
const fuzz = useFuzzForm();
const search = useSearchForm();
onMounted(() => lab.markSeen());

const tabs = computed(() => [
  ...(lab.offersTest
    ? [{ value: 'test', label: 'Test', meaning: 'Your program under each kind of fault in turn' }]
    : []),
  { value: 'fuzz', label: 'Fuzz', meaning: 'Many runs with random faults' },
  { value: 'explore', label: 'Search', meaning: 'Every event order in a small cluster' },
]);
const isTabRunning = computed(() => lab.running?.kind === lab.tab);
const request = computed(() => ({ test, fuzz, explore: search })[lab.tab].request.value);
/** Why no job can start; empty if one can. */
const blocked = computed(() => {
  if (lab.running !== null) return `${jobWords[lab.running.kind].subject} is running. Only one job can run at a time.`;
  if (lab.tab === 'fuzz' && fuzz.unavailable.value !== null) return 'This program cannot be fuzzed.';
  if (lab.tab === 'test' && !test.program.value) return 'This run has no program of yours.';
  return request.value === null ? 'Correct the marked fields first.' : '';
});
</script>

<template>
  <UiDialog title="Lab" width="940px" @close="emit('close')">
    <TabsRoot v-model="lab.tab" class="lab">
      <TabsList class="tabs" aria-label="Kind of job">
        <!-- A native title instead of a tooltip, which would open when the dialog focuses the first tab. -->
        <TabsTrigger v-for="tab in tabs" :key="tab.value" class="tab" :value="tab.value" :title="tab.meaning">{{
          tab.label
        }}</TabsTrigger>
      </TabsList>
      <TabsContent v-if="lab.offersTest" class="halves" value="test" tabindex="-1">
        <div class="form"><TestForm :id="FORM" :form="test" /></div>
        <div class="outcome" tabindex="0" role="region" aria-label="Results">
          <LabResults kind="test" @opened="emit('close')" />
        </div>
      </TabsContent>
      <TabsContent class="halves" value="fuzz" tabindex="-1">
        <div class="form"><FuzzForm :id="FORM" :form="fuzz" /></div>
        <div class="outcome" tabindex="0" role="region" aria-label="Results">
          <LabResults kind="fuzz" @opened="emit('close')" />
        </div>
      </TabsContent>
      <TabsContent class="halves" value="explore" tabindex="-1">
        <div class="form"><SearchForm :id="FORM" :form="search" /></div>
        <div class="outcome" tabindex="0" role="region" aria-label="Results">
          <LabResults kind="explore" @opened="emit('close')" />
        </div>
      </TabsContent>
    </TabsRoot>
    <template #buttons>
      <p class="note small-print" role="status">
        {{
          lab.running === null
            ? ''
            : isTabRunning
              ? 'Keeps running when you close this dialog. Starting another run ends it.'
              : blocked
        }}
      </p>
      <button type="button" class="button" @click="emit('close')">Close</button>
      <button v-if="isTabRunning" type="button" class="button danger" @click="lab.cancel()">
        Cancel {{ jobWords[lab.tab].object }}
      </button>
      <button v-else type="submit" :form="FORM" class="button primary" :aria-disabled="blocked !== ''" :title="blocked">
        {{ jobWords[lab.tab].start }}
      </button>
    </template>
  </UiDialog>
</template>

<style scoped>
.lab {
  display: grid;
  grid-template-rows: auto minmax(0, 1fr);
  height: min(540px, calc(100vh - 214px));
}

.tabs {
  display: flex;
  gap: var(--space-4);
  height: 34px;
  border-bottom: 1px solid var(--line);
}

.halves {
  display: grid;
  grid-template-columns: 280px minmax(0, 1fr);
  min-height: 0;
}

.halves:focus-visible {
  outline: none;
}

.halves[hidden] {
  display: none;
}

.form,
.outcome {
  min-height: 0;
  padding-top: var(--space-4);
  overflow-y: auto;
}

.form {
  margin-left: -6px;
  padding-right: var(--space-5);
  padding-left: 6px;
  border-right: 1px solid var(--line);
  scrollbar-gutter: stable;
}

.outcome {
  margin-right: calc(-1 * var(--space-6));
  padding-right: var(--space-6);
  padding-left: var(--space-5);
}

.note {
  flex: 1;
  align-self: center;
}
</style>
