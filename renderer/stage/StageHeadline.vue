<script setup lang="ts">
/** The stage's headline: one large sentence on what is happening, and a line that says why. */
import { computed, shallowRef, watch } from 'vue';
import { CircleHelp, GitFork } from '@lucide/vue';
import NodeText from '../components/NodeText.vue';
import { breachText } from '../../src/view/model/disaster.ts';
import { headlineOf, type HeadlineText } from '../../src/view/model/headline.ts';
import { isStuck } from '../../src/view/model/why/stuck.ts';
import { questionHeadline } from '../../src/view/model/withheld.ts';
import { onDemand } from '../on-demand.ts';
import { factsText } from '../panels/checks/violation-text.ts';
import { useChecks } from '../stores/checks.ts';
import { useHistory } from '../stores/history.ts';
import { useRun } from '../stores/run.ts';
import { useSelection } from '../stores/selection.ts';
import { useUi } from '../stores/ui.ts';
import { useWhy } from '../stores/why.ts';
import { throttledTogether } from '../throttle.ts';

/**
 * In a fast run, a headline stays at least this long (wall ms) so that it can be read. Otherwise it updates with the
 * nodes.
 */
const FAST_THROTTLE_MS = 400;
/** The longest value that fits on the *Why?* button, in characters. */
const BUTTON_VALUE_LENGTH_MAX = 8;

const ProgramVerdict = onDemand(() => import('../panels/program/ProgramVerdict.vue'));

const props = defineProps<{
  slotNumber: number;
  /** The values as the nodes' cards show them, one per line. */
  values?: string | undefined;
}>();

const run = useRun();
const checks = useChecks();
const history = useHistory();
const selection = useSelection();
const ui = useUi();
const why = useWhy();
const latest = shallowRef<HeadlineText | null>(null);
/** A violation that paused the run takes precedence over the normal headline. */
const shown = computed((): Omit<HeadlineText, 'claims'> | null => {
  if (run.withholds) return questionHeadline;
  const [violation] = !run.playing && run.past === null && latest.value?.tone !== 'broken' ? checks.undismissed : [];
  const incident = run.playing || latest.value?.tone === 'broken' ? null : history.shownIncident;
  if (violation === undefined && incident !== null)
    return {
      lead: `${incident.headline}.`,
      tone: 'broken',
      rest: '',
      why: incident.steps.map(({ text }) => text).join(' '),
    };
  if (violation === undefined || run.session === null) return latest.value;
  const facts = ui.isPresentation ? { rest: factsText(violation), why: '' } : { rest: '', why: factsText(violation) };
  const title = breachText(run.protocol, run.session.proven, violation.check, run.world?.chosen.get(violation.slot));
  return { lead: `${title}.`, tone: 'broken', ...facts };
});
const reasons = computed(() => shown.value?.why.replaceAll(/[\n\t]/g, ' ').split(/(?<=\.)(?= )/) ?? []);
/** Whether *Why?* has something to explain: a slot, an election or a stuck cluster. */
const explains = shallowRef(false);
const asks = computed(
  () => (run.program !== null || (explains.value && !ui.presenting)) && !run.holding && !run.withholds,
);
const question = computed(() => {
  const value = shown.value?.value;
  return value === undefined || value.length > BUTTON_VALUE_LENGTH_MAX ? 'Why?' : `Why ${value}?`;
});

const isScripted = computed(
  () => run.session?.header.script?.some(({ command }) => command.type === 'propose') === true,
);

const look = throttledTogether<null>(
  () => run.updateInterval(0, FAST_THROTTLE_MS),
  () => {
    const next =
      run.world === null
        ? null
        : headlineOf(
            run.world,
            props.slotNumber,
            selection.slot !== null,
            isScripted.value,
            run.fast,
            props.values?.split('\n'),
          );
    const before = latest.value;
    explains.value = props.slotNumber > 0 || (run.world !== null && (isStuck(run.world) || run.world.terms.length > 0));
    if (
      next === null ||
      before === null ||
      next.lead !== before.lead ||
      next.rest !== before.rest ||
      next.why !== before.why
    )
      latest.value = next;
  },
);
watch(
  [
    () => run.session?.run,
    () => run.world?.seq,
    () => props.slotNumber,
    () => props.values,
    () => selection.slot,
    () => run.playing,
    () => run.fast,
  ],
  () => look(null),
  { immediate: true },
);
</script>

