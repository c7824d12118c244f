<script setup lang="ts">
import { computed } from 'vue';
import { moveTexts, type ChallengeMove } from '#engine/cluster/commands/moves.ts';
import type { RunHeader } from '#engine/cluster/run.ts';
import { scoreText } from '#teaching/challenge/verdict.ts';
import { capital, latencyText } from '#util/format.ts';
import { asSentences } from '#view/model/moment-text.ts';
import ExpectationIcon from '../components/ExpectationIcon.vue';
import { useFiles } from '../stores/files.ts';
import { useRun } from '../stores/run.ts';
import { useChallenge } from './use-challenge.ts';

const props = defineProps<{ challenge: NonNullable<RunHeader['challenge']> }>();

const run = useRun();
const files = useFiles();
const { status, error, best, startAgain, wait, waitForCommand } = useChallenge();

const controls: Readonly<Record<ChallengeMove, string>> = {
  propose: 'P',
  request: 'T',
  crash: 'select it, then C',
  restart: 'select it, then R',
  'damage-disk': 'node menu',
  partition: 'drag, or I and J',
  cut: 'K, M or node menu',
  mend: 'Heal, M or node menu',
  drop: 'click it',
  duplicate: 'click it',
  delay: 'click it',
  deliver: 'H, then pick it',
  hold: 'click one',
  fire: 'node menu',
  fault: 'node menu',
  network: 'S',
  link: 'M',
  members: 'A, Delete',
  region: 'Find or do',
  client: 'S',
  configure: 'S',
};
const controlsByHand: Partial<typeof controls> = { deliver: 'click it', hold: 'while you wait' };

const goal = computed(
  () => status.value?.goal ?? props.challenge.goal.map((text) => ({ text, state: 'open' as const, why: '' })),
);
const isSolved = computed(() => status.value?.outcome === 'solved');
/** A failure's reason says already what was not judged. */
const warnings = computed(() => (isSolved.value ? (status.value?.warnings ?? []) : []));
const par = computed(() => status.value?.par ?? props.challenge.par);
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
  const { explanation = '' } = props.challenge;
  return {
    title: `Solved, ${scoreText(moves, par.value)}`,
    text: flaw === null ? explanation : `The flaw: ${flaw} ${explanation}`,
  };
});
</script>

<template>
  <section class="challenge" aria-label="Challenge">
    <div class="body" tabindex="0" role="group" aria-label="Task and rules">
      <h2>{{ run.session?.title || 'Challenge' }}</h2>
      <p v-if="challenge.task !== '' && !isSolved">{{ challenge.task }}</p>
      <h3>Goal, with a time limit of {{ latencyText(challenge.until).replace(/ 0 s$/, '') }}</h3>
      <ul>
        <li v-for="(part, i) in goal" :key="i" :class="part.state">
          <ExpectationIcon :of="part" />
          <span>
            <span class="sr-only">{{ part.state }}: </span>{{ part.text }}
            <span v-if="part.state === 'open' && verdict === null" class="progress">{{ part.why || 'not yet' }}</span>
          </span>
        </li>
      </ul>
      <template v-if="!isSolved">
        <h3>Allowed moves</h3>
        <ul class="moves">
          <li v-for="move in challenge.moves" :key="move">
            {{ capital(moveTexts[move])
            }}<span class="control">{{ (run.world?.byHand && controlsByHand[move]) || controls[move] }}</span>
          </li>
        </ul>
        <details v-if="challenge.hint !== undefined" :key="challenge.hint">
          <summary>Hint</summary>
          <p>{{ challenge.hint }}</p>
        </details>
      </template>
      <details v-if="status?.proof">
        <summary>How par was proved</summary>
        <p>{{ status.proof }}</p>
      </details>
    </div>
    <div class="foot">
      <div role="status">
        <div v-if="verdict !== null" class="verdict" :class="{ solved: isSolved }">
          <strong>{{ verdict.title }}</strong>
          <p v-for="warning in warnings" :key="warning" class="warning">Warning: {{ warning }}</p>
          <p>{{ verdict.text }}</p>
        </div>
      </div>
      <p class="score flex-wrap">
        <span>Moves <b>{{ status?.moves ?? '–' }}</b></span>
        <span
          >Par <b>{{ par }}</b> {{ status === null ? '' : status.proof === null ? '(best known)' : '(proved)' }}</span
        >
        <span v-if="best !== undefined">Your best <b>{{ best }}</b></span>
      </p>
      <p v-for="note in notes" :key="note">{{ note }}</p>
      <p v-if="run.past !== null">You are viewing the past. This card judges the whole branch.</p>
      <div class="buttons flex-wrap">
        <button
          v-if="wait !== null && verdict === null"
          type="button"
          class="button"
          :disabled="run.locked !== null"
          @click="waitForCommand"
        >
          {{ wait.holds ? 'Hold all until' : 'Wait for' }} the command at {{ latencyText(wait.at) }}
        </button>
        <button type="button" class="button" :disabled="run.locked !== null" @click="startAgain">Start again</button>
        <button
          type="button"
          class="button"
          :class="{ primary: isSolution }"
          :disabled="run.locked !== null"
          @click="files.save(true)"
        >
          {{ isSolution ? 'Save solution…' : 'Save attempt…' }}
        </button>
      </div>
    </div>
  </section>
</template>

<style scoped>
.challenge {
  display: flex;
  flex-direction: column;
  min-height: 0;
  background: var(--surface-2);
  overflow-y: auto;
  overflow-wrap: anywhere;
}

.body {
  position: relative;
  min-height: 80px;
  padding: var(--space-3) var(--space-4);
  overflow-y: auto;
  outline-offset: -2px;
}

.foot {
  flex: none;
  padding: var(--space-2) var(--space-4) var(--space-3);
  border-top: 1px solid var(--line);
}

h2 {
  font-size: var(--size-l);
  font-weight: 650;
}

h3,
summary {
  margin-top: var(--space-2);
  color: var(--text-2);
  font-size: var(--size-s);
  font-weight: 600;
}

summary {
  padding: 4px 0;
  cursor: pointer;
}

p {
  color: var(--text-2);
  line-height: 1.45;
}

li {
  display: flex;
  gap: 0 var(--space-2);
  padding: 1px 0;
}

.moves li {
  flex-wrap: wrap;
  justify-content: space-between;
  font-size: var(--size-s);
}

.progress {
  margin-left: var(--space-1);
  color: var(--text-2);
  font-size: var(--size-s);
}

.control {
  color: var(--text-3);
}

.verdict {
  margin-bottom: var(--space-2);
}

.verdict {
  color: var(--danger);
}

.verdict .warning {
  color: var(--warn);
}

.verdict.solved {
  color: var(--ok);
}

.score,
.buttons {
  gap: 0 var(--space-4);
}

.score b {
  color: var(--text);
  font-variant-numeric: tabular-nums;
}

.buttons {
  gap: var(--space-2);
  margin-top: var(--space-2);
}
</style>
