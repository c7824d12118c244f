/**
 * Answers practice questions from their text and their given state alone, by brute force over the papers' rules. It
 * shares no code with the generator or the exact analysis. Only whether a state can arise is left to the search, which
 * given-reach.property.test.ts compares with brute force.
 */
import { parse } from 'yaml';
import { reachOfAny } from '#protocols/kit/given.ts';
import { paxosGiven } from '#protocols/paxos/given/given.ts';
import { paxos } from '#protocols/paxos/machine/paxos.ts';
import { raftGiven } from '#protocols/raft/given/given.ts';
import { chanceOf, questionsOf, scoreBlindRules, type Question } from './blind-rules.ts';

export interface WrittenQuestion {
  readonly say: string;
  readonly hint: string;
  readonly explain: string;
  readonly misconceptions: { readonly [name: string]: number };
  readonly start: { readonly given: { readonly [server: string]: { readonly [field: string]: unknown } } };
  readonly answers: readonly { readonly text: string; readonly right?: true; readonly why?: string }[];
}

type Log = readonly number[];
type Vote = { readonly ballot: number; readonly value: string } | null;

export function writtenQuestions(lesson: string): WrittenQuestion[] {
  return parse(lesson).steps;
}

export function kindOf({ say }: WrittenQuestion): 'elected' | 'safe' | 'chosen' | 'sent' | 'arise' {
  if (say.includes('state arise?')) return 'arise';
  if (say.includes('win the next election')) return 'elected';
  if (say.includes('are safe?')) return 'safe';
  return say.includes('still be chosen') ? 'chosen' : 'sent';
}

/** Returns the text of the right option. */
export function solve(question: WrittenQuestion): string {
  const { say, start } = question;
  const servers = Object.values(start.given);
  const named = [...say.matchAll(/\bn(\d)/g)].map(([, number]) => Number(number) - 1);
  const logs = servers.map(({ log = [] }) => log as Log);
  const kind = kindOf(question);
  if (kind === 'arise') return canArise(question, `n${named[0]! + 1}`) ? 'Yes' : 'No';
  if (kind === 'elected' && named.length === 2) {
    const [first, second] = named.map((i) => `n${i + 1}`);
    const [wins, alsoWins] = named.map((i) => canWin(logs, i));
    if (wins === alsoWins) return wins ? `Both ${first} and ${second}` : `Neither ${first} nor ${second}`;
    return wins ? `${first}, but not ${second}` : `${second}, but not ${first}`;
  }
  if (kind === 'elected')
    return joined(
      logs.flatMap((_, i) => (canWin(logs, i) ? `n${i + 1}` : [])),
      'and',
    );
  if (kind === 'safe') {
    const count = safeCount(logs, logs[named[0]!]!);
    return count === 0 ? 'None of them' : `Up to entry ${count}`;
  }
  const slot = Number(/in slot (\d+)/.exec(say)?.[1] ?? 1);
  const votes = servers.map(({ accepted = [] }) => [accepted].flat().map(voteOf));
  if (kind === 'sent') {
    const sent = proposalOf(
      named.slice(1).map((i) => votes[i]!),
      slot,
    );
    return (sent ?? /wants (\w+)/.exec(say)?.[1] ?? 'a new command').replace(/^./, (first) => first.toUpperCase());
  }
  const proposals = new Set(majorities(votes).map((quorum) => proposalOf(quorum, slot)));
  if (proposals.has(null)) return say.includes('commands') ? 'Any command' : 'Any value';
  const isNoOp = (value: string | null) => Number(value === 'a no-op');
  return `Only ${joined([...proposals].sort().sort((a, b) => isNoOp(a) - isNoOp(b)) as string[], 'or')}`;
}

function canArise({ say, start: { given } }: WrittenQuestion, changed: string): boolean {
  const [log, vote] = [/\[.*\]/.exec(say), /for (\w+) in ballot (\d+\.\d+)/.exec(say)];
  const fields = log ? { log: JSON.parse(log[0]) } : { accepted: { value: vote![1], ballot: vote![2] } };
  const nodes = Object.keys(given).map((_, at) => at + 1);
  const state = { ...given, [changed]: { ...given[changed], ...fields } };
  return reachOfAny(log ? raftGiven : paxosGiven, state, nodes, paxos.config({}, nodes)).type === 'reachable';
}

function joined(names: readonly string[], word: string): string {
  return names.join(', ').replace(/, (?=[^,]*$)/, ` ${word} `);
}

function majorities<T>(items: readonly T[]): T[][] {
  const subsets = Array.from({ length: 2 ** items.length }, (_, mask) => items.filter((_one, i) => mask & (1 << i)));
  return subsets.filter(({ length }) => 2 * length > items.length);
}

