/** Can these logs arise? */
import { ariseForm, ariseQuestion } from '#protocols/kit/arise-question.ts';
import { BrokenRule } from '#protocols/kit/given.ts';
import { rolled, type QuestionKind } from '#protocols/kit/practice.ts';
import { nameOf } from '#protocols/kit/protocol.ts';
import { checkRules } from '../given/rules.ts';
import { sampleLogs, givenOf, hasConflict, keyOf, lastTerm, majorityLog, type PracticeLog } from './logs.ts';
import type { Beliefs } from './misconceptions.ts';

/** The first index at which a later leader lacked the entry that a majority holds; 0 if there is none. */
function bypassedIndex(servers: readonly PracticeLog[]): number {
  return (
    1 +
    majorityLog(servers).findIndex((term, at) => servers.some((one) => one.log[at] !== term && lastTerm(one) > term))
  );
}

const beliefs: Beliefs<(servers: readonly PracticeLog[]) => boolean> = {
  'majority-is-safe': (servers) => bypassedIndex(servers) === 0,
  // The terms of a supposed log never fall.
  'any-logs-arise': () => true,
};

const corrections: { readonly [rule: string]: string } = {
  LogMatching: 'A follower takes an entry only if it has the same entry before it as the leader.',
  OneLeaderPerTerm: 'A term has one leader, which appends its entries in one place.',
  LeaderCompleteness: 'Every term in a log needs a leader that a majority would have voted for.',
};

export const canLogsArise: QuestionKind = {
  misconceptions: Object.keys(beliefs),
  sizes: [5],
  isYesOrNo: true,
  draft(dice, nodes) {
    const shown = sampleLogs(dice, nodes, 5);
    const roll = dice(7);
    const changed = rolled(roll, shown);
    const { log: source } = rolled(roll, shown);
    const start = source.slice(0, roll(source.length + 1));
    const least = start.at(-1) ?? 1;
    const log = [...start, ...Array<number>(1 + roll(2)).fill(least + roll(changed.term - least + 1))];
    const servers = shown.map((one) => (one === changed ? { ...one, log } : one));
    if (log.length < 2 || String(log) === String(changed.log) || !hasConflict(servers)) return [];
    const rule = brokenRule(servers);
    const canArise = rule === null;
    const believed = Object.values(beliefs).map((belief) => belief(servers));
    const name = nameOf(changed.node);
    const supposition = () => ({
      given: givenOf(shown),
      supposed: givenOf(servers),
      say: `Suppose that ${name} held [${log.join(', ')}] instead. The other logs are as shown, and all servers are in term ${changed.term}, with any votes.`,
      condition: `${name} has log ${log.join(' ')}`,
      hint: 'For each term, find the log with which its leader was elected, and who can have voted for it.',
      point: ['logs', name],
      canArise,
      believed,
      why: canArise ? possibleText(bypassedIndex(servers)) : (corrections[rule] ?? corrections.LeaderCompleteness!),
    });
    return [
      {
        key: () => keyOf(servers),
        form: ariseForm(canArise),
        catches: believed.map((can) => can !== canArise),
        write: (context) => ariseQuestion(supposition(), context),
      },
    ];
  },
};

function possibleText(bypassed: number): string {
  return bypassed === 0
    ? 'Logs can conflict, because a leader’s entries may reach only a few servers.'
    : `A majority holds the same entry ${bypassed}, but some of them got it only after a leader without it was elected.`;
}

function brokenRule(servers: readonly PracticeLog[]): string | null {
  try {
    checkRules(servers.map((one) => ({ ...one, vote: undefined })));
    return null;
  } catch (error) {
    if (error instanceof BrokenRule) return error.rule;
    throw error;
  }
}
