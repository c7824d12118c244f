<script setup lang="ts">
/** Says in a word whether a run with `like` has been measured on real servers. A click shows the details. */
import { PopoverContent, PopoverPortal, PopoverRoot, PopoverTrigger } from 'reka-ui';
import { computed } from 'vue';
import { realitySentences, STATUS_TEXTS } from '../../../src/check/reality/text.ts';
import { realityOf } from '../../../src/check/reality/verdict.ts';
import { useRun } from '../../stores/run.ts';

const run = useRun();
const reality = computed(() => run.session && run.world?.exposure && realityOf(run.session.header, run.world.exposure));
</script>

<template>
  <PopoverRoot v-if="reality">
    <PopoverTrigger class="bar-chip" :class="reality.status"
      >like {{ reality.system }}: {{ STATUS_TEXTS[reality.status] }}</PopoverTrigger
    >
    <PopoverPortal>
      <PopoverContent class="popover" align="start" :side-offset="6" :collision-padding="12">
        <p v-for="text in realitySentences(reality)" :key="text" class="selectable">{{ text }}</p>
      </PopoverContent>
    </PopoverPortal>
  </PopoverRoot>
</template>

<style scoped>
.differs {
  background: var(--warn-soft);
  color: var(--warn);
}

p {
  margin-top: var(--space-3);
}
</style>
