<script setup lang="ts">
/** The lower edge of the stage: what the packets mean, what was lost, the slot in focus, tools, and healing. */
import { ChevronDown, ChevronLeft, ChevronRight, ChevronUp } from '@lucide/vue';
import { computed, onWatcherCleanup, ref, watch } from 'vue';
import { hasLetter, hasQuorums, letterDrop, shapePath } from '../../src/contract/index.ts';
import ActionButton from '../components/ActionButton.vue';
import UiTip from '../components/UiTip.vue';
import { useKinds } from '../stores/kinds.ts';
import { remembered } from '../stores/remembered.ts';
import { useQuorums } from '../stores/quorums.ts';
import { useRun } from '../stores/run.ts';
import { useSelection } from '../stores/selection.ts';
import { useStage } from '../stores/stage.ts';
import HoldBar from './HoldBar.vue';
import LossCount from './LossCount.vue';
import StagePicture from './StagePicture.vue';
import { cutLinkCount } from '../model/links.ts';
import { slotWord } from '../model/words.ts';
import { capital } from '../moment-text.ts';

/** Kinds of packets whose names have room beside them. */
const NAMED_MAX = 8;

const props = defineProps<{
  parted: boolean;
  islands: number;
  /** The slot in focus; 0 before the first. */
  slotNumber: number;
  /** How many packets are held. */
  held: number;
}>();

const run = useRun();
const selection = useSelection();
const stage = useStage();
const quorums = useQuorums();
const shownKinds = useKinds();
const quorate = computed(() => hasQuorums(run.world?.config));
const cuts = computed(() => (run.world === null || run.world.cuts.size === 0 ? 0 : cutLinkCount(run.world)));
/** Packets are held one by one, or by a command of the run's script, while time runs. */
const holding = computed(() => !run.holding && (run.world?.holding === true || props.held > 0));
/** What a slot of this protocol is called, at the head of a line. */
const slotName = computed(() => capital(slotWord(run.protocol)));
/** So many kinds have no room in a line: they stand on a card of their own, as long as it is wanted. */
const many = computed(() => run.protocol.messages.length > NAMED_MAX);
const wanted = ref(false);
const remember = remembered<boolean>('legend-open', true, (given) => typeof given === 'boolean');
const open = computed({
  get: () => (many.value ? wanted.value : remember.value),
  set: (next) => (many.value ? (wanted.value = next) : (remember.value = next)),
});
const legend = ref<HTMLElement | null>(null);
// The card lies on the stage, and so it goes as a menu does.
watch(wanted, (isOpen) => {
  if (!isOpen) return;
  const listening = new AbortController();
  const options = { capture: true, signal: listening.signal };
  window.addEventListener('pointerdown', ({ target }) => (wanted.value = legend.value?.contains(target as Node) === true), options);
  window.addEventListener('keydown', ({ key }) => (wanted.value = key !== 'Escape'), options);
  onWatcherCleanup(() => listening.abort());
});
const toggleIcon = computed(() => {
  if (many.value) return open.value ? ChevronDown : ChevronUp;
  return open.value ? ChevronLeft : ChevronRight;
});
const kinds = computed(() =>
  run.protocol.messages.map((kind) => ({
    ...kind,
    path: shapePath(kind.shape, 7),
    lettered: hasLetter(kind.shape),
    drop: 7 * letterDrop(kind.shape),
  })),
);
</script>

<template>
  <div class="footer" :class="{ crowded: parted || cuts > 0, full: parted && cuts > 0, holding }" data-no-drag>
    <div ref="legend" v-memo="[open, many, kinds, shownKinds.hidden]" class="legend" :class="{ many }">
      <UiTip :text="open ? 'Hide the legend' : 'Show what the packets mean'" side="top">
        <button
          type="button"
          class="button ghost toggle"
          :aria-expanded="open"
          aria-label="Legend"
          @click="open = !open"
        >
          <component :is="toggleIcon" aria-hidden="true" /><template v-if="many || !open">Legend</template>
        </button>
      </UiTip>
      <ul v-if="open" class="kinds" aria-label="Kinds of packets">
        <li v-for="(kind, i) in kinds" :key="kind.name">
          <UiTip :text="`${kind.name}. ${kind.meaning} Click to ${shownKinds.hidden.has(i) ? 'show' : 'hide'} it.`" side="top">
            <button type="button" class="kind" :class="{ hollow: kind.family === 'phase1' }" :aria-pressed="!shownKinds.hidden.has(i)" @click="shownKinds.toggle(i)">
              <svg viewBox="-10 -10 20 20" aria-hidden="true">
                <path :d="kind.path" />
                <text v-if="kind.lettered" :y="kind.drop">{{ kind.letter }}</text>
              </svg>
              <span class="name">{{ kind.name }}</span>
              <span class="sr-only">{{ kind.meaning }}</span>
            </button>
          </UiTip>
        </li>
      </ul>
    </div>
    <HoldBar v-if="holding" :held="held" />
    <div class="right">
      <LossCount />
      <span v-if="slotNumber > 0" class="slot">
        <span tabindex="0" :data-explain="run.face.slotMeaning(slotNumber)">{{ slotName }} {{ slotNumber }}</span>
        <button v-if="selection.slot !== null" type="button" class="latest" @click="selection.selectSlot(null)">show latest</button>
      </span>
      <ActionButton v-if="cuts > 0" name="mend" side="top"><span>Mend<span class="detail">{{ ' ' }}{{ cuts === 1 ? '1 link' : `${cuts} links` }}</span></span></ActionButton>
      <ActionButton v-if="parted" name="heal" side="top"><span>Heal<span class="detail">{{ ' ' }}{{ islands === 2 ? 'both' : `all ${islands}` }} islands</span></span></ActionButton>
      <span v-memo="[quorate, quorums.shown, stage.knife, run.holding]" class="tools" role="group" aria-label="Tools">
        <ActionButton v-if="quorate" name="quorums" look="ghost" square side="top" :pressed="quorums.shown" />
        <ActionButton name="knife" look="ghost" square side="top" :pressed="stage.knife !== 'away'" />
        <ActionButton name="hold-mode" look="ghost" square side="top" :pressed="run.holding" />
        <StagePicture />
      </span>
    </div>
  </div>
