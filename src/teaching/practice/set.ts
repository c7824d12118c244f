/** Draws a practice set: exam questions about the disks of seeded runs. The same seed gives the same set. */
import type { GivenState } from '../../kit/given.ts';
import type { PracticeKit, PracticeOption, PracticeQuestion, WrongOption } from '../../kit/practice.ts';
import { protocolNamed } from '../../protocols/kits.ts';
import { practiceKits } from '../../protocols/practice.ts';
import { createRandom, shuffled } from '../../util/random.ts';
import { OfferBalance, PlaceBalance } from './balance.ts';
import { QuestionPool } from './pool.ts';

export const QUESTIONS_DEFAULT = 10;
/** A few servers have only so many tricky states that differ by more than names. */
export const QUESTIONS_MAX = 30;

export interface PracticeOrder {
  readonly protocol: string;
  readonly seed: number;
  readonly questions: number;
}

export interface SetQuestion extends Omit<PracticeQuestion, 'right' | 'wrong'> {
  readonly nodes: number;
  readonly given: GivenState;
  /** In the order in which they are shown. The right one has no `why`. */
  readonly options: readonly (PracticeOption | WrongOption)[];
}

export interface PracticeSet {
  readonly protocol: string;
  readonly seed: number;
  readonly title: string;
  readonly rules: string;
  /** The scenario fields that the questions' clusters start from. */
  readonly cluster: ReturnType<typeof clusterOf>;
  readonly questions: readonly SetQuestion[];
}

/** Yields the share that is done, from 0 to 1, after each state. A longer set begins with the shorter one. */
export function* drawSet({ protocol, seed, questions: count }: PracticeOrder): Generator<number, PracticeSet> {
  const kit = practiceKits[protocol]!;
  const random = createRandom(seed);
  const cluster = clusterOf(protocol, kit);
  const pool = new QuestionPool(cluster, kit, random);
  const balances = kit.kinds.map(() => new OfferBalance());
  const places = new PlaceBalance();
  const questions: SetQuestion[] = [];
  const order = shuffled(random, [...kit.kinds.keys()]);
  while (questions.length < count) {
    const kind = order[questions.length % order.length]!;
    for (const _ of pool.fill(kind)) yield questions.length / count;
    const picked = balances[kind]!.pick(pool.candidates(kind), random);
    pool.take(picked);
    if (!pool.isKnownReachable(picked)) continue;
    const { right: _right, wrong: _wrong, ...question } = picked.offer.question;
    questions.push({
      ...question,
      nodes: picked.nodes,
      given: picked.given,
      options: places.arrange(picked.offer, random),
    });
  }
  const title = `${protocolNamed(protocol).title} practice, seed ${seed}`;
  return { protocol, seed, title, rules: kit.rules, cluster, questions };
}

function clusterOf(protocol: string, { config, sizes }: PracticeKit) {
  return {
    protocol,
    nodes: sizes[0]!,
    ...(protocolNamed(protocol).clients > 0 && { clients: 1 }),
    ...(Object.keys(config).length > 0 && { config }),
  };
}
