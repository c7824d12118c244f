<script setup lang="ts">
import { ToggleGroupItem, ToggleGroupRoot } from 'reka-ui';
import { computed } from 'vue';
import ActionButton from '../../components/ActionButton.vue';
import UiEmpty from '../../components/UiEmpty.vue';
import { useDatabase } from '../../stores/database.ts';
import { useRun } from '../../stores/run.ts';
import LowerTools from '../lower/LowerTools.vue';
import ClientConsole from './ClientConsole.vue';
import DatabaseTable from './DatabaseTable.vue';
import OperationList from './OperationList.vue';
import ClientPicker from './ClientPicker.vue';

const { shown = true } = defineProps<{ shown?: boolean }>();

const run = useRun();
const database = useDatabase();
const hasClients = computed(() => run.clients.length > 0);
const views = [
  { value: 'tables', label: 'Tables' },
  { value: 'mine', label: 'Yours' },
  { value: 'all', label: 'All' },
] as const;
const offered = computed(() => views.filter(({ value }) => value !== 'tables' || run.program === null));

function choose(next: unknown): void {
  const view = views.find(({ value }) => value === next);
  if (view !== undefined) database.view = view.value;
}
</script>

<template>
  <section class="panel" aria-label="Database">
    <template v-if="hasClients">
      <LowerTools v-if="shown">
        <div class="tools flex-row grow gap-3 space-between">
          <ClientPicker />
          <ToggleGroupRoot
            class="segments views"
            type="single"
            aria-label="What is shown"
            :model-value="database.view"
            @update:model-value="choose"
          >
            <ToggleGroupItem v-for="view in offered" :key="view.value" class="segment" :value="view.value">{{
              view.label
            }}</ToggleGroupItem>
          </ToggleGroupRoot>
        </div>
      </LowerTools>
      <div class="parts" :class="database.view">
        <ClientConsole />
        <OperationList />
        <DatabaseTable v-if="run.program === null" />
      </div>
    </template>
    <UiEmpty
      v-else
      title="No clients in this run"
      text="Start a run with clients to send requests and to compare the tables of the servers."
    >
      <div class="offer"><ActionButton name="new-database-run" look="primary" /></div>
    </UiEmpty>
  </section>
</template>

<style scoped>
.panel {
  height: 100%;
  min-height: 0;
  overflow: hidden;
  container-type: inline-size;
}

.views .segment {
  height: 22px;
}

.parts {
  display: grid;
  grid-template-columns: clamp(270px, 38%, 320px) minmax(0, 1fr);
  grid-template-rows: minmax(0, 1fr);
  height: 100%;
}

.parts > * + * {
  border-left: 1px solid var(--line);
}

.parts.tables > :nth-child(2),
.parts:not(.tables) > :nth-child(3) {
  display: none;
}

/* Wide enough for all three parts. The view switch then only filters the operations. */
@container (min-width: 1080px) {
  .parts:has(> :nth-child(3)) {
    grid-template-columns: 320px minmax(260px, 2fr) minmax(0, 3fr);
  }

  .parts.tables > :nth-child(2),
  .parts:not(.tables) > :nth-child(3) {
    display: flex;
  }
}

.offer {
  display: flex;
  justify-content: center;
  padding-top: var(--space-2);
}
</style>
