<script setup lang="ts">
import { computed } from 'vue';
import ActionButton from '../components/ActionButton.vue';
import { useByHand } from '../stores/by-hand/by-hand.ts';
import { useRun } from '../stores/run.ts';
import { useUi } from '../stores/ui.ts';
import HoldBar from './packets/HoldBar.vue';
import StageLegend from './packets/StageLegend.vue';
import StageTools from './StageTools.vue';
import { useShownLesson } from '../stores/shown-lesson.ts';

const props = defineProps<{ held: number; width: number }>();

const run = useRun();
const lesson = useShownLesson();
const ui = useUi();
const byHand = useByHand();
/** Whether packets are held, singly or by a scripted command, while virtual time keeps running. */
const holding = computed(() => run.world?.byHand === false && (run.world.holding || props.held > 0));
const offersByHand = computed(() => run.whyNot('step') === null && !ui.compared);
</script>

<template>
  <div class="footer flex-row space-between" data-no-drag>
    <StageLegend v-if="!lesson.hides('legend')" :stage-width="width" />
    <HoldBar v-if="holding" :held="held" />
    <div v-if="!lesson.hides('tools')" class="right flex-row gap-2 no-shrink">
      <span v-if="offersByHand" :class="{ offer: !byHand.active }">
        <ActionButton name="by-hand" side="top" :look="byHand.active ? 'plain' : 'ghost'" word />
      </span>
      <StageTools />
    </div>
  </div>
</template>

<style scoped>
.footer {
  position: absolute;
  right: 12px;
  bottom: 1px;
  left: 8px;
  gap: 12px;
  height: 30px;
  pointer-events: none;
}

.right:first-child {
  margin-left: auto;
}

.footer :deep(button) {
  max-height: 30px;
  pointer-events: auto;
}

/* On a narrow stage, the line of roles needs the room. Tools has the same action. */
@container (max-width: 799px) {
  .offer {
    display: none;
  }
}
</style>
