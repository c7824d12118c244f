<script setup lang="ts">
/** The stage's headline: the situation or a failure in one sentence. Below it is the phase or, while paused, the detail. */
import { useElementSize } from '@vueuse/core';
import { computed, ref, watchEffect } from 'vue';
import NodeText from '../components/NodeText.vue';
import { say } from '#protocols/kit/face/claim.ts';
import { violationText } from '#protocols/violation-text.ts';
import { foundWith, tellViolations } from '#cluster/world/violations.ts';
import { breachText, isHarm } from '#view/model/headline/disaster.ts';
import { headlineOf, HOW_TO_PROPOSE } from '#view/model/headline/headline.ts';
import { withRecovery } from '#view/model/headline/recovery.ts';
import { detailOf, HEADLINE_MAX, isOldNews } from '#view/model/headline/situation.ts';
import { stalledIslands } from '#view/model/stalled-islands.ts';
import { questionHeadline } from '#view/model/withheld.ts';
import { slotWord } from '#view/model/words.ts';
import { termInk, valueInk } from '#view/picture/inks.ts';
import { isTouch } from '../lib/pointer.ts';
import { useCauses } from '../stores/causes.ts';
import { useChecks } from '../stores/checks.ts';
import { useTimeline } from '../stores/time/timeline.ts';
import { useRun } from '../stores/run.ts';
import { useSelection } from '../stores/selection.ts';
import { useStepping } from '../stores/time/stepping.ts';
import { useUi } from '../stores/ui.ts';
import { useWhy } from '../stores/why.ts';
import { useRecovery } from './use-recovery.ts';
import { useSituation } from './use-situation.ts';
import { featureParts } from '../lib/installed-features.ts';

/** A generous mean width of a character in the second line, px. */
const LETTER_PX = 6.9;
/** In a narrower box the headline wraps, in lines of this height, px. */
const ONE_LINE_WIDTH = 576;
const WRAPPED_LINE = 18;
/** A sentence that must be shown takes two smaller lines if need be. They hold this many times as much. */
const SMALL_LINES = 2.2;
/** The width of a letter in small type, against one of the headline. */
const SMALL_SHARE = 0.7;

const props = defineProps<{
  slotNumber: number;
  /** The values as the nodes' cards show them, one per line. */
  values?: string | undefined;
  /** The islands start where the second line would be. */
  low?: boolean;
}>();

const run = useRun();
const causes = useCauses();
const checks = useChecks();
const timeline = useTimeline();
const selection = useSelection();
const stepping = useStepping();
const ui = useUi();
const why = useWhy();
const box = ref<HTMLElement | null>(null);
const size = useElementSize(box);
const title = ref<HTMLElement | null>(null);
const titleSize = useElementSize(title);
const wraps = computed(() => size.width.value > 0 && size.width.value < ONE_LINE_WIDTH);
const isMoving = computed(() => run.playing || timeline.replaying);
const { situation, progress } = useSituation(isMoving);
const recovery = useRecovery(isMoving);
/** A selected slot is what the user asks about. */
const recoveryLine = computed(() =>
  selection.slot === null && situation.value && recovery.value ? withRecovery(situation.value, recovery.value) : null,
);

const failure = computed(() => {
  const { world, session } = run;
  if (world === null || session === null || run.withholds) return null;
  const violation =
    world.violations.find(({ check, slot }) => check === session.proven.disaster && slot === props.slotNumber) ??
    checks.undismissed.find(({ seq }) => seq < world.seq);
  if (violation !== undefined) {
    // The violation's card has its facts. What it lacks is where the trouble began.
    const causeOf = (one: typeof violation) =>
      tellViolations(run.protocol, foundWith(world, [...world.violations, one], one)).cause;
    const first = causeOf(world.violations[0] ?? violation);
    const isEarlier = foundWith(world, [first], violation).length === 0;
    const facts = isEarlier ? [`Earlier, ${violationText(first.text)}.`] : [];
    return {
      title: breachText(
        world,
        session.proven,
        isHarm(session.proven, violation.check) ? violation : causeOf(violation),
      ),
      facts,
      slot: violation.slot,
    };
  }
  const incident = run.playing ? null : timeline.shownIncident;
  if (incident === null) return null;
  const { headline, brief = headline, steps } = incident;
  return { title: headline.length < HEADLINE_MAX ? headline : brief, facts: steps.map(({ text }) => text) };
});

