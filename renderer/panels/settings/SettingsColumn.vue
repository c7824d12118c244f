<script setup lang="ts">
import { computed, nextTick, onUnmounted, ref, watch } from 'vue';
import { moveFocus } from '../../lib/embedded.ts';
import { useRun } from '../../stores/run.ts';
import { useStage } from '../../stores/stage.ts';
import { useUi } from '../../stores/ui.ts';
import ClientPanel from './ClientPanel.vue';
import LoadPanel from './LoadPanel.vue';
import NetworkPanel from './NetworkPanel.vue';
import ProtocolPanel from './ProtocolPanel.vue';
import { revealSetting } from './reveal.ts';

const run = useRun();
const stage = useStage();
const ui = useUi();
const column = ref<HTMLElement | null>(null);
const ready = computed(() => run.world !== null);
/** Protocols without direct proposals have client nodes, which generate a load. */
const hasLoad = computed(() => run.protocol.propose === null);

watch(
  [column, () => ui.wantedSetting],
  ([element, wanted]) => {
    if (element === null || wanted === null) return;
    ui.wantedSetting = null;
    stage.scope = 'network';
    void nextTick(() => revealSetting(element, wanted.name, wanted.within));
  },
  { flush: 'post' },
);
watch(
  [column, () => stage.linkRequests],
  ([element]) => {
    if (element === null || stage.scope === 'network') return;
    element.scrollTop = 0;
    moveFocus(element.querySelector<HTMLElement>('[data-link-focus]'));
  },
  { flush: 'post' },
);
onUnmounted(() => (stage.scope = 'network'));
</script>

<template>
  <div ref="column" class="column">
    <template v-if="ready">
      <p v-if="run.session?.header.challenge" class="rules small-print">
        You can change only what the challenge allows.
      </p>
      <NetworkPanel />
      <LoadPanel v-if="hasLoad" />
      <ClientPanel v-else-if="run.lastSlot > 0" />
      <ProtocolPanel />
    </template>
  </div>
</template>

<style scoped>
.column {
  position: relative;
  height: 100%;
  background: var(--surface);
  overflow-x: hidden;
  overflow-y: auto;
}

.rules {
  padding: var(--space-2) var(--space-4) 0;
}
</style>
