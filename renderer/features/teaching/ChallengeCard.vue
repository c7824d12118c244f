<script setup lang="ts">
import { computed, nextTick, useTemplateRef, watch } from 'vue';
import { moveTexts } from '#cluster/commands/moves.ts';
import { unsealText } from '#cluster/run-file/sealed-text.ts';
import type { RunHeader } from '#cluster/setup/run.ts';
import { TRACE_UNTIL } from '#protocols/kit/trace.ts';
import { scoreText } from '#features/teaching/challenge/verdict.ts';
import { capital, latencyText, momentText } from '#util/format.ts';
import { hasLogSteps } from '#view/model/by-hand/acting-server.ts';
import { asSentences } from '#view/model/moment-text.ts';
import ExpectationIcon from '#renderer/components/ExpectationIcon.vue';
import { scrollToShow } from '#renderer/lib/embedded.ts';
import { forPointer } from '#renderer/lib/pointer.ts';
import { useByHand } from '#renderer/stores/by-hand/by-hand.ts';
import { useFiles } from '#renderer/stores/files.ts';
import { useRun } from '#renderer/stores/run.ts';
import { useUi } from '#renderer/stores/ui.ts';
import { moveControls } from './move-controls.ts';
import { useChallenge } from './use-challenge.ts';
import './task-card.css';

/** So many goals stay in sight while a long task scrolls behind them. More could hide it altogether. */
const PINNED_GOALS_MAX = 4;

const props = defineProps<{ challenge: NonNullable<RunHeader['challenge']> }>();

const run = useRun();
const ui = useUi();
const byHand = useByHand();
const files = useFiles();
const { status, error, best, better, lostRecord, saveSolution, startAgain, wait, waitForCommand } = useChallenge();

const standing = useTemplateRef<HTMLElement>('standing');
/** A challenge that can only be solved By hand keeps its rules at every moment, also before By hand begins. */
const isByHand = computed(() => byHand.active || run.session?.isByHandOnly === true);
const allowedMoves = computed(() => {
  const hasLogs = run.world !== null && hasLogSteps({ ...run.world, byHand: true });
  // Every step in the table delivers something.
  const table = !run.allows('deliver') ? 'byHand' : hasLogs ? 'logs' : byHand.hasPhases ? 'phases' : 'byHand';
  const controls = moveControls[isByHand.value ? table : 'running'];
  const texts = { ...moveTexts, ...(isByHand.value && { deliver: 'deliver messages' }) };
  return props.challenge.moves.map((move) => ({ text: capital(texts[move]), control: controls[move] }));
});
/** By hand, time passes only while the player waits for a command. */
const hasLimit = computed(() => props.challenge.until > TRACE_UNTIL && (!isByHand.value || wait.value !== null));
const goal = computed(() => {
  if (status.value === null) return props.challenge.goal.map((text) => ({ text, state: 'open' as const, why: '' }));
  const { goal: parts, forbidden } = status.value;
  return parts.map((part, i) => (forbidden[i] === null ? part : { ...part, text: `must not happen: ${forbidden[i]}` }));
});
const isSolved = computed(() => status.value?.outcome === 'solved');
/** A failure's reason says already what was not judged. */
const warnings = computed(() => (isSolved.value ? (status.value?.warnings ?? []) : []));
const par = computed(() => status.value?.par ?? props.challenge.par);
const parSource = computed(() => status.value && (status.value.proof === null ? '(best known)' : '(proved)'));
const movesText = (count: number): string => `${count} ${count === 1 ? 'move' : 'moves'}`;
const notes = computed(() => {
  if (status.value === null) return [];
  const { grade, added } = status.value;
  const commands = added === 1 ? '1 command of this file is' : `${added} commands of this file are`;
  return [
    ...(added > 0 ? [`${commands} not part of the challenge’s set-up, and counted among the moves.`] : []),
    ...(grade.branch !== null && grade.moves !== null
      ? [`The best branch is graded: “${grade.branch}” is solved in ${movesText(grade.moves)}.`]
      : []),
    ...(lostRecord.value === undefined
      ? []
      : [
          `You once solved this in ${movesText(lostRecord.value)}, but that run was not kept. Solve it again to save it.`,
        ]),
    ...(grade.outcome === 'too-long' && status.value.outcome !== 'too-long' ? [asSentences(grade.reason)] : []),
  ];
});
const isSolution = computed(() => status.value?.grade.outcome === 'solved');
const verdict = computed(() => {
  if (error.value !== '') return { title: 'Not judged', text: asSentences(error.value) };
  if (status.value === null || status.value.outcome === 'unfinished') return null;
  const { outcome, moves, reason, flaw } = status.value;
  const advice = moves === 0 ? 'Start again, and make a move.' : 'Undo a move, or start again.';
  if (outcome !== 'solved') return { title: 'Not solved', text: `${asSentences(reason)} ${advice}` };
  if (moves === 0) {
    const text =
      'The file’s own commands reach the goal. Any that were added to a copy count as moves when it is graded.';
    return { title: 'Solved by the file’s commands', text };
  }
  const explanation = unsealText(props.challenge.explanation ?? '');
  return {
    title: `Solved, ${scoreText(moves, par.value)}`,
    text: flaw === null ? explanation : `The flaw: ${flaw} ${explanation}`,
  };
});