/** Beside a violation, the question is about its slot, which need not be the latest. */
function askWhy(): void {
  const broken = failure.value?.slot;
  if (selection.slot === null && broken !== undefined && run.world!.chosen.has(broken)) why.explain(broken, true);
  else why.explain(props.slotNumber, selection.slot !== null);
}

const statement = computed(() =>
  run.withholds
    ? say`${questionHeadline.rest}`
    : failure.value
      ? say`${failure.value.title}.`
      : (recoveryLine.value?.line ?? situation.value ?? say``),
);
const isOld = computed(() => !(run.fast && isMoving.value) && isOldNews(statement.value, props.slotNumber));
/** While time passes, a word before the headline would push it to and fro, so the discs' slot follows it instead. */
const discsNow = computed(() => {
  const text = `Now: ${slotWord(run.protocol)} ${props.slotNumber}`;
  const hasRoom = !wraps.value && statement.value.text.length + text.length * SMALL_SHARE <= HEADLINE_MAX;
  return isOld.value && isMoving.value && hasRoom ? text : undefined;
});
/** The first line, split at the words that wear the colour of a value or a term. */
const parts = computed(() => {
  const { text, spans = [] } = statement.value;
  const { world } = run;
  const before = (i: number) => ({ text: text.slice(spans[i - 1]?.to ?? 0, spans[i]?.from), ink: '', isValue: false });
  const inked = spans.flatMap(({ from, to, of }, i) => {
    const ink = world === null ? '' : 'rank' in of ? termInk(world, of.rank) : valueInk(world, of);
    return [before(i), { text: text.slice(from, to), ink, isValue: 'value' in of }];
  });
  return [...inked, before(spans.length)];
});

watchEffect((onCleanup) => {
  const claims = [...statement.value.claims, ...progress.value.claims];
  why.news = claims.flatMap((one) => (one.type === 'forced' || one.type === 'overwritten' ? one.slot : []))[0] ?? null;
  onCleanup(() => (why.news = null));
});

function recoverySentences(): readonly string[] {
  if (recovery.value === null) return [];
  const { reason, details } = recovery.value;
  return [reason?.text ?? '', recoveryLine.value?.rest ?? '', ...details].filter((one) => one !== '');
}

function detailSentences(): readonly string[] {
  if (run.withholds) return [run.isSupposed ? 'This is the state that the question supposes.' : questionHeadline.why];
  const news = failure.value === null && selection.slot === null ? recoverySentences() : [];
  if (news.length > 0) return news;
  if (isMoving.value) return failure.value === null ? [progress.value.text] : [];
  if (run.world === null || situation.value === null) return [];
  if (failure.value !== null) return failure.value.facts;
  const isScripted =
    run.session?.story !== undefined || run.session?.header.script?.some(({ command }) => command.type === 'propose');
  const rivals = props.values?.split('\n');
  const sentences = detailOf(
    headlineOf(run.world, props.slotNumber, selection.slot !== null, isScripted, false, rivals, causes.shown),
    situation.value,
  );
  return sentences.map((one) => (isTouch.value && one === HOW_TO_PROPOSE.mouse ? HOW_TO_PROPOSE.touch : one));
}

/** The length of the lines that the headline leaves, px. */
const detailRoom = computed(() => {
  const width = size.width.value || Infinity;
  if (wraps.value) return width * ((props.low ? 2 : 3) - Math.round(titleSize.height.value / WRAPPED_LINE));
  return props.low ? width - titleSize.width.value - 12 : width;
});

const fits = (line: string, lines = 1): boolean => line.length * LETTER_PX <= lines * detailRoom.value;

