/** Draws a practice set: exam questions about the disks that seeded histories leave. The same seed gives the same set. */
import { givenKitOf } from '#cluster/setup/given.ts';
import { ariseForm } from '#protocols/kit/arise-question.ts';
import { reachOfAny, type GivenState } from '#protocols/kit/given.ts';
import type { PracticeKit, PracticeOption, PracticeQuestion, WrongOption } from '#protocols/kit/practice.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { practiceKits } from '#protocols/practice.ts';
import { nodesOf } from '#scenario/schema.ts';
import { createRandom, shuffled } from '#util/random.ts';
import { PlaceBalance, type Offer } from './balance.ts';
import { QuestionPicker } from './picker.ts';

export const QUESTIONS_DEFAULT = 10;
/** A few servers have only so many tricky states that differ by more than names. */
export const QUESTIONS_MAX = 30;

export interface PracticeOrder {
  readonly protocol: string;
  readonly seed: number;
  readonly questions: number;
  /** Asks only the kinds of question that know this misconception, about states that catch it. */
  readonly focus?: string | undefined;
}

export interface SetQuestion extends Omit<PracticeQuestion, 'right' | 'wrong' | 'believed'> {
  readonly key: string;
  /** The option that each misconception picks, from 1; 0 if its answer is not offered. */
  readonly misconceptions: { readonly [name: string]: number };
  /** In the order in which they are shown. The right one has no `why`. */
  readonly options: readonly (PracticeOption | WrongOption)[];
}

export interface PracticeSet {
  readonly protocol: string;
  readonly seed: number;
  readonly focus: string | undefined;
  readonly title: string;
  readonly rules: string;
  /** The scenario fields that the questions' clusters start from. */
  readonly cluster: ReturnType<typeof clusterOf>;
  readonly questions: readonly SetQuestion[];
}

/** Yields the share that is done, from 0 to 1, after each climb. A longer set begins with the shorter one. */
export function* sampleSet({ protocol, seed, focus, questions: count }: PracticeOrder): Generator<number, PracticeSet> {
  const kit = practiceKits[protocol]!;
  const random = createRandom(seed);
  const cluster = clusterOf(protocol, kit);
  const reach = (state: GivenState) => {
    const nodes = nodesOf(Object.keys(state).length);
    return reachOfAny(givenKitOf(protocol), state, nodes, protocolNamed(protocol).config({}, nodes));
  };
  const context = { random, focus, reach, asked: new Set<string>() };
  // A yes or no tells the least about a student, so those questions come last in each round.
  const pickers = shuffled(random, kit.kinds)
    .filter(({ misconceptions }) => focus === undefined || misconceptions.includes(focus))
    .sort((a, b) => Number(a.isYesOrNo ?? false) - Number(b.isYesOrNo ?? false))
    .map((kind) => new QuestionPicker(kind, context));
  const places = new PlaceBalance();
  const questions: SetQuestion[] = [];
  while (questions.length < count) {
    const picker = pickers[questions.length % pickers.length]!;
    const { key, offer } = yield* picker.next(questions.length / count);
    const { right: _right, wrong: _wrong, believed, ...question } = offer.question;
    const options = picker.kind.isYesOrNo ? yesFirst(offer) : places.arrange(offer, random);
    const picks = picker.kind.misconceptions.map(
      (name, at) => [name, options.findIndex(({ text }) => text === believed[at]) + 1] as const,
    );
    questions.push({ ...question, key, options, misconceptions: Object.fromEntries(picks) });
  }
  const title = `${protocolNamed(protocol).title} practice, seed ${seed}${focus === undefined ? '' : ', focused'}`;
  return { protocol, seed, focus, title, rules: kit.rules, cluster, questions };
}

function yesFirst({ question: { right }, wrong }: Offer): SetQuestion['options'] {
  return right.form === ariseForm(true) ? [right, ...wrong] : [...wrong, right];
}

function clusterOf(protocol: string, { config, kinds }: PracticeKit) {
  return {
    protocol,
    nodes: kinds[0]!.sizes[0]!,
    ...(protocolNamed(protocol).clients > 0 && { clients: 1 }),
    ...(Object.keys(config).length > 0 && { config }),
  };
}
