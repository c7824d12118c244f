<script setup lang="ts">
/** The end of a practice set: the score, and the misconception that explains the wrong answers. */
import { computed, ref } from 'vue';
import type { Diagnosis } from '#features/teaching/practice/diagnosis.ts';
import { listText } from '#protocols/kit/face/listing.ts';
import { newPracticeSeed, useLesson } from './lesson.ts';

const props = defineProps<{ result: Diagnosis; protocol: string }>();
const lesson = useLesson();
const busy = ref(false);
const mistake = computed(() => props.result.misconception);
const unanswered = computed(() => props.result.questions - props.result.right - props.result.wrong);

async function start(opening: () => Promise<unknown>): Promise<void> {
  if (busy.value) return;
  busy.value = true;
  await opening();
  busy.value = false;
}
</script>

<template>
  <section class="result flex-column" aria-label="Result" :aria-busy="busy">
    <div class="task-body">
      <div class="selectable" role="status">
        <p class="score">{{ result.right }} of {{ result.questions }} right</p>
        <p class="note">
          First answers count.<template v-if="unanswered > 0"> You left {{ unanswered }} unanswered.</template>
        </p>
        <template v-if="mistake !== null">
          <p>Your answers to questions {{ listText(mistake.explains.map(String)) }} fit one mistaken rule:</p>
          <blockquote>“{{ mistake.belief }}”</blockquote>
          <p>{{ mistake.truth }}</p>
        </template>
        <p v-else-if="result.wrong > 1">Your wrong answers do not point to one mistaken rule.</p>
      </div>
      <div class="next grid-gap-2">
        <button
          v-if="mistake !== null"
          type="button"
          class="button"
          @click="start(() => lesson.openAt(mistake!.lesson, mistake!.step - 1))"
        >
          Open {{ mistake.lesson.replace('-', ' ') }}, step {{ mistake.step }}
        </button>
        <button type="button" class="button" @click="start(lesson.startAgain)">
          Clear the answers and start again
        </button>
      </div>
    </div>
    <div class="task-buttons">
      <button type="button" class="button" @click="start(() => lesson.review((mistake?.explains[0] ?? 1) - 1))">
        Review the questions
      </button>
      <button
        type="button"
        class="button primary"
        @click="start(() => lesson.practise(protocol, newPracticeSeed(), mistake?.name))"
      >
        More like these
      </button>
    </div>
  </section>
</template>

<style scoped>
.result {
  flex: 1 1 auto;
  min-height: 0;
}

p,
blockquote {
  margin: var(--task-gap) 0 0;
}

.score {
  margin: 0;
  font-size: 22px;
  font-weight: 650;
  line-height: 28px;
}

.note {
  margin: 0;
  color: var(--text-2);
}

blockquote {
  padding: var(--space-2) var(--space-3);
  border-radius: var(--radius-2);
  background: var(--warn-soft);
  font-weight: 600;
}

.next {
  margin-top: var(--task-gap);
}
</style>
