<script setup lang="ts">
/** The run in words: a chapter for each period. */
import { computed, onMounted, shallowRef, watch } from 'vue';
import { groupBy } from '#util/group-by.ts';
import { sameJson } from '#util/json.ts';
import { inOwnFrame } from '../../lib/animation-frames.ts';
import { useTimeline } from '../../stores/timeline.ts';
import { useShownLesson } from '../../stores/shown-lesson.ts';
import { useRun } from '../../stores/run.ts';
import { throttledTogether } from '../../lib/throttle.ts';
import { usePeriods } from '../../stores/periods.ts';
import { useLatestPeriods } from '../results/use-latest-periods.ts';
import { isPinned, periodIndexOf } from './chapters.ts';
import { withIncident, withoutVerdicts, type StoryEntry } from './entries.ts';
import { Story } from './story.ts';
import StoryChapter from './StoryChapter.vue';
import StoryEntries from './StoryEntries.vue';

/** The story's update interval, wall ms. It is longer at speeds too fast to read along. */
const EVERY_MS = 200;
const EVERY_FAST_MS = 600;

const run = useRun();
const periods = usePeriods();
const latest = useLatestPeriods();
const timeline = useTimeline();
const lesson = useShownLesson();
const entries = shallowRef<readonly StoryEntry[]>([]);
let story: Story | null = null;
let read = 0;

/** Until the run begins, a scenario's description is read from its top. */
const begun = computed(() => run.frameNow > 0);
const isBusy = computed(() => periods.shown.length > 1 && run.world?.client.enabled === true);
const byPeriod = computed(() => {
  const { shown } = periods;
  const inSight = entries.value.filter(
    (entry) => isPinned(entry) || periodIndexOf(shown, entry.seq) === shown.length - 1,
  );
  return groupBy(inSight, ({ seq }) => periodIndexOf(shown, seq));
});

function rebuild(): void {
  story = run.session && new Story(run.protocol, run.session, lesson.shown);
  read = run.rows.start;
  update();
}

function update(): void {
  const { rows, world } = run;
  if (story === null || world === null) return;
  const moment = run.past?.seq ?? Infinity;
  for (read = Math.max(read, rows.start); read < rows.end; read++) {
    const row = rows.at(read)!;
    if (row.event.seq >= moment) break;
    story.addRow(row, world);
  }
  const all = withIncident(story.entries(world, periods.shown), timeline.shownIncident);
  const next = run.withholds ? withoutVerdicts(all) : all;
  if (!sameJson(next, entries.value)) entries.value = next;
}

const updateThrottled = throttledTogether<null>(
  () => run.updateInterval(EVERY_MS, EVERY_FAST_MS),
  () => (run.fast ? inOwnFrame(update) : update()),
);
watch([() => run.worldVersion, () => run.playing, () => timeline.shownIncident], () => updateThrottled(null));
// The periods can arrive after the events that they tell of.
const lastDiscards = () => String(periods.shown.at(-1)?.islands.map((row) => row.latestDiscards.at(-1)?.seq));
watch([() => run.withholds, () => periods.shown.at(-1)?.actEnd, lastDiscards], update);
watch([() => run.session?.run, () => run.past, () => run.backfills, () => lesson.shown], rebuild);
onMounted(rebuild);
</script>

<template>
  <div class="story" :class="{ begun }">
    <div class="pages">
      <slot />
      <ol v-if="periods.shown.length > 0" :key="run.frameRun" aria-label="Story">
        <li v-if="latest.offer">
          <button type="button" class="button ghost word" @click="latest.showEarlier">{{ latest.offer }}</button>
        </li>
        <StoryChapter
          v-for="i in latest.indices"
          :key="i"
          v-memo="[periods.shown[i], periods.moments[i], periods.shown[i + 1]?.seq, byPeriod.get(i), isBusy]"
          :period="periods.shown[i]!"
          :moment="periods.moments[i]!"
          :end="periods.shown[i + 1]?.seq"
          :entries="byPeriod.get(i) ?? []"
          :is-busy="isBusy"
        />
      </ol>
      <StoryEntries v-else-if="periods.problem !== ''" :entries="entries" aria-label="Story" />
    </div>
  </div>
</template>

<style scoped>
.story {
  display: flex;
  flex: 1;
  flex-direction: column;
  /* Without containment, any text change above would lay out the whole list twice to measure it. */
  contain: strict;
  container-type: size;
  min-height: 0;
  overflow-y: auto;
  mask-image: linear-gradient(transparent, black 6px);
  font-size: 13px;
  line-height: 18px;
  text-wrap: pretty;
}

/* The flex direction is reversed, so that the view stays at the end as the list grows. */
.begun {
  flex-direction: column-reverse;
}

.pages {
  flex: none;
  margin-bottom: auto;
}

ol {
  padding: 0 10px 4px;
}
</style>
