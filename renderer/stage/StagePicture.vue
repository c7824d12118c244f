<script setup lang="ts">
/** A picture of the cluster as it is shown. */
import { computed, ref } from 'vue';
import { drawStage, playedOf, svgOf, Trace, type Shape } from '../../src/contract/index.ts';
import PictureMenu from '../components/PictureMenu.vue';
import { paintShapes } from '../shape-painter.ts';
import { useRun } from '../stores/run.ts';
import { contextOf, useTokens } from '../tokens.ts';

const SIZE = 1000;

const run = useRun();
const place = ref<HTMLElement | null>(null);
const colour = useTokens(place, () => {});
const isEmpty = computed(() => run.world === null);

function shapes(): Shape[] {
  const trace = new Trace(run.protocol, run.face);
  for (let position = run.rows.start; position < run.rows.end; position++) {
    const { event, packet } = run.rows.at(position)!;
    if (event.seq < (run.world?.seq ?? 0)) trace.take(event, packet);
  }
  const { words, readableValue: readable } = run.face;
  const played = playedOf({
    title: '',
    protocol: run.protocol,
    chosenWord: words.chosen,
    readable,
    actors: run.actors,
    trace,
    chosen: run.world?.chosen.values() ?? [],
    lines: [],
    notes: [],
    from: 0,
  });
  return drawStage(played, run.frameNow, SIZE);
}

function svg(): string {
  return svgOf(shapes(), {
    width: SIZE,
    height: SIZE,
    title: `${run.protocol.title}: the cluster`,
    ink: colour,
    ground: false,
  });
}

function canvas(): HTMLCanvasElement {
  const drawn = document.createElement('canvas');
  const context = contextOf(drawn, SIZE, SIZE);
  if (context !== null) paintShapes(context, shapes(), colour);
  return drawn;
}
</script>

<template>
  <span ref="place"><PictureMenu name="stage" :svg="svg" :canvas="canvas" :disabled="isEmpty" /></span>
</template>
