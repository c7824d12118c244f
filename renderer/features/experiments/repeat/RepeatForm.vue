<script setup lang="ts">
/** What to repeat, and how far it has come. A change plays the repeats again. The slot closes the view. */
import { computed, onUnmounted, ref, watch } from 'vue';
import { AXES_MAX } from '#features/experiments/sweep/limits.ts';
import { countText } from '#features/experiments/sweep/text.ts';
import type { Repeated, RepeatSetup } from '#features/experiments/window/contract.ts';
import { plural } from '#util/plural.ts';
import { asSentences } from '#view/model/moment-text.ts';
import { useFindable } from '#renderer/actions/findable.ts';
import ConclusionLine from '../ConclusionLine.vue';
import { useRepeat } from './store.ts';
import { listText, listValues } from './value-list.ts';
import VaryMenu from './VaryMenu.vue';

const props = defineProps<{ of: Repeated; setup: RepeatSetup }>();
const repeat = useRepeat(props.of);

const seeds = ref('');
const until = ref('');
const axes = ref<{ readonly name: string; text: string }[]>([]);
/** The form as it was last sent. Enter both changes a field and submits the form. */
let sent = '';
const typed = (): string => JSON.stringify([seeds.value, until.value, axes.value]);

/** The view is mounted again after one of the runs, and an edit can change what is varied. */
const played = computed(() => repeat.state?.form ?? props.setup);
let sending = 0;

const isGroup = (value: unknown): boolean => typeof value === 'object';
const written = computed(
  () =>
    new Map([
      ...Object.entries(props.setup.vary).filter(([, values]) => values.some(isGroup)),
      ...Object.entries(played.value.vary),
    ]),
);
/** Whether an axis has values that change several settings at once. Only a file can define such values. */
const hasGroups = (name: string): boolean => written.value.get(name)?.some(isGroup) === true;
const settings = computed(() => {
  const known = repeat.state?.settings ?? [];
  const own = [...written.value.keys()].filter((name) => known.every((one) => one.name !== name));
  return [...own.map((name) => ({ name, label: name, suggested: [], isCommon: true })), ...known];
});
const fieldFor = (name: string) => ({
  name,
  text: listText(written.value.get(name) ?? settings.value.find((one) => one.name === name)!.suggested),
});

function fill(): void {
  [seeds.value, until.value] = [String(played.value.seeds), played.value.until];
  axes.value = Object.keys(played.value.vary).map(fieldFor);
  sent = typed();
}
watch(() => props.setup, fill, { immediate: true });
watch(
  () => JSON.stringify(repeat.state?.form),
  () => sending === 0 && typed() === sent && fill(),
  { flush: 'sync' },
);
// A refused form has been replaced by the played one.
onUnmounted(() => repeat.state?.form && (repeat.problem = ''));

async function start(): Promise<void> {
  sent = typed();
  const vary = axes.value.map(({ name, text }) => {
    // The file's own values are kept until they are edited, since text has neither groups nor numbers.
    const own = written.value.get(name);
    return [name, own && listText(own) === text ? own : listValues(text)] as const;
  });
  sending++;
  await repeat.start({ vary: Object.fromEntries(vary), seeds: seeds.value, until: until.value });
  sending--;
}
const startIfChanged = () => typed() !== sent && start();

function vary(index: number, name: string | null): void {
  axes.value.splice(index, 1, ...(name === null ? [] : [fieldFor(name)]));
  void startIfChanged();
}

const report = computed(() => repeat.report);
const isWhole = computed(() => report.value !== null && repeat.progress.runs === repeat.progress.total);
const status = computed(() => {
  if (report.value === null) return '';
  const [{ runs, total }, { failures }] = [repeat.progress, report.value];
  const count = isWhole.value ? plural(runs, 'run') : `${countText(runs)} of ${countText(total)} runs`;
  const isPassed = failures.length === 0 && repeat.state!.conclusion?.state === 'passed';
  return `${count}.${isPassed ? ' No check failed.' : ''}`;
});

const runs = computed(() =>
  (['typical', 'worst'] as const).map((which) => {
    const point = repeat.isStale ? undefined : report.value?.chart.points[report.value.point];
    // Runs that answered nothing have no figure, but are what the user wants to see.
    const seed = point?.statistics?.[which].seed ?? point?.unanswered.seed ?? null;
    return {
      title: which === 'typical' ? 'Typical run' : 'Worst run',
      about: `Opens the run with the ${which === 'typical' ? 'median' : 'worst'} value of the selected figure`,
      seed,
      perform: () => seed !== null && repeat.openRun(report.value!.point, seed, which),
    };
  }),
);
const saveScenario = () => repeat.save({ as: 'scenario' });
useFindable(() => [
  ...runs.value.filter(({ seed }) => seed !== null),
  ...(repeat.state?.running ? [{ title: 'Stop the repeat', about: 'cancel', perform: repeat.stop }] : []),
  ...(report.value ? [{ title: 'Save the repeat as a scenario…', about: 'experiment', perform: saveScenario }] : []),
  ...settings.value
    .filter(({ isCommon }) => isCommon)
    .map(({ name, label }) => ({ title: `Vary: ${label}`, about: 'repeat chart sweep', perform: () => vary(0, name) })),
]);
</script>

