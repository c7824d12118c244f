<script setup lang="ts">
/** What can still happen: which outcomes are possible, how near they are, and whether all futures were looked at. */
import { Infinity as Endless, Play } from '@lucide/vue';
import { computed } from 'vue';
import { isSafe, type FutureAnswer, type FutureOutcome } from '../../../src/contract/index.ts';
import UiTip from '../../components/UiTip.vue';
import { countText } from '../../moment-text.ts';
import { quorumsOf, votersOf } from '../../model/voters.ts';
import { namesOf } from '../../model/why/reason.ts';
import { readable } from '../../model/words.ts';
import { useRun } from '../../stores/run.ts';

const props = defineProps<{
  future: { readonly slot: number; readonly answer: FutureAnswer | null; readonly failure: string };
}>();
defineEmits<{ play: [value: string]; keep: [] }>();

const run = useRun();
const shown = (value: string): string => readable(run.face, value);
const outcomes = computed(() => props.future.answer?.outcomes ?? []);
/** Every later quorum contains a server that voted for it, so nothing else can be chosen. */
const settled = computed(() => {
  const { world, session } = run;
  const chosen = world?.chosen.get(props.future.slot);
  if (
    world === null ||
    chosen === undefined ||
    chosen.conflict !== null ||
    chosen.quorum.length === 0 ||
    session?.header.mutant !== undefined
  )
    return null;
  return isSafe(quorumsOf(world), votersOf(world)) ? chosen : null;
});
/** The adversary needs two values. */
const canBeKeptOpen = computed(
  () => settled.value === null && outcomes.value.filter(({ value }) => value !== '').length > 1,
);
const isParted = computed(() => run.world !== null && (run.world.groups.length > 1 || run.world.cuts.size > 0));
const isUndecided = computed(() => settled.value === null && outcomes.value.some(({ free }) => free));
const verdict = computed(() => {
  const { answer } = props.future;
  const { chosen } = run.face.words;
  if (answer === null) return '';
  if (settled.value !== null) return `No. In every future, ${shown(settled.value.value)} is ${chosen}.`;
  const [first, ...others] = outcomes.value;
  if (answer.basis !== 'sample') {
    if (first === undefined) return `Nothing can be ${chosen} any more.`;
    // The search lets nobody propose another value.
    if (others.length === 0 && !first.free && run.protocol.clients === 0 && !run.world?.chosen.has(props.future.slot)) {
      return `Not unless somebody asks for another value: of those that are asked for, only ${shown(first.value)} can be ${chosen}.`;
    }
    if (others.length === 0 && !first.free) return `No. In every future, ${shown(first.value)} is ${chosen}.`;
    const named = outcomes.value.filter(({ free }) => !free).map(({ value }) => shown(value));
    const all = outcomes.value.some(({ free }) => free) ? [...named, 'whatever is asked for next'] : named;
    return `Yes: ${all.join(' or ')} can be ${chosen}.`;
  }
  if (first === undefined) return 'Nothing came of it.';
  if (others.length > 0) return 'Yes, it went in more than one way.';
  return first.value === ''
    ? `Nothing was ${chosen} in any of them.`
    : `Probably not: ${shown(first.value)} was ${chosen} in all of them.`;
});
const basis = computed(() => {
  const { answer } = props.future;
  if (answer === null) return '';
  const looked = countText(answer.looked);
  if (settled.value !== null) {
    const where = {
      all: `all ${looked} states that can follow`,
      found: '',
      settled: `the ${looked} states that were looked at`,
      sample: `${looked} futures that were played`,
    }[answer.basis];
    const { entries, words } = run.face;
    const who = namesOf(settled.value.quorum).replace(/ and /, ' or ');
    const why =
      entries === undefined
        ? `A ${words.proposer} of another value needs an answer from ${who}, and learns of this one.`
        : `The next ${words.proposer} needs the vote of ${who}, which ${entries.kept ?? 'has it'}.`;
    return `${why} So it was in ${where}.`;
  }
  if (answer.basis === 'sample') return `This is a sample of ${looked} futures, and not every one: ${answer.why}.`;
  if (answer.basis === 'found')
    return `These are the nearest ways, found among ${looked} states. There are more futures.`;
  return `Every future was looked at: ${looked} states.${run.protocol.clients > 0 ? '' : ' Nobody asks for anything else in them.'}${isParted.value ? ' The network is whole in them.' : ''}`;
});

function textOf({ value, free, steps, share }: FutureOutcome): string {
  const { chosen } = run.face.words;
  const what =
    value === '' ? `Nothing ${chosen} within a minute` : `${free ? 'Something else' : shown(value)} ${chosen}`;
  if (share > 0) return `${what}: ${Math.round(100 * share)} %`;
  if (steps > 0) return `${what}: ${steps} ${steps === 1 ? 'step' : 'steps'} from here`;
  return props.future.answer?.basis === 'sample' ? `${what}: possible, but rare` : what;
}
</script>

<template>
  <div class="future" role="status">
    <p v-if="future.answer === null && future.failure === ''" class="looking">Looking at what can still happen…</p>
    <p v-else-if="future.failure !== ''" class="failure">This cannot be answered here: {{ future.failure }}.</p>
    <template v-else>
      <p class="verdict">{{ verdict }}</p>
      <ul>
        <li v-for="outcome in outcomes" :key="outcome.value">
          <span class="text">{{ textOf(outcome) }}</span>
          <span v-if="outcome.share > 0" class="share" aria-hidden="true"
            ><i :style="{ width: `${100 * outcome.share}%` }"
          /></span>
          <button
            v-if="future.answer?.basis === 'sample' || outcome.steps > 0"
            type="button"
            class="button ghost"
            :aria-label="`Play the future: ${textOf(outcome)}`"
            @click="$emit('play', outcome.value)"
          >
            <Play aria-hidden="true" />Play it
          </button>
        </li>
      </ul>
      <UiTip
        v-if="canBeKeptOpen"
        text="Plays the adversary of Fischer, Lynch and Paterson: packets arrive in an order in which nobody wins for as long as possible."
      >
        <button type="button" class="button" @click="$emit('keep')"><Endless aria-hidden="true" />Keep it open</button>
      </UiTip>
      <p v-else-if="isUndecided" class="basis">
        Once there is something for this place, an adversary can be played who keeps the choice open.
      </p>
      <p class="basis">{{ basis }}</p>
    </template>
  </div>
</template>

<style scoped>
.verdict {
  font-weight: 600;
}

ul {
  margin: var(--space-2) 0;
  padding: 0;
  list-style: none;
}

li {
  display: grid;
  grid-template-columns: minmax(0, 1fr) auto;
  align-items: center;
  min-height: 32px;
}

.text {
  overflow-wrap: anywhere;
}

.share {
  grid-row: 2;
  height: 4px;
  border-radius: 2px;
  background: var(--sunken);
}

.share i {
  display: block;
  height: 100%;
  border-radius: 2px;
  background: var(--chosen);
}

.basis {
  margin-top: var(--space-2);
}

.basis,
.looking {
  color: var(--text-2);
  font-size: var(--size-s);
  line-height: 17px;
}

.failure {
  color: var(--warn);
}
</style>
