<script setup lang="ts">
/** Picks one of the user's programs. The main process asks for the file and for consent; the renderer sees only IDs. */
import { FolderOpen, X } from '@lucide/vue';
import { shallowRef } from 'vue';
import type { KnownProgram } from '#features/programs/window/contract.ts';
import IconButton from '#renderer/components/IconButton.vue';
import { useBridge } from '#renderer/run/bridge.ts';
import { useRun } from '#renderer/stores/run.ts';

const id = defineModel<string | null>({ required: true });
/** `opened` means that the chosen file was a scenario or a run, and is now open. */
const emit = defineEmits<{ opened: [] }>();
const run = useRun();
const bridge = useBridge();
const programs = shallowRef<readonly KnownProgram[]>([]);

async function refresh(wanted = id.value): Promise<void> {
  const answer = await run.withErrorToast('List your programs', bridge.request('program:list', undefined));
  programs.value = answer.ok ? answer.value : [];
  id.value = (programs.value.find((one) => one.id === wanted) ?? programs.value[0])?.id ?? null;
}

async function choose(): Promise<void> {
  const answer = await run.withErrorToast('Use that file', bridge.request('program:choose', undefined));
  if (!answer.ok || answer.value === null) return;
  if (answer.value === 'opened') emit('opened');
  else await refresh(answer.value.id);
}

async function chooseLab(): Promise<void> {
  const answer = await run.withErrorToast('Use that folder', bridge.request('program:choose-lab', undefined));
  if (answer.ok && answer.value !== null) await refresh(answer.value.id);
}

async function forget(program: KnownProgram): Promise<void> {
  await run.withErrorToast('Forget the program', bridge.request('program:forget', { id: program.id }));
  await refresh();
}

void refresh();
</script>

<template>
  <div class="programs grid-gap-2" role="group" aria-label="Program">
    <ul v-if="programs.length > 0">
      <li v-for="program in programs" :key="program.id" class="flex-row gap-2">
        <label class="flex-row gap-2 grow" :title="`${program.command}\nin ${program.folder}`">
          <input v-model="id" type="radio" name="program" :value="program.id" />
          <span class="mono truncate">{{ program.command }}</span>
          <span class="folder truncate small-print">{{ program.folder }}</span>
        </label>
        <IconButton
          :icon="X"
          :label="`Forget ${program.command}`"
          :tip="false"
          title="Forgets this program. Synod asks before it runs it again."
          @click="forget(program)"
        />
      </li>
    </ul>
    <div class="choose flex-row gap-2">
      <button type="button" class="button" @click="choose"><FolderOpen aria-hidden="true" />Choose a file…</button>
      <p class="small-print">
        A source file, an executable, or a scenario that names a command. To start from an example, run
        <code class="mono selectable">synod new my-node --language python</code>.
      </p>
      <button type="button" class="button" @click="chooseLab"><FolderOpen aria-hidden="true" />Choose a Go lab…</button>
      <p class="small-print">The folder of your solution to the 6.5840 (6.824) lab. It runs unchanged.</p>
    </div>
  </div>
</template>

<style scoped>
.programs {
  grid-template-columns: minmax(0, 1fr);
}

ul {
  margin: 0;
  padding: var(--space-1);
  border: 1px solid var(--line-strong);
  border-radius: var(--radius-2);
}

.choose {
  display: grid;
  grid-template-columns: auto minmax(0, 1fr);
}

input {
  flex: none;
  accent-color: var(--accent);
}

.button {
  flex: none;
}

.folder {
  flex: 1 0 25%;
}

code {
  font-variant-ligatures: none;
  white-space: nowrap;
}
</style>
