/** The shapes in which people write a correct Paxos, and mistakes that only such shapes allow. They edit decree.mjs. */
import type { Edit } from './program-bugs.ts';

const member = (code: string): Edit => ['  // The proposer', `${code}\n  // The proposer`];
const CALL = 'return this[`on_${body.type}`](body, dest)';
const IS_REQUEST = "['prepare', 'accept'].includes(body.type)";

/** Replaces what `send` does with a message to the node itself. */
const toItself = (code: string): Edit =>
  member(`send(dest, body) { if (dest === this.id && body.type !== 'decided') { ${code}; } super.send(dest, body); }`);
const ordered = (sign: string): Edit =>
  member(`broadcast(body) {
    for (const node of this.nodes.toSorted((a, b) => ${sign}((a === this.id) - (b === this.id)))) this.send(node, body);
  }`);

const local = toItself(CALL);
const oneLearner: Edit = ["this.broadcast({ type: 'accepted',", "this.send(proposer, { type: 'accepted',"];
const announces: Edit = [
  "this.cancelTimer('retry');",
  "this.broadcast({ type: 'decided', value }); }\non_decided({ value }) { this.cancelTimer('retry');",
];

/** Ballots of another type, made by `make` from a round and a node's number. */
const ballots = (make: string, round: string): Edit[] => [
  ['class Decree', `const make = (round, node) => ${make}, roundOf = (ballot) => ${round};\nclass Decree`],
  ['this.promised[0]', 'roundOf(this.promised)'],
  ['round, promised[0]', 'round, roundOf(promised)'],
  ['?? [0, 0]', '?? make(0, 0)'],
  ['= [0, 0]', '= make(0, 0)'],
  ['[this.round, this.number]', 'make(this.round, this.number)'],
  ['const BUG', 'const order = (a, b) => (a > b) - (a < b);\nconst BUG'],
  ['compare(ballot, this.ballot)', 'order(ballot, this.ballot)'],
  ['compare(b.ballot', 'order(b.ballot'],
  ...['prepare({ ballot', 'accept({ ballot, value'].map((head): Edit => [
    `${head} }, proposer) {\n    if (compare`,
    `${head} }, proposer) {\n    if (order`,
  ]),
];
const texts = ballots("`${String(round).padStart(4, '0')}-n${node}`", 'parseInt(ballot)');

/** Labels that show a correct Paxos's ballots in a form that Synod orders otherwise. */
const shown = (form: string): Edit =>
  member(`meaning(body) {
    const show = ([round, node]) => ${form}, { type, ballot, value, vote } = body;
    return type === 'decided' ? null : { type, value, ballot: show(ballot), vote: vote ? { ...vote, ballot: show(vote.ballot) } : null };
  }`);

export const otherOrders = {
  'texts that begin with the node': [shown('`n${node}:${round}`')],
  'texts without padding': [shown('`${round + 8}.${node}`')],
  'lists that begin with the node': [shown('[node, round]')],
  'such lists, and its own acceptor': [shown('[node, round]'), local, ordered(''), oneLearner],
} satisfies Record<string, readonly Edit[]>;

/** Quorums of these sizes, in terms of the number of servers `n`. */
export const quorums = (sizes: string): Edit[] => [
  member(`get sizes() { const n = this.nodes.length; return [${sizes}]; }`),
  ['=== this.majority', '=== this.sizes[0]'],
  ['< this.majority', '< this.sizes[0]'],
  ['!== this.majority', '!== this.sizes[1]'],
];
export const statesQuorums = (sizes = 'this.sizes'): Edit => member(`quorumSizes() { return ${sizes}; }`);

export const skips = (ballot: string): Edit => [
  "this.broadcast({ type: 'prepare', ballot: this.ballot });",
  `if (String(this.ballot) === String(${ballot})) this.broadcast({ type: 'accept', ballot: this.ballot, value });
  else this.broadcast({ type: 'prepare', ballot: this.ballot });`,
];
export const statesLowest = (ballot: string): Edit => member(`lowestBallot = ${ballot};`);