</template>

<style scoped>
.footer {
  position: absolute;
  right: 12px;
  bottom: 8px;
  left: 8px;
  display: flex;
  align-items: center;
  justify-content: space-between;
  gap: 12px;
  height: 30px;
  pointer-events: none;
}

.footer :deep(button),
.kind {
  pointer-events: auto;
}

.legend,
.right,
.kinds {
  display: flex;
  align-items: center;
}

.legend {
  min-width: 0;
}

.right {
  flex: none;
  gap: 14px;
}

.tools {
  display: flex;
  gap: 2px;
}

.toggle {
  gap: 2px;
  padding: 0 4px;
}

.kinds {
  gap: 4px;
  margin-left: 2px;
}

.kind {
  display: flex;
  align-items: center;
  gap: 5px;
  height: 28px;
  padding: 0 10px 0 6px;
  border: 0;
  border-radius: 14px;
  background: color-mix(in srgb, var(--text) 7%, transparent);
  color: var(--text);
  font-size: var(--size-m);
  white-space: nowrap;
}

.kind[aria-pressed='false'] {
  background: transparent;
  color: var(--text-3);
}

.kind[aria-pressed='false'] .name {
  text-decoration: line-through;
}

.kind svg {
  width: 18px;
  height: 18px;
}

.kind path {
  fill: currentcolor;
  stroke: currentcolor;
  stroke-linejoin: round;
}

.hollow path {
  fill: var(--sea);
  stroke-width: 1.75;
}

.kind.hollow text {
  fill: currentcolor;
}

.kind text {
  fill: var(--sea);
  font-size: 9px;
  font-weight: 650;
  text-anchor: middle;
  dominant-baseline: central;
}

.slot {
  display: flex;
  align-items: center;
  gap: 6px;
  color: var(--text-2);
  font-size: var(--size-s);
  white-space: nowrap;
}

.latest {
  padding: 0 2px;
  border: 0;
  background: none;
  color: var(--accent-text);
  font-size: inherit;
  text-decoration: underline;
  text-underline-offset: 2px;
}

/* What has no room even then is cut off: all of it stands in the tips of the packets themselves. */
.legend:not(.many) .kinds {
  min-width: 0;
  overflow: clip;
}

/* What there is least need of goes first: names of packets, then the legend, then the slot and what was lost. */
@container (max-width: 800px) {
  .name {
    display: none;
  }

  .kinds {
    gap: 2px;
  }

  .right {
    gap: 8px;
  }
}

@container (max-width: 1060px) {
  .crowded .name {
    display: none;
  }

  .holding.crowded .legend {
    display: none;
  }
}

@container (max-width: 1180px) {
  .full .name,
  .holding .name {
    display: none;
  }
}

@container (max-width: 760px) {
  .footer {
    gap: 6px;
  }

  .holding .legend,
  .full .slot {
    display: none;
  }

  .crowded .right :deep(.lost) {
    display: none;
  }
}

@container (max-width: 860px) {
  .holding.crowded :is(.detail, .slot) {
    display: none;
  }
}

/* After all that: on the card there is room for names, whatever there is in the line. */
.many .kinds {
  position: absolute;
  bottom: calc(100% + 4px);
  left: 0;
  display: grid;
  grid-template-rows: repeat(6, auto);
  grid-auto-flow: column;
  gap: 2px 6px;
  margin: 0;
  padding: 7px 8px;
  border: 1px solid var(--line);
  border-radius: var(--radius-2);
  background: var(--surface);
  box-shadow: var(--shadow-2);
}

.many .kind {
  height: 22px;
  padding: 0 8px 0 4px;
  font-size: var(--size-s);
}

.many .kinds .name {
  display: inline;
}
</style>
