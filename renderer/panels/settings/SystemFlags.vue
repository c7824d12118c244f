<script setup lang="ts">
/** A configuration in a real system's own terms, with the settings that the system cannot have. */
import { Copy } from '@lucide/vue';
import { computed } from 'vue';
import type { KnownSystem } from '#protocols/systems.ts';
import IconButton from '../../components/IconButton.vue';
import { useFiles } from '../../stores/files.ts';

const props = defineProps<{ system: KnownSystem; config: unknown }>();
const files = useFiles();
const flags = computed(() => props.system.flags(props.config));
</script>

<template>
  <div class="flags" role="group" :aria-label="`Configuration of ${system.title}`">
    <code class="mono flex-wrap">
      <span v-for="flag in flags.split(/\s/)" :key="flag">{{ flag }}</span>
    </code>
    <IconButton
      :icon="Copy"
      :label="`Copy for ${system.title}`"
      :tip="`Copies these settings for a real ${system.title}`"
      @click="files.copy(flags)"
    />
    <p v-for="{ text } in system.objections(config)" :key="text" role="status">{{ text }}.</p>
  </div>
</template>

<style scoped>
.flags {
  display: grid;
  grid-template-columns: minmax(0, 1fr) auto;
  align-items: center;
  padding: var(--space-1) var(--space-1) var(--space-1) var(--space-3);
  border: 1px solid var(--line);
  border-radius: var(--radius-2);
  font-size: var(--size-s);
}

code {
  column-gap: 2ch;
  font-variant-ligatures: none;
  user-select: text;
}

p {
  grid-column: 1 / -1;
  color: var(--warn);
}
</style>