<template>
  <div class="side flex-column">
    <header class="flex-row space-between">
      <h2>Repeat</h2>
      <slot />
    </header>
    <form
      aria-label="What to repeat"
      @submit.prevent="startIfChanged"
      @change="startIfChanged"
      @keydown.enter="startIfChanged"
    >
      <label :for="`${of}-seeds`">Seeds</label>
      <input :id="`${of}-seeds`" v-model="seeds" class="field short" inputmode="numeric" maxlength="20" />
      <template v-for="i in Math.min(AXES_MAX, Math.max(1, axes.length))" :key="i">
        <span>{{ i === 1 ? 'Vary' : 'and' }}</span>
        <VaryMenu
          :label="i === 1 ? 'Vary' : 'Second setting'"
          :settings="settings.filter(({ name }) => axes.every((one, at) => at === i - 1 || one.name !== name))"
          :name="axes[i - 1]?.name ?? null"
          :can-add="axes.length === 1"
          @choose="vary(i - 1, $event)"
          @add="vary(1, $event)"
        />
        <input
          v-if="axes[i - 1]"
          v-model="axes[i - 1]!.text"
          class="field values"
          maxlength="1000"
          spellcheck="false"
          placeholder="Values, separated by commas"
          :aria-label="i === 1 ? 'Values' : 'Second values'"
          :readonly="hasGroups(axes[i - 1]!.name)"
        />
      </template>
      <label :for="`${of}-until`">Until</label>
      <input :id="`${of}-until`" v-model="until" class="field short" maxlength="20" spellcheck="false" />
    </form>
    <p v-if="repeat.state?.movedEnd" class="small-print">
      With this length, the runs end at {{ repeat.state.movedEnd }}.
    </p>
    <p v-if="repeat.problem !== ''" class="danger-text wrap-anywhere" role="alert">{{ asSentences(repeat.problem) }}</p>
    <p v-if="repeat.state?.error" class="danger-text selectable" role="alert">Stopped: {{ repeat.state.error }}</p>
    <template v-if="report !== null">
      <div class="progress flex-row gap-2 muted-text">
        <span>{{ status }}</span>
        <template v-if="!isWhole">
          <progress :value="repeat.progress.runs" :max="repeat.progress.total" aria-label="Progress" />
          <button type="button" class="button" @click="repeat.state!.running ? repeat.stop() : repeat.resume()">
            {{ repeat.state!.running ? 'Stop' : 'Resume' }}
          </button>
        </template>
      </div>
      <span class="sr-only" role="status">{{
        isWhole ? 'Finished' : repeat.state!.running ? 'Running' : 'Stopped'
      }}</span>
      <ConclusionLine
        v-if="isWhole && repeat.state!.conclusion && repeat.state!.conclusion.state !== 'passed'"
        :conclusion="repeat.state!.conclusion"
      />
    </template>
    <p v-if="setup.about" class="small-print selectable">{{ setup.about }}</p>
    <footer v-if="report !== null" class="flex-column">
      <div class="flex-row gap-2">
        <button
          v-for="{ title, about, seed, perform } in runs"
          :key="title"
          type="button"
          class="button grow"
          :aria-disabled="seed === null"
          :title="seed === null ? 'No run has the selected figure.' : `${about} (seed ${seed}).`"
          @click="perform"
        >
          {{ title }}
        </button>
      </div>
      <div class="links flex-wrap space-between">
        <button type="button" class="button ghost word" @click="saveScenario">Save as a scenario</button>
        <button v-if="repeat.state!.isEdited" type="button" class="button ghost word" @click="repeat.edit(null)">
          Reset the acts
        </button>
      </div>
    </footer>
  </div>
</template>

<style scoped>
.side {
  position: relative;
  gap: var(--space-2);
  padding: var(--space-2) var(--space-5) 0;
  scroll-padding-bottom: calc(2 * var(--control) + var(--space-4));
}

/* The buttons keep their place, and long messages scroll behind them. */
footer {
  position: sticky;
  bottom: 0;
  gap: 2px;
  margin-top: auto;
  padding-block: var(--space-1);
  background: var(--surface);
}

.side > :is([role='alert'], .progress:has(progress)) {
  position: sticky;
  bottom: calc(2 * var(--control) + 2 * var(--space-1) + 2px);
  background: var(--surface);
}

/* In a low window, they would cover the fields. */
@media (max-height: 599px) {
  footer,
  .side > :is([role='alert'], .progress:has(progress)) {
    position: static;
  }
}

.side > * {
  flex: none;
}

header {
  min-height: var(--control);
  margin-right: calc(-1 * var(--space-3));
}

h2 {
  font-size: 15px;
  font-weight: 600;
}

form {
  display: grid;
  grid-template-columns: 66px minmax(0, 1fr);
  gap: var(--space-2);
  align-items: center;
}

form > :is(label, span) {
  color: var(--text-2);
}

.field {
  font-size: inherit;
}

.short {
  width: 88px;
}

.values {
  grid-column: 2;
}

.progress {
  min-height: var(--control);
  font-variant-numeric: tabular-nums;
}

progress {
  flex: 1;
  width: 0;
  accent-color: var(--accent);
}

.grow {
  justify-content: center;
}

.links {
  margin-inline: -10px;
}
</style>