watch(
  () => verdict.value?.title,
  (title) => {
    if (title === undefined) return;
    ui.showInSheet('task');
    void nextTick(() => scrollToShow(standing.value));
  },
  { flush: 'post' },
);
</script>

<template>
  <section class="challenge task-card" :class="{ compact: ui.compact }" aria-label="Challenge">
    <div class="task-body" tabindex="0" role="group" aria-label="Task and rules">
      <h2 :class="{ 'sr-only': ui.compact }">{{ run.session?.title || 'Challenge' }}</h2>
      <p v-if="challenge.task !== '' && !isSolved" class="task">{{ forPointer(challenge.task) }}</p>
      <div ref="standing" class="standing" :class="{ pinned: verdict === null && goal.length <= PINNED_GOALS_MAX }">
        <ul aria-label="Goals">
          <li v-for="(part, i) in goal" :key="i" :class="part.state">
            <ExpectationIcon :of="part" />
            <span>
              <span class="sr-only">{{ part.state }}: </span>{{ part.text }}
              <span v-if="part.state === 'open' && verdict === null" class="detail">{{ part.why || 'not yet' }}</span>
            </span>
          </li>
        </ul>
        <div role="status">
          <div v-if="verdict !== null" class="verdict" :class="{ solved: isSolved }">
            <strong>{{ verdict.title }}</strong>
            <p v-for="warning in warnings" :key="warning" class="warn-text">Warning: {{ warning }}</p>
            <p>{{ verdict.text }}</p>
          </div>
        </div>
      </div>
      <p v-for="note in notes" :key="note" class="detail">{{ note }}</p>
      <p v-if="run.past !== null" class="detail">You are viewing the past. This card judges the whole branch.</p>
      <template v-if="!isSolved">
        <h3 class="detail">
          Allowed moves<template v-if="hasLimit">, with a time limit of {{ latencyText(challenge.until) }}</template>
        </h3>
        <ul class="moves small-text">
          <li v-for="{ text, control } in allowedMoves" :key="text">
            {{ text }}: <span class="detail">{{ control }}</span>
          </li>
        </ul>
        <details v-if="challenge.hint !== undefined" :key="challenge.hint">
          <summary class="detail">Hint</summary>
          <p>{{ forPointer(challenge.hint) }}</p>
        </details>
      </template>
      <p class="detail">Par is the number of moves in the best known solution.</p>
      <details v-if="status?.proof">
        <summary class="detail">How par was proved</summary>
        <p>{{ status.proof }}</p>
      </details>
    </div>
    <div class="task-buttons">
      <button
        v-if="wait !== null && verdict === null"
        type="button"
        class="button wait"
        :disabled="run.locked !== null"
        @click="waitForCommand"
      >
        {{ wait.holds ? 'Hold all until' : 'Wait for' }} the command at
        {{ momentText(wait.at, wait.at % 100_000 === 0 ? 1 : 3) }}
      </button>
      <p class="score detail flex-wrap">
        <span>Moves <b>{{ status?.moves ?? '–' }}</b></span>
        <span data-terms>Par <b>{{ par }}</b> {{ ui.compact ? '' : parSource }}</span>
        <span v-if="best !== undefined">Your best <b>{{ best }}</b></span>
      </p>
      <button type="button" class="button" :disabled="run.locked !== null" @click="startAgain">Start again</button>
      <button v-if="better !== undefined" type="button" class="button primary" @click="saveSolution(better.text)">
        Save best…
      </button>
      <button
        v-else
        type="button"
        class="button"
        :class="{ primary: isSolution }"
        :disabled="run.locked !== null"
        @click="files.save(true)"
      >
        {{ isSolution ? 'Save solution…' : 'Save attempt…' }}
      </button>
    </div>
  </section>
</template>

<style scoped>
h2 {
  margin-bottom: var(--space-1);
  font-size: var(--size-l);
  font-weight: 650;
}

h3,
summary {
  padding: var(--space-1) 0;
  font-weight: 600;
}

summary {
  cursor: pointer;
}

.detail {
  color: var(--text-2);
  font-size: var(--size-s);
}

.standing {
  margin: 0 calc(-1 * var(--task-inset));
  padding: var(--task-gap) var(--task-inset);
}

.pinned {
  position: sticky;
  bottom: calc(-1 * var(--task-gap));
  background: var(--surface);
}

.standing li {
  display: flex;
  gap: var(--space-2);
}

.moves li {
  margin-bottom: var(--space-1);
  line-height: 16px;
}

.verdict {
  margin-top: var(--task-gap);
}

.verdict strong {
  color: var(--danger);
}

.solved strong {
  color: var(--ok);
}

.wait,
.score {
  flex: 1 1 100%;
}

.score {
  gap: 0 var(--task-inset);
}

.challenge.compact .score {
  flex-basis: 0;
}

.score b {
  color: var(--text);
  font-variant-numeric: tabular-nums;
}
</style>