// prettier-ignore
export const decreeShapes = {
  'its own acceptor, called last': [local, ordered(''), oneLearner],
  'its own acceptor, called first, and announced values': [local, ordered('-'), oneLearner, announces],
  'its own acceptor, and votes for all learners': [local, ordered('')],
  'its own acceptor, with labels': [toItself(`this.label(body); ${CALL}`), ordered(''), oneLearner],
  'its own acceptor, which votes last': [
    toItself(`if (body.type === 'accept') return; ${CALL}`), ordered(''), oneLearner,
    ['.add(acceptor);', '.add(acceptor);\nif (voters.size === this.majority - 1 && !voters.has(this.id)) return this.on_accept({ ballot, value }, this.id);'],
  ],
  'its own learner, called directly': [toItself(`if (!${IS_REQUEST}) ${CALL}`), oneLearner, announces],
  'requests only to the others': [toItself(`if (${IS_REQUEST}) return`), oneLearner, announces],
  'accepts only to those who promised': [
    member('broadcast(body) { for (const node of body.type === "accept" ? [...this.promises.keys()] : this.nodes) this.send(node, body); }'),
  ],
  'numbers as ballots': ballots('10 * round + node', 'Math.floor(ballot / 10)'),
  'texts as ballots': texts,
  'texts as ballots, and its own acceptor': [...texts, local, ordered(''), oneLearner],
  'few votes': [...quorums('n - 1, 2'), statesQuorums()],
  'few promises': [...quorums('2, n - 1'), statesQuorums()],
  'one vote, from its own acceptor': [...quorums('n, 1'), statesQuorums(), local, ordered(''), oneLearner, announces],
  'a lowest ballot': [skips('[1, 1]'), statesLowest('[1, 1]')],
  'a lowest ballot, and its own acceptor': [skips('[1, 1]'), statesLowest('[1, 1]'), local, ordered('-'), oneLearner],
} satisfies Record<string, readonly Edit[]>;

const ownAcceptor = decreeShapes['its own acceptor, called last'];
const ON_ACCEPT = 'on_accept({ ballot, value }, proposer) {\n    if (';

// prettier-ignore
export const shapeMistakes: Record<string, readonly [check: RegExp, ...Edit[]]> = {
  'its own vote is not saved': [/PromiseTruthful/, ...ownAcceptor, ['vote: this.vote });\n    this.send', '...(proposer !== this.id && { vote: this.vote }) });\n    this.send']],
  // No message shows its own vote, and none is inferred against its promise. So the first sign can be what it learns.
  'its own acceptor refuses nothing': [/Promise(Kept|Truthful)|LearnedChosen/, ...ownAcceptor, [ON_ACCEPT, `${ON_ACCEPT}proposer !== this.id && `]],
  'its own report is ignored': [/ProposalSafe/, ...ownAcceptor, ['set(acceptor, vote)', 'set(acceptor, acceptor === this.id ? null : vote)']],
  'it counts its own promise twice': [/ProposalSafe/, ...ownAcceptor, ['set(acceptor, vote);', 'set(acceptor, vote);\nif (acceptor === this.id) this.promises.set("again", vote);']],
  'it counts its own vote twice': [/LearnedChosen|Agreement/, ...ownAcceptor, ['.add(acceptor)', '.add(acceptor).add(acceptor === this.id ? "again" : acceptor)']],
  'it counts its own vote, and casts none': [/PromiseTruthful/, toItself(`if (body.type === 'accept') return this.on_accepted(body, dest); ${CALL}`), ordered(''), oneLearner],
  'its stated quorums need not meet': [/QuorumsMeet/, ...quorums('n - 1, 1'), statesQuorums()],
  'it waits for fewer promises than it states': [/ProposalSafe/, ...quorums('n - 2, 2'), statesQuorums('[this.nodes.length - 1, 2]')],
  'it waits for fewer votes than it states': [/LearnedChosen/, statesQuorums('[1, this.nodes.length]')],
  'its stated ballot is not the lowest': [/ProposalSafe/, skips('[1, 2]'), statesLowest('[1, 2]')],
  'every node uses the lowest ballot': [/OneValuePerBallot|ProposalSafe/, ['[this.round, this.number]', '[this.round, this.round === 1 ? 1 : this.number]'], skips('[1, 1]'), statesLowest('[1, 1]')],
};
