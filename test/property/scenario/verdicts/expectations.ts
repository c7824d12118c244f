/** The reference for expectations: every condition with `never`, a bound on its count, and a window of time. */
import { nameOf, type NodeId } from '#protocols/kit/protocol.ts';
import { nextFloat, nextInteger, nextItem, type Random } from '#util/random.ts';
import { references, Wording, type Hit, type Question } from './conditions.ts';
import type { History } from './history.ts';

export interface Answer {
  readonly text: string;
  /** The forms in the manual that the sentence uses. */
  readonly forms: readonly string[];
  readonly isMet: boolean;
  /** The time that the verdict must name, µs; `null` if it must say that nothing happened. */
  readonly at: number | null;
  /** By hand, the step that it must name instead. */
  readonly step?: number;
}

interface Subject extends Question {
  readonly min: number;
  readonly max: number;
  /** Whether the hits are all moments at which a state holds, including the window's first. */
  readonly isState?: true;
}

type Form = (question: Question, history: History, random: Random) => Subject | null;

const bounded = (question: Question, text: string, min: number, max: number): Subject => ({
  ...question,
  text,
  min,
  max,
});
const reworded = (question: Question, from: RegExp, to: string): Subject | null =>
  from.test(question.text) ? bounded(question, question.text.replace(from, to), 0, 0) : null;

function allKnow(history: History, random: Random, nodes: readonly NodeId[] | null): Subject {
  const say = new Wording(history, random, history.learnings);
  const [[valueText, isValue], [slotText, isSlot]] = [say.maybe(say.value()), say.maybe(say.slot('in slot'))];
  const hits = history.whileKnown((known, slots) => {
    const knowers = nodes ?? [...known.keys()];
    const knows = (node: NodeId): boolean => {
      const own = [...(known.get(node) ?? [])].map(([slot, value]) => ({ seq: 0, at: 0, slot, value }));
      if (valueText + slotText === '') return own.length > 0 && own.length === slots.size;
      return own.some((one) => isValue(one) && isSlot(one));
    };
    const asked = [...slots].filter((slot) => isSlot({ seq: 0, at: 0, slot }));
    const agree = asked.every((slot) => new Set(knowers.map((node) => known.get(node)?.get(slot))).size === 1);
    return knowers.length > 0 && knowers.every(knows) && (valueText !== '' || agree);
  });
  const who = nodes === null ? 'everyone learns' : `${nodes.map(nameOf).join(' and ')} learn`;
  return { text: [who, valueText, slotText].filter(Boolean).join(' '), hits, min: 1, max: Infinity, isState: true };
}

/** Each form applies to some conditions only. The last two take none. */
export const subjects: Readonly<Record<string, Form>> = {
  CONDITION: (question) => bounded(question, question.text, question.count ?? 1, Infinity),
  'never CONDITION': (question) => bounded(question, `never ${question.text}`, 0, (question.count ?? 1) - 1),
  'nothing chosen': (question) =>
    reworded(question, /^chosen/, 'nothing chosen') ??
    reworded(question, /^(instance \d+) chosen$/, 'nothing chosen in $1'),
  'n1 learns nothing': (question) => reworded(question, /^(n\d+ learns)(?!\s(?:"|other))/, '$1 nothing'),
  'at least, at most or exactly N CONDITION'(question, _, random) {
    const { text, count } = question;
    if (count === undefined) return null;
    const [word, min, max] = nextItem(random, [
      ['at least', count, Infinity],
      ['at most', 0, count],
      ['exactly', count, count],
    ] as const);
    return bounded(question, `${word} ${nextFloat(random) < 0.5 ? text : text.replace(' instances', '')}`, min, max);
  },
  'everyone learns [VALUE] [in instance N]': ({ text }, history, random) =>
    text.includes(' learns') ? allKnow(history, random, null) : null,
  'n1, n2 and n3 learn [VALUE] [in instance N]': ({ text }, history, random) =>
    text.includes(' learns') ? allKnow(history, random, [1, nextItem(random, history.scene.header.nodes)]) : null,
};

/** Returns sentences about a run that ends at `until` (µs), each with its right verdict. */
export function drawAnswers(history: History, until: number, random: Random): Answer[] {
  const questions = Object.entries(references).flatMap(([form, ask]) => {
    const question = ask(history, random);
    return question === null ? [] : { form, question };
  });
  return questions.flatMap(({ form, question }) =>
    Object.entries(subjects).flatMap(([outer, wrap]) => {
      const subject = wrap(question, history, random);
      if (subject === null) return [];
      const anchor = nextItem(random, questions).question;
      return [null, anchor].flatMap((after) =>
        [false, true].map((isTimed): Answer => {
          const opening = after === null ? { seq: -1, at: 0 } : counted(after.hits)[(after.count ?? 1) - 1];
          const inside = subject.hits.filter(({ seq }) => seq >= (opening?.seq ?? 0) + (subject.isState ? 0 : 1));
          // A limit falls on a hit, or just before it.
          const edge =
            (inside.length === 0 ? until >> 1 : nextItem(random, [inside[0]!, nextItem(random, inside)]).at) -
            (opening?.at ?? 0);
          const within = isTimed ? Math.max(1, edge - nextInteger(random, 0, 1)) : Infinity;
          const word = after === null ? nextItem(random, ['within', 'before']) : 'within';
          const text = `${subject.text}${isTimed ? ` ${word} ${within} µs` : ''}${after === null ? '' : ` after ${after.text}`}`;
          const forms = [
            subject.isState ? outer : form,
            outer,
            ...(isTimed ? [word] : []),
            ...(after === null ? [] : ['after']),
          ];
          if (opening === undefined) return { text, forms, isMet: false, at: null };
          const isInWindow = ({ seq, at }: Hit) => seq > opening.seq && at <= opening.at + within;
          const repeats = after === null ? [] : (subject.repeats ?? []).filter(isInWindow).slice(0, 1);
          const hits = counted([...inside.filter(({ at }) => at <= opening.at + within), ...repeats]);
          const { min, max, wrongReply } = subject;
          if (hits.length === 0 && wrongReply && isInWindow(wrongReply))
            return { text, forms, isMet: max > 0, at: null };
          const named = hits.length < min ? undefined : max === Infinity ? hits[min - 1] : (hits[max] ?? hits.at(-1));
          return {
            text,
            forms,
            isMet: min <= hits.length && hits.length <= max,
            at: named?.at ?? null,
            step: named && history.stepOf(named.seq),
          };
        }),
      );
    }),
  );
}

function counted(hits: readonly Hit[]): Hit[] {
  const seen = new Set<number>();
  return hits
    .toSorted((a, b) => a.seq - b.seq)
    .filter(({ subject }) => subject === undefined || (!seen.has(subject) && seen.add(subject)));
}
