<script setup lang="ts">
/** A notice that offers to restore runs that were not closed properly. */
import { ArchiveRestore, X } from '@lucide/vue';
import { computed, ref } from 'vue';
import type { RecentRun } from '#cluster/replay/timeline.ts';
import { dateText, recentText } from '#util/format.ts';
import IconButton from '../components/IconButton.vue';
import { useFiles } from '../stores/files.ts';

const files = useFiles();
const busy = ref(false);
const several = computed(() => files.interrupted.length > 1);

function isReadable({ branches }: RecentRun): boolean {
  return branches > 0;
}

async function whileBusy(work: Promise<void>): Promise<void> {
  busy.value = true;
  await work;
  busy.value = false;
}
</script>

<template>
  <section class="card" role="region" aria-label="Recovery">
    <ArchiveRestore class="icon" aria-hidden="true" />
    <div class="text grow muted-text">
      <header class="flex-row space-between">
        <h2>{{ several ? 'Some runs were not closed properly' : 'A run was not closed properly' }}</h2>
        <IconButton
          :icon="X"
          label="Later"
          tip="Decide later: they stay under Recent runs"
          @click="files.recoveryPostponed = true"
        />
      </header>
      <ul>
        <li v-for="found in files.interrupted" :key="found.id" class="flex-row flex-wrap gap-2">
          <div class="grow small-text flex-row flex-wrap gap-2">
            <p class="title wrap-anywhere">{{ found.name }}</p>
            <p v-if="isReadable(found)">{{ recentText(found) }}</p>
            <p>last written {{ dateText(found.saved) }}</p>
            <p v-if="found.lost !== ''" class="lost warn-text wrap-anywhere">{{ found.lost }}</p>
          </div>
          <div class="buttons">
            <button
              type="button"
              class="button"
              :aria-label="`Discard ${found.name}`"
              :aria-disabled="busy"
              @click="!busy && whileBusy(files.discard(found))"
            >
              Discard
            </button>
            <button
              v-if="isReadable(found)"
              type="button"
              class="button primary"
              :aria-label="`Restore ${found.name}`"
              :aria-disabled="busy"
              @click="!busy && whileBusy(files.openRecent(found))"
            >
              Restore
            </button>
          </div>
        </li>
      </ul>
    </div>
  </section>
</template>

<style scoped>
.card {
  display: flex;
  gap: var(--space-3);
  padding: var(--space-2) var(--space-3) 0;
  border-top: 1px solid var(--line-strong);
}

.card > .icon {
  width: 18px;
  height: 18px;
  margin-top: 1px;
  color: var(--accent);
}

h2 {
  color: var(--text);
  font-weight: 600;
}

li {
  padding: var(--space-2) 2px;
  border-top: 1px solid var(--line);
}

li > .grow {
  flex-basis: 180px;
}

.title {
  color: var(--text);
  font-size: var(--size-m);
  font-weight: 500;
}

.buttons {
  display: flex;
  flex: none;
  gap: var(--space-2);
}

header {
  margin: -5px -6px 0 0;
}
</style>