<template>
  <div v-if="asks && run.program !== null" class="questions judged" @pointerdown.stop><ProgramVerdict /></div>
  <div v-else-if="shown !== null && asks" class="questions" @pointerdown.stop>
    <button type="button" class="button" @click="why.explain(slotNumber, selection.slot !== null)">
      <CircleHelp aria-hidden="true" />{{ question }}
    </button>
    <button
      v-if="why.futureBlocked === null && slotNumber > 0"
      type="button"
      class="button future"
      title="Can it still change?"
      @click="why.searchOutcomes(slotNumber)"
    >
      <GitFork aria-hidden="true" /><span>Can it still change?</span>
    </button>
  </div>
  <div
    v-if="shown !== null"
    class="headline"
    :class="{ alone: !asks, asking: run.withholds, hall: ui.presenting, holding: run.holding }"
  >
    <p class="now" :style="{ '--letters': shown.lead.length + shown.rest.length + 1 }">
      <strong v-if="shown.lead !== ''" :class="shown.tone">{{ shown.lead }}</strong> <NodeText :text="shown.rest" />
    </p>
    <p class="why" :style="{ '--letters': shown.why.length + 1 }">
      <NodeText v-for="(sentence, i) in reasons" :key="i" class="sentence" :text="sentence" />
    </p>
  </div>
</template>

<style scoped>
.headline {
  --beside: 0px;
  --edge: calc(28px + var(--dock));
  --room: calc(100cqw - 28px - var(--edge));

  position: absolute;
  top: 22px;
  right: var(--edge);
  left: 28px;
  pointer-events: none;
}

.headline:not(.alone) {
  --beside: 310px;
}

.questions {
  position: absolute;
  z-index: 1;
  top: 24px;
  right: calc(24px + var(--dock));
  display: flex;
  gap: var(--space-2);
}

/* A long headline shrinks before it is truncated. The formula assumes that a letter is half as wide as it is high. */
.now {
  --size: 28px;

  margin-right: var(--beside);
  overflow: hidden;
  font-size: clamp(13px, (var(--room) - var(--beside)) / (0.52 * var(--letters)), var(--size));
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

/* The box is one line high, so a sentence that does not fit wraps to the next line and is hidden entirely. */
.why {
  height: 1lh;
  margin-top: 2px;
  overflow: hidden;
  color: var(--text-2);
  font-size: clamp(13px, var(--room) / (0.5 * var(--letters)), 16px);
  line-height: 22px;
}

.sentence {
  display: inline-block;
  max-width: 100%;
  overflow: hidden;
  text-overflow: ellipsis;
  vertical-align: top;
  white-space: pre;
}

@container (max-height: 619px) {
  .headline,
  .questions {
    top: 6px;
  }

  .now {
    --size: 22px;

    line-height: 28px;
  }

  .why {
    margin-top: 0;
    font-size: clamp(11px, var(--room) / (0.5 * var(--letters)), 14px);
    line-height: 18px;
  }

  .hall .why {
    display: none;
  }
}

/* In a presentation, the headline is 56 px high on a 1920 × 1080 screen. */
@container (min-width: 1000px) and (430px <= height < 620px) {
  .hall {
    top: 8px;
  }

  .hall .now {
    --size: 33px;

    line-height: 40px;
  }
}

/* Beside the hold list, the sentence wraps to two lines at the smallest font size. */
@container (max-width: 799px) {
  .headline.holding .now {
    line-height: 1.2;
    white-space: normal;
  }

  .holding .why {
    display: none;
  }
}

@container (max-width: 719px) {
  .now {
    --size: 20px;
  }
}

@container (max-width: 799px) {
  .headline:not(.alone) {
    --beside: 180px;
  }

  .future {
    gap: 0;
  }

  .future span {
    width: 0;
    overflow: hidden;
  }
}

/* Beside the logs the stage is narrow, and a long sentence takes two lines. */
@container (max-width: 799px) and (min-height: 430px) {
  .headline:not(.holding) .now {
    --fit: calc((var(--room) - var(--beside)) / (0.55 * var(--letters)));
    --two-lines: 14px;

    align-content: center;
    height: calc(2.3 * var(--two-lines));
    font-size: clamp(13px, max(var(--fit), min(1.8 * var(--fit), var(--two-lines))), var(--size));
    line-height: 1.15;
    white-space: normal;
  }
}

@container (max-width: 799px) and (min-height: 620px) {
  .headline:not(.holding) {
    top: 8px;
  }

  .questions {
    top: 16px;
  }

  .headline:not(.holding) .now {
    --two-lines: 19px;
  }

  .why {
    height: 2lh;
    line-height: 17px;
  }

  .sentence {
    margin-right: 0.25em;
    white-space: normal;
  }
}

@container (max-width: 799px) and (430px <= height < 620px) {
  .headline.hall.alone .now {
    --size: 28px;
    --two-lines: 22px;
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
    --size: 16px;

    line-height: 24px;
  }

  .why {
    display: none;
  }

  .questions .button {
    height: 24px;
  }
}

.judged + .headline:not(.alone) {
  --beside: 270px;
}
</style>
