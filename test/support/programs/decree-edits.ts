/** Mistakes and correct variations, as edits of the JavaScript decree example, which can run without processes. */
import type { JobPrograms } from '#protocols/kit/programs.ts';
import { edited, inMemory, type Edit } from './program-bugs.ts';

const TIMER = '3000 + 3000 * this.random()';
const ON_ACCEPT = 'on_accept({ ballot, value }, proposer) {\n    if (';
const OWN_ROUND: Edit = ['Math.max(this.round, this.promised[0]) + 1', 'this.round + 1'];
const SORTED = '.sort((a, b) => compare(b.ballot, a.ballot))';

// prettier-ignore
export const decreeMistakes: Record<string, readonly [check: string, ...Edit[]]> = {
  'a promise that is not saved': ['PromiseKept', ['this.save({ promised: this.promised });', '']],
  'a promise that is not compared': ['PromiseKept', [ON_ACCEPT, `${ON_ACCEPT}false && `]],
  'a vote that is not saved': ['PromiseTruthful', ['stored.vote ?? null', 'null']],
  'an overwritten vote': ['PromiseTruthful', ['this.promised = ballot;\n    this.vote', 'this.vote']],
  'a shared ballot': ['OneValuePerBallot', ['[this.round, this.number]', '[this.round, 0]']],
  'a round that is not saved': ['OneValuePerBallot', OWN_ROUND, ['stored.round ?? 0', '0']],
  'the proposer’s own value': ['ProposalSafe', ['!BUG', 'false']],
  'the first vote': ['ProposalSafe', [SORTED, '']],
  'the last vote': ['ProposalSafe', [SORTED, '.reverse()']],
  'an old promise': ['ProposalSafe', ['compare(ballot, this.ballot) !== 0', '!this.promises'], ["'accept', ballot,", "'accept', ballot: this.ballot,"]],
  'votes that are added up': ['LearnedChosen', ['String(ballot)', 'value']],
};

const COUNT = (field: string, of: string) =>
  `[...this.promises.values()].filter((one) => String(one?.${field}) === String(${of}.${field})).length`;
const commonest = (field: string) =>
  `.sort((a, b) => ${COUNT(field, 'b')} - ${COUNT(field, 'a')} || compare(b.ballot, a.ballot))`;

/** Wrong ways to choose among the reported votes. Each puts its choice first in their list, which is in order of arrival. */
// prettier-ignore
const choices = {
  'the commonest value': commonest('value'),
  'the commonest ballot': commonest('ballot'),
  'the lowest vote': '.sort((a, b) => compare(a.ballot, b.ballot))',
  'the first vote': '',
  'the last vote': '.reverse()',
  'the middle one of three': `${SORTED}.filter((_, i, all) => all.length < 3 || i === 1)`,
  'the largest value': '.sort((a, b) => b.value.localeCompare(a.value))',
  'the smallest value': '.sort((a, b) => a.value.localeCompare(b.value))',
  'the highest of the first two': `.slice(0, 2)${SORTED}`,
  'the highest of the last two': `.slice(-2)${SORTED}`,
  'the last that beats the one before': '.filter((one, i, all) => i === 0 || compare(one.ballot, all[i - 1].ballot) > 0).reverse()',
  'the highest round, whatever its node': '.sort((a, b) => b.ballot[0] - a.ballot[0])',
  'the highest node, whatever its round': '.sort((a, b) => b.ballot[1] - a.ballot[1] || b.ballot[0] - a.ballot[0])',
  'the own value if three differ': `${SORTED}.filter((_, i, all) => new Set(all.map((one) => one.value)).size < 3)`,
};

export const wrongChoices = Object.entries(choices).map(([name, choice]): [string, Edit] => [name, [SORTED, choice]]);

/** Proposes again at each promise beyond the majority, perhaps another value. */
export const LATE_PROMISE: Edit = [' || this.promises.size === this.majority', ''];

// prettier-ignore
export const decreeStyles = {
  'the example': [],
  'timers of 50 ms': [[TIMER, '50']],
  'no nacks': [["this.send(proposer, { type: 'nack', ballot, promised: this.promised });", '']],
  'one learner': [
    ["this.broadcast({ type: 'accepted',", "this.send(proposer, { type: 'accepted',"],
    ["this.cancelTimer('retry');", "this.broadcast({ type: 'decided', value }); }\non_decided({ value }) { this.cancelTimer('retry');"],
  ],
} satisfies Record<string, readonly Edit[]>;

const ON_NACK = 'this.round = Math.max(this.round, promised[0]);';
export const RETRY_AT_NACK: Edit = [ON_NACK, `${ON_NACK} this.propose(this.wanted);`];
export const BACKOFF_AT_NACK: Edit = [ON_NACK, `${ON_NACK} this.setTimer('retry', 1 + 20 * this.random());`];
export const STRICT_ACCEPTOR: Edit = [ON_ACCEPT, `${ON_ACCEPT}compare(ballot, this.promised) === 0 || `];

/** The helper labels no message with such a type. */
export const UNLABELLED: Edit[] = ['prepare', 'promise', 'accept', 'accepted', 'nack'].flatMap((type) => [
  [`type: '${type}'`, `type: 'my_${type}'`],
  [`on_${type}(`, `on_my_${type}(`],
]);

export const WITHOUT_RETRY: Edit = ['this.propose(this.wanted);', ''];

export function decreePrograms(edits: readonly Edit[], file = 'decree.mjs'): JobPrograms {
  const helper = edited('javascript/synod-paxos.mjs', [['function run(', 'function define(']]);
  const node = edited(`javascript/${file}`, [...edits, ['run(Decree);', 'define(Decree);\nrun(defined);']]);
  const programs = inMemory(`let defined; const runNode = (server) => (defined = server);\n${helper}\n${node}`);
  return { reused: programs, fresh: programs, hasHung: () => false };
}
