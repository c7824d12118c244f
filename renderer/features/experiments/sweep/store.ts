/** The sweep form's state, kept in a store so that it survives opening one of its runs. */
import { defineStore } from 'pinia';
import { computed, ref, shallowRef, watch } from 'vue';
import type { SweepSetup } from '#features/experiments/window/contract.ts';
import { SEEDS_DEFAULT } from '#features/experiments/sweep/limits.ts';
import { splitValues } from '#features/experiments/sweep/values.ts';
import type { ChartKind, SweepValue } from '#scenario/sweep.ts';
import { useBridge } from '#renderer/run/bridge.ts';
import { useRun } from '#renderer/stores/run.ts';
import { useComparison } from '../store.ts';

interface AxisField {
  readonly name: string;
  text: string;
}

export const NO_MEASURE = 'none';

const labelOf = (value: SweepValue): string => String(typeof value === 'object' ? value.name : value);

function listText(values: readonly SweepValue[]): string {
  const labels = values.map(labelOf);
  return labels.some((label) => label.includes(',')) ? `${labels.join('; ')};` : labels.join(', ');
}

export const useSweep = defineStore('sweep', () => {
  const bridge = useBridge();
  const run = useRun();
  const comparison = useComparison();
  const setup = shallowRef<SweepSetup | null>(null);
  const axes = ref<AxisField[]>([]);
  const seeds = ref('');
  const until = ref('');
  const measure = ref('decisions');
  const beside = ref(NO_MEASURE);
  /** `null` until the user or the file chooses a chart. */
  const chart = ref<ChartKind | null>(null);
  const problem = ref('');
  let loadedFor: number | undefined;

  const measures = computed(() => ({
    measure: measure.value,
    ...(beside.value !== NO_MEASURE && { beside: beside.value }),
  }));
  const shown = computed(() => ({ ...measures.value, ...(chart.value !== null && { chart: chart.value }) }));
  watch(shown, (next) => void bridge.request('sweep:show', next));

  const fromFile = computed(() => new Map(Object.entries(setup.value?.spec?.vary ?? {})));
  const choices = computed(() => {
    const known = (setup.value?.settings ?? []).map(({ name, label }) => ({ value: name, label }));
    const own = [...fromFile.value.keys()].filter((name) => known.every(({ value }) => value !== name));
    return [...own.map((name) => ({ value: name, label: name })), ...known];
  });

  /** Whether an axis has values that change several settings at once. Only a file can define such values. */
  const hasGroups = (name: string): boolean =>
    fromFile.value.get(name)?.some((value) => typeof value === 'object') === true;

  function fieldFor(name: string): AxisField {
    return {
      name,
      text: listText(fromFile.value.get(name) ?? setup.value!.settings.find((one) => one.name === name)!.suggested),
    };
  }

  /** Fills in the form once per comparison, and starts the sweep if the comparison's file defines one. */
  async function load(): Promise<void> {
    const id = comparison.info?.comparison;
    if (id !== loadedFor) setup.value = null;
    const answer = await run.withErrorToast('Prepare the sweep', bridge.request('sweep:setup', undefined));
    if (!answer.ok || id !== comparison.info?.comparison) return;
    if (setup.value === null || until.value === setup.value.until) until.value = answer.value.until;
    const { spec, settings, commands } = (setup.value = answer.value);
    if (id === loadedFor) return;
    loadedFor = id;
    axes.value = (spec === null ? [settings[0]!.name] : Object.keys(spec.vary)).map(fieldFor);
    seeds.value = String(spec?.seeds ?? SEEDS_DEFAULT);
    measure.value = spec?.measure ?? (commands > 0 ? 'outage' : 'decisions');
    beside.value = spec?.beside ?? NO_MEASURE;
    chart.value = spec?.chart ?? null;
    problem.value = '';
    if (spec !== null) await start();
  }

  async function start(): Promise<void> {
    const vary = Object.fromEntries(
      axes.value.map(({ name, text }) => {
        // The file's own values are kept until they are edited, since text has neither groups nor numbers.
        const written = fromFile.value.get(name);
        return [name, written && (hasGroups(name) || listText(written) === text) ? written : splitValues(text)];
      }),
    );
    const spec = { vary, seeds: Number(seeds.value), ...shown.value };
    const answer = await run.withErrorToast(
      'Start the sweep',
      bridge.request('sweep:start', { spec, until: until.value }),
    );
    problem.value = answer.ok ? (answer.value ?? '') : '';
  }

  return {
    setup,
    axes,
    seeds,
    until,
    measure,
    beside,
    measures,
    chart,
    problem,
    choices,
    hasGroups,
    fieldFor,
    load,
    start,
  };
});
