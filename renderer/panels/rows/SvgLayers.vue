<script setup lang="ts">
/**
 * Renders SVG layers, redrawing only those whose key changed. `v-html` is safe because the markup comes from
 * the exporter, which escapes all text.
 */
import { computed } from 'vue';
import { resolveColours, type SvgLayer } from '#view/stage/svg/markup.ts';

const { layers } = defineProps<{ layers: readonly SvgLayer[] }>();

type RenderedLayers = ReadonlyMap<string, { readonly key: SvgLayer[1]; readonly markup: string }>;

const drawn = computed<RenderedLayers>((before) => {
  if (before?.size === layers.length && layers.every(([name, key]) => before.get(name)?.key === key)) return before;
  return new Map(
    layers.map(([name, key, draw]) => {
      const known = before?.get(name);
      return [
        name,
        known?.key === key
          ? known
          : { key, markup: resolveColours([draw()].flat().join(''), (token) => `var(${token})`) },
      ];
    }),
  );
});
</script>

<template>
  <svg aria-hidden="true" fill="var(--text)"><g v-for="[name, { markup }] in drawn" :key="name" v-html="markup" /></svg>
</template>
