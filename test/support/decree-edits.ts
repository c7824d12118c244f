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

export const WITHOUT_RETRY: Edit = ['this.propose(this.wanted);', ''];

export function decreePrograms(edits: readonly Edit[], file = 'decree.mjs'): JobPrograms {
  const helper = edited('javascript/synod-paxos.mjs', [['function run(', 'function define(']]);
  const node = edited(`javascript/${file}`, [...edits, ['run(Decree);', 'define(Decree);\nrun(defined);']]);
  const programs = inMemory(`let defined; const runNode = (server) => (defined = server);\n${helper}\n${node}`);
  return { reused: programs, fresh: programs, hasHung: () => false };
}
