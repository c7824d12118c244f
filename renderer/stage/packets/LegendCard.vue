<script setup lang="ts">
/** How to read the stage: its marks, words and messages, then the counts. It stays open while the user works on the stage. */
import { computed, shallowRef, useTemplateRef, watch } from 'vue';
import { namedText } from '#protocols/kit/named-text.ts';
import { capital } from '#util/format.ts';
import { commonEntries, definitionOf, introducedEntries } from '#view/glossary/glossary.ts';
import { mutantOf } from '#view/text/checks.ts';
import KindGlyph from '../../components/KindGlyph.vue';
import { scrollToShow } from '../../lib/embedded.ts';
import { isTouch } from '../../lib/pointer.ts';
import { throttledTogether } from '../../lib/throttle.ts';
import { usePacketKinds } from '../../stores/packet-kinds.ts';
import { useRun } from '../../stores/run.ts';
import { useShownLesson } from '../../stores/shown-lesson.ts';
import { useCardBounds } from '../layout/use-card-bounds.ts';
import { packetCountsOf, type PacketCount } from './counters.ts';
import LegendCounts from './LegendCounts.vue';
import LegendMarks from './LegendMarks.vue';

/** Counts change constantly, so they update at this interval (wall ms), in step with the timeline. */
const COUNT_MS = 600;

const run = useRun();
const lesson = useShownLesson();
const shown = usePacketKinds();
const card = useTemplateRef<HTMLElement>('card');
useCardBounds('legend', card);

const counts = shallowRef<readonly PacketCount[] | null>(null);
const count = throttledTogether<null>(
  () => run.updateInterval(COUNT_MS, COUNT_MS),
  () => (counts.value = run.world && packetCountsOf(run.world, run.protocol)),
);
watch([() => run.session?.run, () => run.world?.seq, () => run.playing], () => count(null), { immediate: true });

const words = computed(() => {
  const own = introducedEntries(run.protocol, run.face, lesson.hidden);
  const common = run.face.outcome !== undefined ? [] : own.length === 0 ? ['majority'] : ['majority', 'quorum'];
  return [...own, ...commonEntries.filter(({ term }) => common.includes(term))];
});
/** The messages are explained by ranks and phases. */
const hasMessages = computed(() => !(['messages', 'ranks', 'phases'] as const).some(lesson.hides));
const mutantNote = computed(() => {
  const mutant = run.session && mutantOf(run.session.header);
  if (!mutant) return '';
  // A mutant's description can answer a question, or use words that a lesson has not introduced.
  const change = run.withholds || !hasMessages.value ? '.' : `: ${mutant.meaning}`;
  return `The legend describes the correct protocol. This run ${mutant.control ? 'changes' : 'breaks'} it on purpose${change}`;
});
const kinds = computed(() => counts.value?.flatMap((purpose) => purpose.kinds) ?? []);
const parts = computed(() => ['Marks', 'Words', ...(hasMessages.value ? ['Messages', 'Counts'] : [])]);

const goTo = (part: string): void => scrollToShow(card.value?.querySelector(`[data-part="${part}"]`), 'start');
</script>

<template>
  <section ref="card" class="legend-card" aria-label="How to read the stage">
    <div class="parts flex-row" role="group" aria-label="Go to a part of the legend">
      <button v-for="part in parts" :key="part" type="button" class="button ghost word" @click="goTo(part)">
        {{ part }}
      </button>
    </div>
    <p v-if="mutantNote" class="mutant-note">{{ mutantNote }}</p>
    <LegendMarks data-part="Marks" />
    <p v-for="text in run.face.words.primer" :key="text" class="primer">{{ text }}</p>
    <h2 data-part="Words">Words</h2>
    <p>You can also {{ isTouch ? 'tap' : 'point at' }} most of these words in the headline, the table or the log.</p>
    <dl class="words">
      <div v-for="entry in words" :key="entry.term">
        <dt>{{ `${capital(entry.term)}: ` }}</dt>
        <dd>{{ namedText(definitionOf(entry)) }}</dd>
      </div>
    </dl>
    <template v-if="hasMessages">
      <h2 data-part="Messages">Messages</h2>
      <p>{{ isTouch ? 'Tap' : 'Click' }} a kind to hide or show it.</p>
      <ul class="kinds" aria-label="Kinds of packets">
        <li v-for="{ kind, index } in kinds" :key="index">
          <button
            type="button"
            class="kind bare-button hover-tint"
            :aria-pressed="!shown.hidden.has(index)"
            @click="shown.toggle(index)"
          >
            <KindGlyph :kind="kind" />
            <span class="meaning"><b class="name">{{ kind.name }}</b> {{ kind.meaning }}</span>
          </button>
        </li>
      </ul>
      <h2 data-part="Counts">Counts</h2>
      <LegendCounts v-if="counts !== null" :counts="counts" />
    </template>
  </section>
</template>

<style scoped>
.legend-card {
  max-height: 100%;
  padding: 0 var(--space-3) var(--space-2);
  color: var(--text-2);
  font-size: var(--size-m);
  line-height: 19px;
  overflow-y: auto;
  scroll-padding-top: var(--control);
}

.floating {
  position: absolute;
  z-index: 6;
  bottom: calc(100% + 2px);
  left: 4px;
  width: clamp(280px, 38cqw, 400px);
  max-height: calc(100cqh - 92px);
  border: 1px solid var(--line);
  border-radius: var(--radius-3);
  background: var(--surface);
  box-shadow: var(--shadow-2);
  touch-action: pan-y;
  pointer-events: auto;
}

.parts {
  position: sticky;
  top: 0;
  justify-content: space-between;
  gap: 0;
  border-bottom: 1px solid var(--line);
  background: var(--surface);
}

.parts .button {
  flex: 1;
  padding: 0;
  font-size: inherit;
}

h2 {
  margin: var(--space-3) 0 0;
  padding-top: var(--space-2);
  border-top: 1px solid var(--line);
  color: var(--text);
  font-size: inherit;
  font-weight: 600;
}

.mutant-note,
.primer,
.words > div {
  margin-top: var(--space-2);
}

dt,
dd {
  display: inline;
}

dt,
.name {
  color: var(--text);
  font-weight: 600;
}

.kind {
  display: grid;
  grid-template-columns: 24px minmax(0, 1fr);
  gap: var(--space-2);
  width: 100%;
  min-height: var(--control);
  padding: 2px 0;
  color: inherit;
  font: inherit;
  text-align: left;
}

/* The stage's footer limits the height of its buttons. */
.kinds .kind {
  max-height: none;
}

.meaning {
  padding-top: 2px;
}

.name {
  margin-right: 2px;
}

.kind[aria-pressed='false'] .name {
  color: var(--text-2);
  text-decoration: line-through;
}
</style>
