/**
 * Tells a period in at most three sentences, for *Story* and the terminal: what was decided, who waited and why, and what
 * was lost or caught up. A sentence about servers stays within one island.
 */
import { noFiguresText } from '#cluster/world/differences.ts';
import { breachSentence } from '#cluster/world/violations.ts';
import type { AnyProtocol } from '#protocols/kit/protocol.ts';
import { capital } from '#util/format.ts';
import { plural } from '#util/plural.ts';
import { memberChangesText } from './service-text.ts';
import type { Period } from '#cluster/results/period.ts';
import { decisionFacts } from './story/decisions.ts';
import { fateFacts, ownFact } from './story/fates.ts';
import { recoveryFacts } from './story/recovery.ts';
import { waitFacts } from './story/waits.ts';
import { facts, TOPICS, was, type Fact, type Telling } from './story/words.ts';

const SENTENCES_MAX = 3;
/** A fact loses this much weight for each one of its topic that is told already. */
const SAME_TOPIC = 30;

export interface PeriodStory {
  /** A failed check, and the fate of each of the user's requests, are always among these. */
  readonly told: readonly string[];
  /** What is shown on request. */
  readonly more: readonly string[];
}

/** @param isCurrent whether the period still lasts, so that what waits is told in the present tense */
export function tellPeriod(period: Period, protocol: AnyProtocol, isCurrent = false): PeriodStory {
  const telling = { period, protocol, isCurrent };
  const breach = period.violations.length === 0 ? [] : [breachSentence(protocol, period.violations)];
  if (period.difference !== undefined) return { told: [noFiguresText(period.difference), ...breach], more: [] };
  const all = factsOf(telling);
  const room = SENTENCES_MAX - breach.length;
  let told = weightiest(all, room);
  if (ownFact(telling, told) !== null) {
    told = weightiest(all, room - 1);
    told.push(ownFact(telling, told)!);
  }
  return { told: [...inOrder(told), ...breach], more: inOrder(all.filter((fact) => !told.includes(fact))) };
}

function factsOf(telling: Telling): Fact[] {
  const { islands, dropped, memberChanges } = telling.period;
  return [
    ...islands.flatMap((row) => decisionFacts(row, telling)),
    ...waitFacts(telling),
    ...fateFacts(telling),
    ...islands.flatMap((row) => recoveryFacts(row, telling)),
    ...facts('after', 80, memberChanges !== null && `${capital(memberChangesText(memberChanges, telling.isCurrent))}.`),
    ...facts('after', 48, dropped > 0 && `${plural(dropped, 'message')} ${was(dropped)} dropped by hand.`),
  ];
}

function weightiest(all: readonly Fact[], count: number): Fact[] {
  const told: Fact[] = [];
  const weightOf = ({ weight, topic }: Fact): number =>
    weight - SAME_TOPIC * told.filter((one) => one.topic === topic).length;
  while (told.length < Math.min(count, all.length))
    told.push(
      all.filter((one) => !told.includes(one)).reduce((best, one) => (weightOf(one) > weightOf(best) ? one : best)),
    );
  return told;
}

function inOrder(some: readonly Fact[]): string[] {
  const sorted = some.toSorted((a, b) => TOPICS.indexOf(a.topic) - TOPICS.indexOf(b.topic) || b.weight - a.weight);
  return sorted.map(({ text }) => text);
}
