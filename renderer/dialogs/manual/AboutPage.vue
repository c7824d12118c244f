<script setup lang="ts">
import { onMounted, shallowRef } from 'vue';
import type { AppInfo } from '#session/contract/contract.ts';
import { useActions } from '../../actions/actions.ts';
import { hostHas } from '../../lib/host.ts';

const info = shallowRef<AppInfo | null>(null);
const actions = useActions();

const description = hostHas('threads')
  ? 'Synod is a real consensus cluster that you can take apart.'
  : 'Synod is a consensus cluster that you can take apart. In this page, its nodes and their disks are simulated.';

onMounted(async () => {
  const answer = await window.synod.request('app:info', undefined);
  if (answer.ok) info.value = answer.value;
});
</script>

<template>
  <p>{{ description }}</p>
  <dl class="selectable">
    <template v-if="info !== null">
      <dt>Version</dt>
      <dd>{{ info.version }}</dd>
      <template v-if="info.electron !== undefined">
        <dt>Electron</dt>
        <dd>{{ info.electron }}</dd>
        <dt>Chromium</dt>
        <dd>{{ info.chromium }}</dd>
        <dt>Node</dt>
        <dd>{{ info.node }}</dd>
      </template>
      <dt>Platform</dt>
      <dd>{{ info.platform }}</dd>
    </template>
  </dl>
  <details v-if="info?.licences !== undefined">
    <summary>Licences</summary>
    <pre class="selectable small-text wrap-anywhere">{{ info.licences }}</pre>
  </details>
  <button v-if="hostHas('reports')" type="button" class="button" @click="actions.perform('report-problem')">
    Report a problem…
  </button>
</template>

<style scoped>
dl {
  display: grid;
  grid-template-columns: 96px 1fr;
  gap: var(--space-1);
  margin-block: var(--space-3);
}

pre {
  white-space: pre-wrap;
}

dt {
  color: var(--text-2);
}
</style>