function voteOf(written: unknown): Vote {
  const { ballot, value } = written as { ballot?: string; value?: string };
  const [, name, round, node] = /^(.+)@(\d+)\.(\d)$/.exec(value ? `${value}@${ballot}` : String(written)) ?? [];
  return name === undefined ? null : { ballot: 10 * Number(round) + Number(node), value: name };
}

/** What phase 1 makes a proposer send; null if it is free. */
function proposalOf(quorum: readonly (readonly Vote[])[], slot: number): string | null {
  const [highest] = quorum.flatMap((votes) => votes[slot - 1] ?? []).sort((a, b) => b.ballot - a.ballot);
  const isGap = quorum.some((votes) => votes.slice(slot).some((vote) => vote !== null));
  const value = highest?.value ?? (isGap ? 'no-op' : null);
  return value === 'no-op' ? 'a no-op' : value;
}

function canWin(logs: readonly Log[], candidate: number): boolean {
  const newness = (log: Log) => 100 * (log.at(-1) ?? 0) + log.length;
  return 2 * logs.filter((log) => newness(log) <= newness(logs[candidate]!)).length > logs.length;
}

/**
 * Searches every series of elections, in which each leader copies any prefix of its log to any follower. An entry is
 * safe if every leader on the way has it. New entries are left out: they only go after a leader's whole log, and make
 * such logs harder to beat.
 */
function safeCount(start: readonly Log[], asked: Log): number {
  const queue = new Map([[JSON.stringify(start), start]]);
  let safe = asked.length;
  for (const logs of queue.values()) {
    for (const leader of logs.filter((_, i) => canWin(logs, i))) {
      while (safe > 0 && leader[safe - 1] !== asked[safe - 1]) safe--;
      for (const [i, log] of logs.entries()) {
        for (let length = 1; length <= leader.length; length++) {
          if (log[length - 1] === leader[length - 1]) continue;
          const next = logs.with(i, leader.slice(0, length)).sort();
          queue.set(JSON.stringify(next), next);
        }
      }
    }
  }
  return safe;
}

const membersOf = (text: string): string[] => text.match(/\b(?:n\d|[A-Z]\b|no-op|(?!Only)[a-z]{4}\b)/g) ?? [];
const similarity = (a: string, b: string): number =>
  membersOf(a).filter((one) => membersOf(b).includes(one)).length / (new Set(membersOf(`${a} ${b}`)).size || 1);

/** Cues in options that name sets. Each gives two rules: pick the option with the most of it, or with the least. */
const setCues: { readonly [name: string]: (text: string, options: readonly string[]) => number } = {
  members: (text) => membersOf(text).length,
  'similarity to the others': (text, options) => options.reduce((sum, other) => sum + similarity(text, other), 0),
  'supersets among the others': (text, options) =>
    options.filter((other) => membersOf(text).every((one) => membersOf(other).includes(one))).length,
  ...Object.fromEntries(
    [1, 2, 3, 4, 5].flatMap((n) => [
      [`exactly ${n} members`, (text: string) => Number(membersOf(text).length === n)],
      [`n${n}`, (text: string) => Number(text.includes(`n${n}`))],
      [`entry ${n}`, (text: string) => Number(text.endsWith(`entry ${n}`))],
    ]),
  ),
  ...Object.fromEntries(
    ['no-op', 'new', 'Any', 'Both', 'Neither', 'None'].map((word) => [
      word,
      (text: string) => Number(text.includes(word)),
    ]),
  ),
};

/** Returns each blind rule's lead over chance in percentage points, on all questions and by kind. The best is first. */
export function practiceLeads(sets: readonly (readonly WrittenQuestion[])[]): { rule: string; points: number }[] {
  const groups = ['all', ...new Set(sets.flat().map(kindOf))];
  const leads = groups.flatMap((group) => {
    const totals = new Map<string, number>();
    for (const set of sets) {
      const questions = questionsOf(set.filter((one) => group === 'all' || kindOf(one) === group) as never);
      for (const { rule, points } of [...scoreBlindRules(questions), ...scoreSetRules(questions)])
        totals.set(rule, (totals.get(rule) ?? 0) + points / sets.length);
    }
    return [...totals].map(([rule, points]) => ({ rule: `${rule} (${group})`, points }));
  });
  return leads.sort((a, b) => b.points - a.points);
}

function scoreSetRules(questions: readonly Question[]): { rule: string; points: number }[] {
  return Object.entries(setCues).flatMap(([name, cue]) =>
    [1, -1].map((sign) => {
      const scores = questions.map(({ options, right }) => {
        const ratings = options.map((text) => Math.round(1000 * sign * cue(text, options)));
        const best = ratings.filter((rating) => rating === Math.max(...ratings));
        return ratings[right] === best[0] ? 1 / best.length : 0;
      });
      const lead = scores.reduce((sum, score) => sum + score, 0) - chanceOf(questions);
      return { rule: `${sign > 0 ? 'most' : 'least'}: ${name}`, points: (100 * lead) / questions.length };
    }),
  );
}
