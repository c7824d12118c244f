import * as z from 'zod';
import { challengeFields, type Challenge } from '#cluster/run-file/challenge.ts';
import { readerOf } from '#cluster/world/votes.ts';
import { ConditionError, type ConditionVocabulary } from '../expectations/conditions.ts';
import { whyNotEvaluated } from '../expectations/evaluated.ts';
import { readExpectation, type Expectation } from '../expectations/expectations.ts';

/** The seed of a challenge that names none. It is fixed, because every player must get the same run. */
export const CHALLENGE_SEED_DEFAULT = 1;

export const writtenChallengeSchema = z.strictObject({
  ...challengeFields,
  /** Replaces the mutant's name with a code. */
  hidden: z.boolean().exactOptional(),
});

type WrittenChallenge = z.output<typeof writtenChallengeSchema>;

/** A challenge goal: an expectation, or the overwriting of an entry that was stored on `copies` servers at once. */
export type Goal = Expectation | { readonly text: string; readonly copies: number };

/** @throws ConditionError if the sentence cannot be read, or could never be judged in this cluster. */
export function readGoal(text: string, vocabulary: ConditionVocabulary): Goal {
  const { protocol, nodes, clients } = vocabulary;
  if (/\boverwritten$/i.test(text)) {
    const copies = Number(/^an entry on (\d+) (?:server|node)s? (?:is )?overwritten$/i.exec(text)?.[1]);
    if (!(copies >= 1 && copies <= nodes.length))
      throw new ConditionError(`must read "an entry on N servers is overwritten", with N from 1 to ${nodes.length}`);
    if (readerOf(protocol.name)?.log === undefined)
      throw new ConditionError(`${protocol.title} has no log entries that a leader overwrites`);
    return { text, copies };
  }
  const expectation = readExpectation(text, vocabulary);
  const why = whyNotEvaluated(expectation, protocol, clients);
  if (why !== null) throw new ConditionError(`cannot be judged: ${why}`);
  return expectation;
}

export function checkChallenge(
  scenario: {
    readonly challenge?: WrittenChallenge;
    readonly until?: number | undefined;
    readonly mutant?: string;
    readonly trace?: unknown;
    readonly commands: readonly { readonly type: string; readonly at?: number | undefined }[];
  },
  vocabulary: ConditionVocabulary,
  context: z.RefinementCtx,
): void {
  const { challenge, until, mutant, trace, commands } = scenario;
  if (challenge === undefined) return;
  const refuse = (message: string, ...path: PropertyKey[]): void => context.addIssue({ code: 'custom', path, message });
  if ('steps' in scenario) refuse('cannot be combined with "steps": a file is a lesson or a challenge', 'challenge');
  const isTimed = trace === undefined || commands.some(({ at }) => (at ?? 0) > 0);
  if (until === undefined && isTimed)
    refuse(
      'is missing: a challenge needs a time limit, such as "60 s", unless it has a "trace" and no timed command',
      'until',
    );
  if (challenge.hidden === true && mutant === undefined)
    refuse('needs a flaw to hide: add "mutant" to the scenario', 'challenge', 'hidden');
  challenge.goal.forEach((text, index) => {
    try {
      readGoal(text, vocabulary);
    } catch (error) {
      if (!(error instanceof ConditionError)) throw error;
      refuse(error.message, 'challenge', 'goal', index);
    }
  });
}

export function challengeOf({ hidden: _hidden, ...rules }: WrittenChallenge, task: string, until: number): Challenge {
  return { ...rules, moves: [...new Set(rules.moves)], task, until };
}
