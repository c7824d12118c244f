<script setup lang="ts">
/** What happens now: one sentence in the largest type, and below it why. */
import { computed, shallowRef, watch } from 'vue';
import { CircleHelp, GitFork } from '@lucide/vue';
import NodeText from '../components/NodeText.vue';
import { headlineOf, type Headline } from '../model/headline.ts';
import { isStuck } from '../model/why/stuck.ts';
import { useChecks } from '../stores/checks.ts';
import { useRun } from '../stores/run.ts';
import { useSelection } from '../stores/selection.ts';
import { useUi } from '../stores/ui.ts';
import { useWhy } from '../stores/why.ts';
import { inStep } from '../throttle.ts';

/** A sentence stands about so long, wall ms: it has to be read. In a fast run it is outdated by then in any case. */
const STANDS_MS = 200;
const STANDS_FAST_MS = 400;
/** Letters of a value that have room on the button. */
const ASKED_MAX = 8;
/** Letters of a sentence that has room in the type of a lecture hall. */
const LARGE_MAX = 58;

const props = defineProps<{ slotNumber: number }>();

const run = useRun();
const checks = useChecks();
const selection = useSelection();
const ui = useUi();
const why = useWhy();
const latest = shallowRef<Headline | null>(null);
/** Why the run has paused comes before what it has decided. */
const shown = computed((): Headline | null => {
  const [violation] = !run.playing && run.past === null && latest.value?.tone !== 'broken' ? checks.news : [];
  return violation === undefined ? latest.value : { lead: `${violation.check} is violated.`, tone: 'broken', rest: '', why: violation.text };
});
/** There is something to explain: a slot, or that nobody leads yet. */
const explains = shallowRef(false);
const question = computed(() => {
  const value = shown.value?.value;
  return value === undefined || value.length > ASKED_MAX ? 'Why?' : `Why ${value}?`;
});

const isScripted = computed(() => run.session?.header.script?.some(({ command }) => command.type === 'propose') === true);

const look = inStep<null>(() => run.pace(STANDS_MS, STANDS_FAST_MS), () => {
  const next = run.world === null ? null : headlineOf(run.world, props.slotNumber, selection.slot !== null, isScripted.value);
  const before = latest.value;
  explains.value = props.slotNumber > 0 || (run.world !== null && isStuck(run.world));
  if (next === null || before === null || next.lead !== before.lead || next.rest !== before.rest || next.why !== before.why) latest.value = next;
});
watch([() => run.session?.run, () => run.world?.seq, () => props.slotNumber, () => selection.slot, () => run.playing], () => look(null), { immediate: true });
</script>

<template>
  <div v-if="shown !== null && explains && !ui.presenting && !run.holding" class="questions" @pointerdown.stop>
    <button type="button" class="button" @click="why.explain(slotNumber, selection.slot !== null)"><CircleHelp aria-hidden="true" />{{ question }}</button>
    <button v-if="slotNumber > 0" type="button" class="button future" @click="why.lookAhead(slotNumber)"><GitFork aria-hidden="true" />Can it still change?</button>
  </div>
  <div v-if="shown !== null" class="headline" :class="{ alone: ui.presenting || !explains, hall: ui.presenting && shown.lead.length + shown.rest.length <= LARGE_MAX }">
    <p class="now"><strong v-if="shown.lead !== ''" :class="shown.tone">{{ shown.lead }}</strong> <NodeText :text="shown.rest" /></p>
    <p class="why"><NodeText :text="shown.why" /></p>
  </div>
</template>

<style scoped>
.headline {
  position: absolute;
  top: 22px;
  right: 28px;
  left: 28px;
  pointer-events: none;
}

.headline:not(.alone) {
  right: calc(28px + var(--dock));
}

.headline:not(.alone) .now {
  margin-right: 310px;
}

.questions {
  position: absolute;
  z-index: 1;
  top: 24px;
  right: calc(24px + var(--dock));
  display: flex;
  gap: var(--space-2);
}

.now {
  overflow: hidden;
  font-size: 28px;
  font-weight: 680;
  letter-spacing: -0.02em;
  line-height: 34px;
  text-overflow: ellipsis;
  white-space: nowrap;
}

strong {
  font-weight: inherit;
}

.chosen {
  color: var(--chosen-text);
}

.broken {
  color: var(--danger);
}

.why {
  margin-top: 2px;
  overflow: hidden;
  color: var(--text-2);
  font-size: 16px;
  line-height: 22px;
  text-overflow: ellipsis;
  white-space: nowrap;
}

@container (max-height: 619px) {
  .headline,
  .questions {
    top: 12px;
  }

  .now {
    font-size: 22px;
    line-height: 28px;
  }

  .why {
    display: none;
  }
}

/* 56 px on a screen of 1920 × 1080. */
@container (min-width: 1000px) and (430px <= height < 620px) {
  .hall {
    top: 6px;
  }

  .hall .now {
    font-size: 33px;
    line-height: 40px;
  }
}

@container (max-width: 719px) {
  .headline:not(.alone) .now {
    margin-right: 150px;
  }

  .now {
    font-size: 20px;
  }

  .future {
    display: none;
  }
}

@container (max-height: 429px) {
  .headline,
  .questions {
    top: 4px;
  }

  .headline {
    left: 16px;
  }

  .now {
    font-size: 16px;
    line-height: 24px;
  }

  .questions .button {
    height: 24px;
  }
}
</style>
