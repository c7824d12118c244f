<script setup lang="ts">
import { CircleCheck, CircleHelp, CircleX, Hourglass } from '@lucide/vue';
import { computed } from 'vue';
import { historyStateOf } from '#cluster/checks/linearizability/answered.ts';
import { useChecks } from '#renderer/stores/checks.ts';
import { useTimeline } from '#renderer/stores/time/timeline.ts';
import { useLinearizability } from '#renderer/stores/linearizability.ts';
import { useRun } from '#renderer/stores/run.ts';
import { useUi } from '#renderer/stores/ui.ts';
import { countText } from '#view/model/moment-text.ts';
import { verdictHeadline, verdictStateOf } from '#renderer/panels/history/history-text.ts';

const icons = { none: Hourglass, linearizable: CircleCheck, violation: CircleX, unknown: CircleHelp };
const words = { passed: 'Linearizable', violation: 'Not linearizable', unanswered: 'Not passed', unknown: 'Undecided' };

const run = useRun();
const checks = useChecks();
const timeline = useTimeline();
const ui = useUi();
const linearizability = useLinearizability();
const state = computed(() => verdictStateOf(linearizability.judged));
/** Another check has failed, so a pass here would seem to deny it. *History* still has this verdict. */
const isEclipsed = computed(
  () => state.value === 'linearizable' && (checks.known.length > 0 || timeline.incident !== null),
);
const tip = computed(() => {
  const { judged } = linearizability;
  return judged === null ? undefined : `${verdictHeadline(judged)}. Click to see the history.`;
});
const text = computed(() => {
  const { judged } = linearizability;
  if (judged === null) return 'Checking…';
  if (judged.checked === 0) return verdictHeadline(judged);
  const { answered, invoked } = judged.answered;
  const word = words[historyStateOf(judged)];
  return `${word} · ${countText(answered)} of ${countText(invoked)} answered`;
});
</script>

<template>
  <button
    v-if="run.clients.length > 0 && !isEclipsed"
    type="button"
    class="button program-verdict"
    :class="state"
    :title="tip"
    @click="ui.showBelow('history')"
  >
    <component :is="icons[state]" aria-hidden="true" />{{ text }}
  </button>
</template>

<style scoped>
button.button.program-verdict {
  max-width: 152px;
  height: auto;
  padding: 3px 8px;
  font-size: var(--size-s);
  line-height: 15px;
  text-align: left;
  white-space: normal;
}

.linearizable svg {
  color: var(--ok);
}

.unknown svg {
  color: var(--warn);
}

.button.violation {
  border-color: var(--danger);
  background: var(--danger-soft);
  color: var(--danger);
}
</style>
