<script setup lang="ts">
/** One period of the story: its heading, its sentences, and on a click its lines. */
import { ChevronDown, ChevronRight } from '@lucide/vue';
import { computed, nextTick, ref, useTemplateRef, watch } from 'vue';
import { tellPeriod } from '#view/results/period-story.ts';
import type { Period } from '#cluster/results/period.ts';
import { isVerdict } from '#view/model/node-log/brief-line.ts';
import NodeText from '../../components/NodeText.vue';
import { useRun } from '../../stores/run.ts';
import { useTimeline } from '../../stores/time/timeline.ts';
import BriefLines from '../log/BriefLines.vue';
import { useUnfolded } from './use-unfolded.ts';
import { scrollToShow } from '../../lib/embedded.ts';

const props = defineProps<{
  period: Period;
  moment: string;
  /** The first event of the next period; `undefined` for the current one, whose lines are in the log. */
  end: number | undefined;
}>();

const run = useRun();
const timeline = useTimeline();
const { batches, until, isLoading, loadMore } = useUnfolded();
const heading = useTemplateRef<HTMLElement>('heading');
const isUnfolded = ref(false);
const canUnfold = computed(() => props.end !== undefined);
const showsLines = computed(() => isUnfolded.value && canUnfold.value);

const story = computed(() =>
  run.withholds ? { told: [], more: [] } : tellPeriod(props.period, run.protocol, !canUnfold.value),
);
const showsMore = ref(false);
const sentences = computed(() => [
  ...story.value.told,
  ...(showsMore.value || showsLines.value ? story.value.more : []),
]);

const seek = (): void => timeline.seek(props.period.actEnd);

watch(showsLines, async (isOpen) => {
  if (!isOpen) return;
  if (until.value === 0) await loadMore(props.period.actEnd, props.end!);
  await nextTick();
  // The story grows upwards, which would push the clicked heading out of sight.
  scrollToShow(heading.value);
});
</script>

<template>
  <li class="chapter" :class="{ current: !canUnfold, 'unfolded-period': showsLines }">
    <div class="period">
      <h3 ref="heading">
        <button
          type="button"
          class="act bare-button hover-tint inset-focus"
          :aria-expanded="canUnfold ? isUnfolded : undefined"
          @click="canUnfold ? (isUnfolded = !isUnfolded) : seek()"
        >
          <NodeText :text="period.title" />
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
      <button
        v-if="story.more.length > 0 && !showsLines"
        type="button"
        class="more bare-button hover-tint inset-focus"
        :aria-expanded="showsMore"
        @click="showsMore = !showsMore"
      >
        {{ showsMore ? 'Less' : 'More' }}
      </button>
    </div>
    <template v-if="showsLines">
      <BriefLines
        v-for="({ lines, world }, i) in batches"
        :key="i"
        :lines="run.withholds ? lines.filter((line) => !isVerdict(line)) : lines"
        :worlds="[world, world]"
        :tabindex="0"
      />
      <button v-if="until < end!" type="button" class="button ghost word" @click="loadMore(period.actEnd, end!)">
        {{ isLoading ? 'Loading…' : 'Show later events' }}
      </button>
      <p v-else-if="batches.length === 0">Nothing else happened.</p>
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

.period {
  display: grid;
  grid-template-columns: minmax(0, 1fr) auto;
  align-items: start;
  padding: 2px 0 0;
  overflow-wrap: anywhere;
}

.brief-lines {
  margin-inline: -10px;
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

.more {
  justify-self: start;
  padding: 3px 10px;
  border-radius: var(--radius-1);
  font: inherit;
  text-decoration: underline;
}

.moment,
.more,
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
