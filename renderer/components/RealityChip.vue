<script setup lang="ts">
/** Says whether a run with `like` has been measured on real servers. A click shows the details. */
import { PopoverContent, PopoverPortal, PopoverRoot, PopoverTrigger } from 'reka-ui';
import { computed } from 'vue';
import { realitySentences, statusText } from '#cluster/checks/reality/text.ts';
import { realityOf } from '#cluster/checks/reality/verdict.ts';
import type { RunStore } from '../stores/run.ts';

const props = defineProps<{ run: RunStore; namesSystem?: boolean }>();
const reality = computed(() => {
  const { session, world } = props.run;
  return session && world?.exposure && realityOf(session.header, world.exposure);
});
</script>

<template>
  <PopoverRoot v-if="reality">
    <PopoverTrigger class="bar-chip" :class="{ caution: reality.status === 'differs' }">
      {{ (namesSystem ? `like ${reality.system}: ` : '') + statusText(reality) }}
    </PopoverTrigger>
    <PopoverPortal>
      <PopoverContent class="popover" align="start" :side-offset="6" :collision-padding="12">
        <!-- With the focus inside, Escape closes the popover instead of acting as a shortcut. -->
        <div class="details selectable grid-gap-2" tabindex="0">
          <p v-for="text in realitySentences(reality)" :key="text">{{ text }}</p>
        </div>
      </PopoverContent>
    </PopoverPortal>
  </PopoverRoot>
</template>

<style scoped>
.caution {
  background: var(--warn-soft);
  color: var(--warn);
}

.details {
  margin-top: var(--space-2);
}
</style>
