<script setup lang="ts">
import { TabsContent, TabsList, TabsRoot, TabsTrigger } from 'reka-ui';
import { computed, onMounted, useTemplateRef, watch } from 'vue';
import UiDialog from '#renderer/components/UiDialog.vue';
import { scrollToShow } from '#renderer/lib/embedded.ts';
import { jobWords, useLab } from './lab.ts';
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
    ? [{ value: 'test', label: 'Test', meaning: 'Your program under each kind of fault in turn' } as const]
    : []),
  { value: 'fuzz', label: 'Fuzz', meaning: 'Many runs with random faults' } as const,
  { value: 'explore', label: 'Search', meaning: 'Every event order in a small cluster' } as const,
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

// In a narrow window, the results are below the form.
const outcomes = useTemplateRef<HTMLElement[]>('outcomes');
watch(isTabRunning, (runs) => runs && scrollToShow(outcomes.value?.[0], 'start'), { flush: 'post' });
</script>

<template>
  <UiDialog title="Fuzz and search" width="940px" height="670px" @close="emit('close')">
    <TabsRoot v-model="lab.tab" class="lab">
      <TabsList class="tabs" aria-label="Kind of job">
        <!-- A native title instead of a tooltip, which would open when the dialog focuses the first tab. -->
        <TabsTrigger v-for="tab in tabs" :key="tab.value" class="tab" :value="tab.value" :title="tab.meaning">{{
          tab.label
        }}</TabsTrigger>
      </TabsList>
      <TabsContent v-for="{ value } in tabs" :key="value" class="halves" :value="value" tabindex="-1">
        <div class="form">
          <TestForm v-if="value === 'test'" :id="FORM" :form="test" />
          <FuzzForm v-else-if="value === 'fuzz'" :id="FORM" :form="fuzz" />
          <SearchForm v-else :id="FORM" :form="search" />
        </div>
        <div ref="outcomes" class="outcome" tabindex="0" role="region" aria-label="Results">
          <LabResults :kind="value" @opened="emit('close')" />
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
  height: 100%;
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
  margin-right: calc(-1 * var(--dialog-side));
  padding-right: var(--dialog-side);
  padding-left: var(--space-5);
}

.note {
  flex: 1;
}

@media (max-width: 659px) {
  .lab,
  .halves {
    display: block;
    height: auto;
  }

  .form,
  .outcome {
    margin: 0;
    padding-inline: 0;
    border: 0;
    overflow: visible;
  }
}
</style>
