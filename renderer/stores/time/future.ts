/** Hides what would give away the answer to a question: everything after the shown moment, and the window's verdicts. */
import { defineStore } from 'pinia';
import { computed, shallowReactive } from 'vue';

export const useFuture = defineStore('future', () => {
  const conditions = shallowReactive<(() => boolean)[]>([]);
  const questions = shallowReactive<(() => boolean)[]>([]);
  const isQuestionOpen = computed(() => questions.some((isOpen) => isOpen()));
  return {
    isQuestionOpen,
    isHidden: computed(() => isQuestionOpen.value || conditions.some((holds) => holds())),
    /** Hides events after the shown moment while a reactive condition holds. Call it once, from a store. */
    hideWhile: (condition: () => boolean): void => void conditions.push(condition),
    /** Like `hideWhile`, and also withholds the verdicts on the shown moment (src/view/model/withheld.ts). */
    askWhile: (isOpen: () => boolean): void => void questions.push(isOpen),
  };
});
