<script setup lang="ts">
import { ref } from 'vue';
import { ArrowRight, FilePen, FolderOpen, Save } from '@lucide/vue';
import { commandLineOf } from '#features/fuzz/window/fuzz-command.ts';
import type { LabFinding } from '#features/fuzz/window/contract.ts';
import { countText } from '#view/model/moment-text.ts';
import { useLab, type LabJobState } from './lab.ts';
import { counted, sizeText } from './lab-text.ts';

defineProps<{ job: LabJobState }>();
const emit = defineEmits<{ opened: [] }>();
const lab = useLab();
const opening = ref(0);

async function open(finding: LabFinding): Promise<void> {
  if (opening.value !== 0) return;
  opening.value = finding.id;
  const done = await lab.openFinding(finding);
  opening.value = 0;
  if (done) emit('opened');
}

function name({ headline, seed }: LabFinding): string {
  return `${headline}${seed === null ? '' : `, seed ${seed}`}`;
}

/** Joins the lines of one kind. Tables and code need a fixed-width font. */
function partsOf({ violation, kinds }: LabFinding) {
  const lines = violation.text.split('\n');
  const parts: { readonly isFixed: boolean; text: string }[] = [];
  for (const [i, kind] of kinds.entries()) {
    if (kind === 'terminal') continue;
    const isFixed = kind === 'table' || kind === 'code';
    const text = lines[i]!;
    if (parts.at(-1)?.isFixed === isFixed) parts.at(-1)!.text += `\n${text}`;
    else parts.push({ isFixed, text });
  }
  return parts;
}

const isWindows = navigator.platform.startsWith('Win');
</script>

<template>
  <ol class="grid-gap-2" aria-label="Findings">
    <li v-for="finding in job.findings" :key="finding.id" :data-finding="finding.id">
      <p class="head">
        <strong class="danger-text semibold">{{ finding.headline }}</strong>
        <span v-if="finding.seed !== null" class="seed mono selectable small-print no-shrink"
          >seed {{ finding.seed }}</span
        >
      </p>
      <template v-for="({ isFixed, text }, i) in partsOf(finding)" :key="i">
        <pre v-if="isFixed" class="table mono selectable" tabindex="0">{{ text }}</pre>
        <p v-else class="text selectable">{{ text }}</p>
      </template>
      <p class="size small-print flex-row flex-wrap">
        <span v-if="finding.before !== null"><span class="sr-only">was: </span>{{ sizeText(finding.before) }}</span>
        <ArrowRight v-if="finding.before !== null" class="arrow" role="img" aria-label="shrunk to:" />
        <span class="now">{{ sizeText(finding.size) }}</span>
      </p>
      <p v-if="job.request.type === 'fuzz' && finding.seed !== null" class="mono selectable small-print">
        {{ commandLineOf(job.request, finding.seed, isWindows) }}
      </p>
      <div class="buttons flex-wrap">
        <button
          type="button"
          class="button"
          :aria-disabled="opening !== 0"
          :aria-label="`Open: ${name(finding)}`"
          title="Ends the current run and opens this one, paused at the violation."
          @click="open(finding)"
        >
          <FolderOpen aria-hidden="true" />Open
        </button>
        <button
          type="button"
          class="button ghost"
          :aria-label="`Save run: ${name(finding)}`"
          title="A run file, which opens in Synod and can be replayed."
          @click="lab.save(finding)"
        >
          <Save aria-hidden="true" />Save run…
        </button>
        <button
          v-if="finding.testable"
          type="button"
          class="button ghost"
          :aria-label="`Save as test: ${name(finding)}`"
          title="A scenario with expectations, to run from the command line."
          @click="lab.saveScenario(finding)"
        >
          <FilePen aria-hidden="true" />Save as test…
        </button>
      </div>
    </li>
    <li v-if="job.found > job.findings.length" class="more small-print">
      And {{ counted(job.found - job.findings.length, 'more that was', 'more that were') }} not kept: after
      {{ countText(job.findings.length) }} they are only counted.
    </li>
  </ol>
</template>

<style scoped>
li {
  display: grid;
  gap: 2px;
  padding: var(--space-3) var(--space-4) 0;
  border: 1px solid var(--line);
  border-radius: var(--radius-3);
}

.head {
  display: flex;
  gap: var(--space-3);
  align-items: baseline;
  justify-content: space-between;
}

.text {
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}

.table {
  margin: 0;
  overflow-x: auto;
  font-size: var(--size-s);
}

.size {
  gap: 0 6px;
}

.arrow {
  flex: none;
  width: 13px;
  height: 13px;
}

.now {
  color: var(--text);
}

/* A long explanation must not push them out of sight. */
.buttons {
  position: sticky;
  bottom: 0;
  gap: var(--space-1);
  margin-top: var(--space-2);
  padding-block: var(--space-2);
  border-top: 1px solid var(--line);
  background: var(--surface);
}

.more {
  padding-bottom: var(--space-3);
}
</style>
