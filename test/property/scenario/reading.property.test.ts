/**
 * The law Reading: a printed step reads back as itself. With one stray word, sign or label, it is the same step, or is
 * refused or warned of with that word, unless the grammar gives the word a place.
 */
import { isDeepStrictEqual } from 'node:util';
import { expect, it } from 'vitest';
import { readTrace } from '#scenario/trace/read-step.ts';
import { stepText } from '#cluster/step-syntax/step-text.ts';
import { actorsOf, type RunHeader } from '#cluster/setup/run.ts';
import { isLogStep } from '#protocols/kit/log-steps.ts';
import { isPhaseStep, type TraceStep } from '#protocols/kit/trace.ts';
import { kitNamed, protocolOf, protocols } from '#protocols/kits.ts';
import { breadth } from '#test/support/breadth.ts';
import { headerWith } from '#test/support/trace.ts';
import { createRandom, nextInteger, nextItem, shuffled, type Random } from '#util/random.ts';
import { hasDoubtfulNumbers } from '#cluster/setup/names.ts';
import { withNames } from '#util/names.ts';

const NAMES = [
  ...['A B C P1 P2', 'N0 N1 N2', 'n3 n1 n2', 'a b v n i', "P' Zoë DB-1 Ω t1", 'heal talk partition nothing cut off'],
  ...['drop deliver accept promise vote', 'Then Both But Rest Two Req', 'Proposer Acceptor Node Client No Index'],
  ...['crash learns are reporting Step1 Note participant', 'Votes Log Elect Ask Entry Wins'],
].map((names) => names.split(' '));
const VALUES = [
  ...'red b n v A P1 n2 7 ７ 1.4 -1 x=1 to for value all none nothing null no msg late then it ed s ok'.split(' '),
  ...'chosen accept prepare promised reporting last index round t1 o 2nd _ - a- a--b → | # C# // 🍎 «x» ⊥'.split(' '),
  ...['hot dog', 'a "b" #c', "it's", 'back\\', '(1, red)', 'a: b', '`f(x)`', 'two\nlines'],
];
const WORDS = ['late', 'msg', 'quickly', 'not', 'banana', 'majority', 'x=9', '"stray"', '(lost)'];
const SIGNS = ['-', '--', '-->', '⇒', '←', '↛', '?', '*', '+', '/', '|', '~', '✗', '…', '@', '>', '«', '•'];
const LABELS = [
  '(2)',
  '2.',
  '2)',
  '2:',
  '2',
  '[3]',
  'b)',
  '(a)',
  'iv.',
  't1:',
  't=2:',
  'Step 3:',
  '②',
  '–',
  '◦',
  '- 1.',
];

function randomStep(random: Random, header: RunHeader): TraceStep {
  const protocol = protocolOf(header);
  const pick = <T>(...items: T[]): T => nextItem(random, items);
  const maybe = <T extends object>(fields: T) => pick<Partial<T>>(fields, {});
  const some = () => shuffled(random, actorsOf(header)).slice(0, nextInteger(random, 1, 2));
  const [node, nodes, to, value, round] = [pick(...header.nodes), some(), some(), pick(...VALUES), pick(1, 2, 40)];
  const rank = () => maybe({ rank: { round: pick(1, 3), ...maybe({ node }) } });
  const slot = maybe({ slot: 2 });
  const message = {
    message: pick(...protocol.messages).name,
    from: nodes,
    to,
    ...rank(),
    ...slot,
    ...maybe({ nth: 2 }),
  };
  const reports = pick<object | null>(null, { value, ...rank() }, { rank: { round } });
  const reply = pick<object>(
    { reply: 'promise', ...maybe({ reports }) },
    { reply: pick('vote', 'refusal'), ...maybe({ value }) },
  );
  const others = maybe({ to: pick(to, to, []) });
  const [key, transaction] = [pick(...VALUES.filter((one) => !/\s/.test(one))), round];
  const operation = pick<object>(
    { type: 'put', key, value },
    { type: 'get', key },
    { type: 'cas', key, expected: pick(null, ...VALUES), value },
    { type: 'begin' },
    { type: 'write', transaction, key, value },
    { type: pick('commit', 'abort'), transaction },
  );
  const change = { node, member: pick(...header.nodes) };
  const ends = { from: nodes, to: header.nodes.filter((one) => !nodes.includes(one)), ...maybe({ oneWay: true }) };
  const fields: Record<TraceStep['type'], object> = {
    prepare: { node, round, to: pick(to, []), ...maybe({ value }), ...slot },
    accept: { node, to: pick(to, []), ...maybe({ round }), ...maybe({ value }), ...slot },
    learn: { nodes, ...maybe({ value }), ...slot },
    replied: { nodes, ...reply, ...rank(), ...maybe({ to }), ...slot },
    chosen: { value: pick(value, value, null), ...rank(), ...slot },
    deliver: message,
    drop: message,
    duplicate: message,
    crash: { nodes },
    restart: { nodes, ...maybe({ erased: true }) },
    timeout: { node, ...maybe({ timer: value }) },
    propose: { node, value, ...(protocol.propose !== null && slot) },
    partition: { groups: [nodes, header.nodes.filter((one) => !nodes.includes(one))] },
    'cut-off': { nodes },
    heal: {},
    cut: ends,
    mend: pick(ends, ends, {}),
    'drop-all': {},
    talk: maybe({ nodes }),
    'ask-votes': { node, ...others, ...maybe({ round }) },
    elect: { node, ...others, ...maybe({ round }) },
    replicate: { node, ...others, ...maybe({ index: round }) },
    operate: { node, operation },
    add: change,
    remove: change,
    transfer: change,
  };
  const steps = Object.entries(fields).map(([type, own]) => ({ type, ...own }) as TraceStep);
  const { phases, log } = kitNamed(protocol.name).hand ?? {};
  return pick(...steps.filter((step) => (isPhaseStep(step) ? phases : !isLogStep(step) || log)));
}

