<script setup lang="ts">
/** The frame of a failure in the right column: its title, its account, and what the user can do next. */
import { TriangleAlert, X } from '@lucide/vue';
import IconButton from '../../components/IconButton.vue';
import NodeText from '../../components/NodeText.vue';
import { useFiles } from '../../stores/files.ts';
import { useTimeline } from '../../stores/time/timeline.ts';
import { useRun } from '../../stores/run.ts';
import { useUi } from '../../stores/ui.ts';

/** `seq` is the event at which the run failed, if there is one. */
defineProps<{ title: string; seq: number | undefined; account: readonly string[] }>();
defineEmits<{ close: [] }>();

const run = useRun();
const ui = useUi();
const files = useFiles();
const timeline = useTimeline();
</script>

<template>
  <section class="card" role="alert">
    <header class="flex-row gap-2">
      <TriangleAlert class="icon" aria-hidden="true" />
      <h2 class="grow semibold wrap-anywhere">{{ title }}</h2>
      <IconButton :icon="X" label="Close" :tip="false" @click="$emit('close')" />
    </header>
    <div class="body">
      <slot />
      <ol v-if="account.length > 0" class="account selectable" aria-label="Account">
        <li v-for="(line, i) in account" :key="i"><NodeText :text="line" /></li>
      </ol>
      <div class="buttons flex-wrap gap-2">
        <button v-if="seq !== undefined" type="button" class="button primary" @click="timeline.seek(seq + 1)">
          Show the moment
        </button>
        <slot name="buttons" />
        <button v-if="run.program !== null" type="button" class="button" @click="ui.showBelow('stderr')">
          Show standard error
        </button>
        <button type="button" class="button" @click="files.save(false)">Save this run</button>
      </div>
      <slot name="more" />
    </div>
  </section>
</template>

<style scoped>
.card {
  display: flex;
  flex-direction: column;
  min-height: 0;
  background: var(--surface);
  box-shadow: inset 3px 0 0 var(--danger);
  animation: fade var(--slow) var(--ease);
}

header {
  flex: none;
  padding: var(--space-1) var(--space-2) var(--space-1) var(--space-4);
  background: var(--danger-soft);
  color: var(--danger);
}

.icon {
  width: 16px;
  height: 16px;
}

header .button {
  color: inherit;
}

.body {
  min-height: 0;
  padding: var(--space-2) var(--space-4) var(--space-2);
  overflow-y: auto;
}

.account li {
  margin-top: 6px;
  overflow-wrap: anywhere;
}

.buttons {
  margin-top: var(--space-2);
}
</style>
