<script setup lang="ts">
import { computed, shallowRef, watch } from 'vue';
import { commandText } from '#view/text/command-text.ts';
import type { LibraryListing } from '#session/contract/contract.ts';
import { patternText } from '#cluster/script/pattern-text.ts';
import type { ScriptedCommand } from '#cluster/script/scripted.ts';
import { capital, latencyText } from '#util/format.ts';
import ExpectationIcon from '../../components/ExpectationIcon.vue';
import ExpectationWarning from '../../components/ExpectationWarning.vue';
import NodeText from '../../components/NodeText.vue';
import { useFiles } from '../../stores/files.ts';
import { useTimeline } from '../../stores/time/timeline.ts';
import { useNotes } from '../../stores/notes.ts';
import { usePlaces } from '../../stores/time/places.ts';
import { useRun } from '../../stores/run.ts';
import { useFuture } from '../../stores/time/future.ts';

const NEXT_MAX = 3;

const run = useRun();
const future = useFuture();
const files = useFiles();
const timeline = useTimeline();
const places = usePlaces();
const notes = useNotes();
const library = shallowRef<readonly LibraryListing[]>([]);

/**
 * The scenario's title and description. A saved run has only the title, so its description is looked up in the library.
 */
const lesson = computed<Pick<LibraryListing, 'title' | 'description'> | null>(() => {
  const { title = '', about = '' } = run.session ?? {};
  return about === '' ? (library.value.find((entry) => entry.title === title) ?? null) : { title, description: about };
});
/** The current time, rounded down to 100 ms so that the list does not re-render on every frame. */
const now = computed(() => Math.floor(run.frameNow / 100_000) * 100_000);
/** Expectations are hidden before a question, because they would reveal the answer. */
const isQuestionAhead = computed(() => notes.isQuestionAhead);
const done = computed(() => timeline.conditioned.filter((seq) => run.past === null || seq < run.past.seq).length);
const next = computed(() => {
  let [latest, conditional] = [0, 0];
  const waiting = (run.session?.header.script ?? []).flatMap(
    (one): { readonly one: ScriptedCommand; readonly at: number }[] => {
      // A conditional command sorts after the timed commands that precede it in the script.
      if (!('at' in one)) return conditional++ < done.value ? [] : [{ one, at: latest }];
      latest = Math.max(latest, one.at);
      return one.at > now.value ? [{ one, at: one.at }] : [];
    },
  );
  return waiting
    .sort((a, b) => a.at - b.at)
    .slice(0, NEXT_MAX)
    .map(({ one }) => {
      const text = capital(commandText(one.command));
      if ('at' in one) return { text, time: places.moment(one.at) };
      const { pattern, count, plus } = one.when;
      const cause = pattern === null ? 'the previous command' : `“${patternText(pattern, run.protocol, count)}”`;
      return { text: `${text}, ${plus === 0 ? '' : `${latencyText(plus)} `}after ${cause}`, time: '' };
    });
});

const expectations = computed(() =>
  timeline.expectations.map((one) => {
    const meaning = run.session?.proven.checks.find(({ name }) => name === one.rule?.check)?.meaning;
    if (meaning === undefined) return one;
    const { mustHold, within, after } = one.rule!;
    const words = [
      mustHold ? 'this rule holds' : 'this rule is broken',
      within !== null && `${mustHold ? 'for' : 'within'} ${latencyText(within)}`,
      after !== null && `after “${patternText(after.pattern, run.protocol, after.count)}”`,
    ];
    return { ...one, text: `${words.filter(Boolean).join(' ')}: ${meaning}` };
  }),
);

watch(
  () => Boolean(run.session?.title) && lesson.value === null,
  async (isMissing) => isMissing && library.value.length === 0 && (library.value = await files.library()),
  { immediate: true },
);
</script>

<template>
  <section v-if="lesson !== null" class="lesson" :aria-label="lesson.title">
    <h2>{{ lesson.title }}</h2>
    <p>{{ future.isHidden ? 'What happens next is hidden until the question is answered.' : lesson.description }}</p>
    <template v-if="next.length > 0 && !future.isHidden">
      <h3>Next</h3>
      <ul>
        <li v-for="({ text, time }, i) in next" :key="i">
          <NodeText :text="text" /><time v-if="time !== ''" class="mono">{{ time }}</time>
        </li>
      </ul>
    </template>
    <template v-if="expectations.length > 0 && !isQuestionAhead">
      <h3>Expected</h3>
      <ul>
        <li v-for="one in expectations" :key="one.text" :class="one.state">
          <ExpectationIcon :of="one" />
          <span><span class="sr-only">{{ one.state }}: </span>{{ one.text }}<ExpectationWarning :of="one" /></span>
        </li>
      </ul>
    </template>
  </section>
</template>

<style scoped>
.lesson {
  flex: none;
  position: relative;
  overflow-wrap: anywhere;
  padding: var(--space-3) var(--space-5);
  border-bottom: 1px solid var(--line);
  background: var(--surface-2);
}

h2 {
  font-size: var(--size-l);
  font-weight: 650;
}

p {
  margin-top: 2px;
  color: var(--text-2);
  line-height: 1.45;
}

h3 {
  margin-top: var(--space-3);
  color: var(--text-2);
  font-size: var(--size-s);
  font-weight: 600;
}

li {
  display: flex;
  gap: var(--space-2);
  padding: 2px 0;
}

time {
  flex: none;
  margin-left: auto;
  color: var(--text-3);
  font-size: var(--size-s);
}
</style>
