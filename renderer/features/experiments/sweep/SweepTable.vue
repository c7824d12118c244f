<script setup lang="ts">
import { computed } from 'vue';
import type { SweepReport } from '#features/experiments/sweep/sweep.ts';
import {
  besideText,
  blankText,
  caveatsOf,
  measureOf,
  middleText,
  middleWord,
  positionText,
  sampleText,
  sharesText,
  typicalWord,
  unfinishedText,
  worstWord,
} from '#features/experiments/sweep/text.ts';

const props = defineProps<{ report: SweepReport }>();
const emit = defineEmits<{ open: [point: number, seed: number] }>();
const column = computed(() => measureOf(props.report));
const span = computed(() => props.report.axes.length + (props.report.beside ? 5 : 4));
const RUNS = ['typical', 'worst'] as const;
</script>

<template>
  <table :aria-label="column.title">
    <thead>
      <tr>
        <th v-for="axis in report.axes" :key="axis.name" scope="col" class="setting">{{ axis.label }}</th>
        <th scope="col">{{ typicalWord(column) }}</th>
        <th scope="col">{{ worstWord(column) }}</th>
        <th scope="col">{{ middleWord(column) }}</th>
        <th v-if="report.beside" scope="col">{{ measureOf(report.beside).title }}</th>
        <th scope="col" title="The mean number of requests that were still waiting at the end, or had failed">
          Unfinished<br />per run
        </th>
      </tr>
    </thead>
    <tbody>
      <template v-for="(point, i) in report.points" :key="i">
        <tr v-if="point.cluster !== report.points[i - 1]?.cluster">
          <th :colspan="span" class="setting heading">{{ report.clusters[point.cluster] }}</th>
        </tr>
        <tr class="figures">
          <th v-for="(axis, a) in report.axes" :key="a" scope="row" class="setting">
            {{ axis.values[point.at[a]!]!.label }}
          </th>
          <td v-for="which in RUNS" :key="which">
            <button
              v-if="point.statistics"
              type="button"
              class="bare-button"
              :title="`Open this run (seed ${point.statistics[which].seed})`"
              :aria-label="`${sampleText(column, point.statistics, which)}: open the ${which} run of ${positionText(report, point)}`"
              @click="emit('open', i, point.statistics[which].seed)"
            >
              {{ sampleText(column, point.statistics, which) }}
            </button>
            <template v-else>{{ blankText(point) }}</template>
          </td>
          <td>{{ point.statistics ? middleText(column, point.statistics) : '–' }}</td>
          <td v-if="report.beside">{{ besideText(report.beside, i) }}</td>
          <td>{{ unfinishedText(point) }}</td>
        </tr>
        <tr v-for="{ kind, seed, text } in caveatsOf(point)" :key="kind">
          <td :colspan="span">
            <button
              type="button"
              class="caveat bare-button"
              :class="kind"
              :title="`Open one of these runs (seed ${seed})`"
              @click="emit('open', i, seed)"
            >
              {{ text }}
            </button>
          </td>
        </tr>
        <tr v-for="text in sharesText(point)" :key="text">
          <td :colspan="span" class="share">{{ text }}</td>
        </tr>
      </template>
    </tbody>
  </table>
</template>

<style scoped>
table {
  width: 100%;
  border-collapse: collapse;
  font-variant-numeric: tabular-nums;
}

th,
td {
  padding: 0 var(--space-2);
  color: var(--text-2);
  font-weight: 400;
  text-align: right;
  white-space: nowrap;
}

thead th {
  position: sticky;
  top: 0;
  background: var(--surface);
  font-size: var(--size-s);
  white-space: normal;
}

.figures {
  height: var(--control);
  border-top: 1px solid var(--line);
}

.setting {
  text-align: left;
}

.heading {
  padding-block: var(--space-2) var(--space-1);
  color: var(--text);
  font-weight: 600;
}

button {
  min-width: 24px;
  min-height: 24px;
  padding: 0;
  color: var(--text);
  text-align: right;
  text-decoration: underline var(--line-strong);
  text-underline-offset: 3px;
  cursor: pointer;
  scroll-margin-top: var(--space-8);
}

button:hover {
  text-decoration-color: currentcolor;
}

.caveat {
  color: var(--warn);
  font-size: var(--size-s);
}

.share {
  font-size: var(--size-s);
  white-space: normal;
}

.violated,
.broken {
  color: var(--danger);
  font-weight: 600;
}
</style>