/** As many whole sentences as fit. */
const detail = computed(() => {
  const said = isMoving.value || stepping.said === '' ? [] : [stepping.said];
  const sentences = [...said, ...detailSentences()];
  const kept = wraps.value || props.low ? 0 : isMoving.value ? 1 : said.length;
  while (sentences.length > 0 && !fits(sentences.join(' '), sentences.length > kept ? 1 : SMALL_LINES)) sentences.pop();
  return sentences.join(' ');
});
const isStalled = computed(
  () => run.world?.byHand === false && !run.whyNot('futures') && stalledIslands(run.world, causes.shown).length > 0,
);
const asks = computed(
  () => !run.withholds && (run.hidesVotes || (!ui.presenting && (props.slotNumber > 0 || run.protocol.leaders))),
);
</script>

<template>
  <div v-if="asks" class="questions" @pointerdown.stop>
    <template v-if="run.hidesVotes">
      <component :is="part" v-for="(part, i) in featureParts('verdict')" :key="i" />
    </template>
    <button v-else type="button" class="button" :class="{ primary: isStalled && (low || wraps) }" @click="askWhy">
      Why?
    </button>
    <!-- A low or narrow stage has no room under the button, which then makes the offer by its colour. -->
    <p v-if="isStalled && !low && !wraps" class="offer">tries remedies</p>
  </div>
  <div
    ref="box"
    role="group"
    aria-label="Headline"
    tabindex="0"
    data-defines
    class="headline"
    :class="{ alone: !asks, wraps, low, asking: run.withholds, judged: run.hidesVotes }"
  >
    <p ref="title" class="now" :class="{ broken: failure !== null }" :data-discs="discsNow">
      <small v-if="isOld && !isMoving">{{ 'Earlier: ' }}</small>
      <template v-for="({ text, ink, isValue }, i) in parts" :key="i">
        <span v-if="isValue" :style="{ color: `var(${ink})` }">{{ text }}</span>
        <NodeText v-else :text="text" :style="ink && { color: `var(${ink})` }" />
      </template>
    </p>
    <p class="why" :class="{ long: !fits(detail) }"><NodeText :text="detail" /></p>
  </div>
</template>

<style scoped>
.headline {
  --right: calc(100px + var(--dock, 0px));

  position: absolute;
  top: 4px;
  right: var(--right);
  left: 24px;
  white-space: nowrap;
  pointer-events: none;
}

/* Its words can be looked up. */
.headline :deep([data-terms]) {
  pointer-events: auto;
}

.judged {
  --right: calc(180px + var(--dock, 0px));
}

.questions {
  position: absolute;
  z-index: 1;
  top: 10px;
  right: calc(24px + var(--dock, 0px));
}

.questions .button {
  font-size: 14px;
}

.offer {
  position: absolute;
  left: 50%;
  translate: -50%;
  white-space: nowrap;
  color: var(--text-2);
  font-size: var(--size-s);
  pointer-events: none;
}

/* The longest headline (HEADLINE_MAX) is under 36 em wide. The size depends on the stage alone. */
.now {
  font-size: min((100cqw - 24px - var(--right)) / 36, clamp(22px, 2cqw, 28px));
  font-weight: 680;
  letter-spacing: -0.015em;
  line-height: 34px;
}

.now[data-discs]::after {
  content: attr(data-discs);
  margin-left: 10px;
}

small,
.now::after {
  color: var(--text-2);
  font-size: 14px;
  line-height: 1;
}

.broken {
  color: var(--danger);
}

.why {
  margin-top: -2px;
  overflow-wrap: anywhere;
  white-space: normal;
  color: var(--text-2);
  font-size: 14px;
  line-height: 18px;
}

.long {
  margin-top: -4px;
  font-size: 12px;
  line-height: 14px;
}

.low:not(.wraps) {
  display: flex;
  align-items: baseline;
  gap: 12px;
}

.wraps {
  top: 6px;
  white-space: normal;
}

.wraps .now {
  font-size: clamp(14px, (100cqw - 12px - var(--right)) / 19.5, 17px);
  line-height: 18px;
}

.wraps .why {
  margin: 0;
  font-size: var(--size-m);
}

@container (max-width: 559px) {
  .headline {
    --right: 72px;

    left: 12px;
  }

  .judged {
    --right: 164px;
  }

  .questions {
    right: 8px;
  }
}

@container (max-height: 279px) {
  .questions {
    top: 6px;
  }
}
</style>
