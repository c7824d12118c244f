<script setup lang="ts">
/** One period of the story: its heading, its sentences, and its entries as far as they are unfolded. */
import { ChevronDown, ChevronRight } from '@lucide/vue';
import { computed, nextTick, ref, useTemplateRef, watch } from 'vue';
import { briefStory, periodStory } from '#cluster/results/period-story.ts';
import type { Period } from '#cluster/results/period.ts';
import { shownText } from '#view/model/withheld.ts';
import NodeText from '../../components/NodeText.vue';
import { useRun } from '../../stores/run.ts';
import { useTimeline } from '../../stores/timeline.ts';
import { latestEntries } from './chapters.ts';
import { withoutVerdicts, type StoryEntry } from './entries.ts';
import StoryEntries from './StoryEntries.vue';
import { useUnfolded } from './use-unfolded.ts';
import { scrollToShow } from '../../lib/embedded.ts';
import { useSize } from '../../lib/use-size.ts';

const props = defineProps<{
  period: Period;
  moment: string;
  /** The first event of the next period; `undefined` for the current one. */
  end: number | undefined;
  /** The current period's entries, or an older one's pinned entries. */
  entries: readonly StoryEntry[];
  /** Whether the built-in client keeps adding entries, which must leave room for the older periods. */
  isBusy: boolean;
}>();

const run = useRun();
const timeline = useTimeline();
const { entries: replayed, until, isLoading, loadMore } = useUnfolded();
const summarySize = useSize(useTemplateRef('summary'));
const heading = useTemplateRef<HTMLElement>('heading');
const isUnfolded = ref(false);

const sentences = computed(() => {
  if (run.withholds) return [];
  const isCurrent = props.end === undefined;
  return isCurrent || isUnfolded.value
    ? periodStory(props.period, run.protocol, isCurrent)
    : briefStory(props.period, run.protocol);
});
const shown = computed(() => {
  if (props.end === undefined)
    return isUnfolded.value || run.withholds ? props.entries : latestEntries(props.period, props.entries, props.isBusy);
  if (!isUnfolded.value) return props.entries;
  // Only the pinned entries know whether a value can still be proposed again.
  const others = replayed.value
    .filter(({ seq, title }) => !props.entries.some((one) => one.seq === seq && one.title === title))
    .map((entry) => ({ ...entry, again: undefined }));
  return [...(run.withholds ? withoutVerdicts(others) : others), ...props.entries].sort((a, b) => a.seq - b.seq);
});
const canUnfold = computed(
  () => props.end !== undefined || isUnfolded.value || shown.value.length < props.entries.length,
);

const seek = (): void => timeline.seek(props.period.actEnd);

watch([isUnfolded, () => props.end], async ([isOpen, end], [wasOpen]) => {
  if (!isOpen || end === undefined) return;
  if (until.value === 0) await loadMore(props.period.seq, end);
  await nextTick();
  // The story grows upwards, which would push the clicked heading out of sight.
  if (!wasOpen) scrollToShow(heading.value);
});
</script>

<template>
  <li class="chapter" :class="{ current: end === undefined }">
    <div
      :ref="end === undefined ? 'summary' : undefined"
      class="summary"
      :style="{ '--height': `${summarySize.height}px` }"
    >
      <h3 ref="heading">
        <button
          type="button"
          class="act bare-button hover-tint inset-focus"
          :aria-expanded="canUnfold ? isUnfolded : undefined"
          @click="canUnfold ? (isUnfolded = !isUnfolded) : seek()"
        >
          <NodeText :text="shownText(period.act, run.withholds)" />
          <component :is="isUnfolded ? ChevronDown : ChevronRight" v-if="canUnfold" aria-hidden="true" />
        </button>
      </h3>
      <button
        type="button"
        class="moment bare-button hover-tint inset-focus"
        aria-description="Shows this moment"
        @click="seek"
      >
        {{ moment }}
      </button>
      <div class="sentences">
        <p v-for="(text, i) in sentences" :key="i"><NodeText :text="text" /></p>
      </div>
    </div>
    <StoryEntries v-if="shown.length > 0" :entries="shown" />
    <template v-if="isUnfolded && end !== undefined">
      <button v-if="until < end" type="button" class="button ghost word" @click="loadMore(period.seq, end)">
        {{ isLoading ? 'Loading…' : 'Show later events' }}
      </button>
      <p v-else-if="shown.length === 0">Nothing else happened.</p>
    </template>
  </li>
</template>

<style scoped>
.chapter {
  padding-bottom: 4px;
}

.chapter + .chapter {
  border-top: 1px solid var(--line);
}

.summary {
  display: grid;
  grid-template-columns: minmax(0, 1fr) auto;
  align-items: start;
  padding: 4px 0 2px;
  background: var(--surface);
  overflow-wrap: anywhere;
}

/* The entries scroll below the current period's summary, unless that would leave them no room. */
@container (min-height: 240px) {
  .current .summary:not(:last-child) {
    position: sticky;
    top: min(0px, 80cqh - var(--height));
    z-index: 1;
  }
}

h3 {
  font: inherit;
  font-size: 14px;
  font-weight: 650;
}

.act,
.moment {
  width: 100%;
  padding: 3px 10px;
  border-radius: var(--radius-1);
  font: inherit;
  text-align: left;
}

svg {
  display: inline;
  width: 14px;
  height: 14px;
  margin-left: 4px;
  color: var(--text-3);
  vertical-align: -2px;
}

.moment,
p {
  color: var(--text-2);
}

.sentences {
  grid-column: 1 / -1;
}

p {
  padding: 1px 10px;
  user-select: text;
}
</style>
