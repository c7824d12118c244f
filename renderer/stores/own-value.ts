/** The user's latest value or write, and its fate at the shown moment. */
import { defineStore } from 'pinia';
import { computed } from 'vue';
import { isScripted, ownValueOf, type OwnValue } from '../../src/view/model/own-value.ts';
import { useLesson } from './lesson.ts';
import { useRun } from './run.ts';

export const useOwnValue = defineStore('own-value', () => {
  const run = useRun();
  const lesson = useLesson();
  const current = computed<OwnValue | null>((before) => {
    const { world, session } = run;
    if (!world?.userRequest || session === null || run.withholds) return null;
    // Events do not tell a lesson's requests from the user's either.
    if (lesson.shown || isScripted(session.header, world.userRequest.wanted)) return null;
    const next = ownValueOf(world)!;
    return before?.sentence === next.sentence && before.text === next.text ? before : next;
  });
  return { current };
});