/** Whether a word makes a phrase with its neighbour: an arrow before nodes, or a value after `v` or a label. */
function makesPhrase(word: string, before = '', after = '', names: readonly string[] = []): boolean {
  if (['-->', '⇒', '←'].includes(word))
    return /^(?:\d+|all|none|n2)$/.test(after) || names.some((name) => name.toLowerCase() === after.toLowerCase());
  return WORDS.includes(word) && ['v', 'o', 't1'].includes(before);
}

/** Whether the word has filled the step's empty place for a value, or split a group, and changed nothing else. */
function hasPlace(word: string, step: TraceStep, read: TraceStep | undefined): boolean {
  if (step.type === 'partition' && read?.type === 'partition')
    return '|/'.includes(word) && isDeepStrictEqual(step.groups.flat(), read.groups.flat());
  // A dash is the usual way to write that a promise reports no vote.
  if (word === '-' && step.type === 'replied' && step.reply === 'promise' && !('reports' in step))
    return isDeepStrictEqual(read, { ...step, reports: null });
  if (SIGNS.includes(word) || 'value' in step) return false;
  const filled =
    step.type === 'replied' && step.reply === 'promise'
      ? { reports: { value: word, ...step.reports } }
      : { value: word };
  return isDeepStrictEqual(read, { ...step, ...filled });
}

it.each(protocols)('steps of $title read back as printed, and no stray word changes one unnoticed', ({ name }) => {
  const headers = [{}, ...NAMES.map((names) => ({ names }))].map((fields) => headerWith({ protocol: name, ...fields }));
  const breaches: string[] = [];
  for (let seed = 1; seed <= breadth(60, 600); seed++) {
    const random = createRandom(seed);
    const header = nextItem(random, headers);
    const step = randomStep(random, header);
    const check = (line: string, stray?: string): void => {
      const { steps, problems, warnings } = readTrace(line, header);
      const said = [...problems, ...warnings].map(({ message }) => message.replace(/ Write .*/, '')).join(' ');
      if (isDeepStrictEqual(steps, [step]) && said === '') return;
      if (stray !== undefined && (said.includes(stray) || hasPlace(stray, step, steps[0]))) return;
      breaches.push(`seed ${seed}: ${line} gives ${said || JSON.stringify(steps)}`);
    };
    const print = () => stepText(step, header.names, protocolOf(header));
    // Where a number could mean two nodes, the window, the terminal and saved text all name a ballot's owner.
    const printed = hasDoubtfulNumbers(header.names) ? withNames(header.names, print) : print();
    check(printed);
    const label = nextItem(random, LABELS);
    check(`${label} ${printed}`, label === '2' ? label : undefined);
    const words = printed.match(/"(?:[^"\\]|\\.)*"|\S+/g)!;
    for (const stray of [nextItem(random, WORDS), nextItem(random, SIGNS)]) {
      const at = nextInteger(random, 0, words.length);
      if (makesPhrase(stray, words[at - 1], words[at], header.names)) continue;
      check(words.toSpliced(at, 0, stray).join(' '), stray.replace(/["()]/g, ''));
    }
  }
  expect(breaches).toEqual([]);
});
