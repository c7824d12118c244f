/** Tells a learner who has not finished an action what they did, and what to do: `You crashed n2. Crash n5.` */
import type { Command } from '#cluster/commands/commands.ts';
import { nodesAt } from '#cluster/network/link-ends.ts';
import { normalise, sameGroups, type Groups } from '#cluster/network/topology.ts';
import { listText, nodeList } from '#protocols/kit/face/listing.ts';
import { nameOf, type NodeId } from '#protocols/kit/protocol.ts';
import { capital } from '#util/format.ts';
import { commandText, regionText } from '#view/text/command-text.ts';

const PAST = {
  add: 'added',
  change: 'changed',
  crash: 'crashed',
  cut: 'cut',
  delay: 'delayed',
  deliver: 'delivered',
  drop: 'dropped',
  duplicate: 'duplicated',
  fire: 'fired',
  heal: 'healed',
  hold: 'held',
  isolate: 'isolated',
  keep: 'kept',
  make: 'made',
  propose: 'proposed',
  release: 'released',
  remove: 'removed',
  replace: 'replaced',
  restart: 'restarted',
  restore: 'restored',
  send: 'sent',
} as const;

const DISKS = {
  kept: '',
  erased: ' with an erased disk',
  'last-lost': ' without its last save',
  'last-torn': ' with its last save torn',
} as const;

type Move = Exclude<Command, { type: 'partition' }>;
type Phrase = readonly [verb: keyof typeof PAST, object: string];

/**
 * @param made the learner's commands in this step, at least one
 * @param missing the step's moves that those do not achieve
 * @param islands the islands at the start of the step
 */
export function moveHint(made: readonly Command[], missing: readonly Command[], islands: Groups): string {
  const layouts = [islands, ...made.flatMap((one) => (one.type === 'partition' ? [normalise(one.groups)] : []))];
  const last = made.at(-1)!;
  const did = last.type === 'partition' ? regroupedText(layouts.at(-2)!, layouts.at(-1)!) : pastText(phraseOf(last));
  const orders = missing.map((move) => {
    if (move.type === 'partition') return islandsOrder(normalise(move.groups));
    const phrase = phraseOf(move);
    // The same words would ask for what the learner has just done. Only the details differ.
    return `${capital(phrase.join(' '))}${pastText(phrase) === did ? ' in the way that the step says' : ''}.`;
  });
  return [`You ${did}.`, ...new Set(orders)].join(' ');
}

const pastText = ([verb, object]: Phrase): string => `${PAST[verb]} ${object}`;

/** Names no node, because a partition does not tell which one was dragged. */
function regroupedText(before: Groups, after: Groups): string {
  return sameGroups(before, after) ? 'left the islands as they were' : 'changed the islands';
}

/** Tells the wanted islands. Several moves lead to them, and the step's text may have named any. */
function islandsOrder(wanted: Groups): string {
  if (wanted.length === 1) return 'Heal the network.';
  const alone = wanted.filter(({ length }) => length === 1).flat();
  const places = wanted
    .filter(({ length }) => length > 1)
    .map((island, index) => `${nodeList(island)} on ${index === 0 ? 'one island' : 'another'}`);
  if (alone.length > 0) places.push(`${nodeList(alone)} ${alone.length > 1 ? 'each ' : ''}on its own island`);
  return `Put ${places.join(', and ')}.`;
}

function phraseOf(move: Move): Phrase {
  switch (move.type) {
    case 'propose':
      return ['propose', `${move.value ?? 'a value'} at ${nameOf(move.node)}`];
    case 'request':
      return ['send', `a request at ${nameOf(move.node)}`];
    case 'crash':
      return ['crash', nameOf(move.node)];
    case 'restart':
      return ['restart', `${nameOf(move.node)}${DISKS[move.disk]}`];
    case 'fire':
      return ['fire', `the ${move.timer} timer of ${nameOf(move.node)}`];
    case 'add':
      return ['add', 'a server'];
    case 'remove':
      return ['remove', `${nameOf(move.node)} at once`];
    case 'retire':
      return [move.cancel ? 'keep' : move.replace ? 'replace' : 'remove', nameOf(move.node)];
    case 'cut':
      return ['cut', linksText(move.links)];
    case 'cut-pattern':
      return ['cut', `the links of the pattern “${move.pattern}”`];
    case 'mend':
      return ['heal', move.links === undefined ? 'all cut links' : linksText(move.links)];
    case 'link': {
      const [from, to] = [move.from, move.to].map((end) => (end === 'all' ? 'all nodes' : nodeList(nodesAt(end))));
      return ['change', `the link from ${from} to ${to}`];
    }
    case 'fail-region':
      return ['crash', regionText(move.region)];
    case 'cut-off-region':
      return ['isolate', regionText(move.region)];
    case 'restore-region':
      return ['restore', regionText(move.region)];
    case 'packet':
      return [move.action, 'a packet'];
    case 'hold':
      return [move.on ? 'hold' : 'release', 'all packets'];
    case 'fault':
      return ['change', `the ${commandText(move)}`];
    case 'network':
      return ['change', 'the network’s settings'];
    case 'client':
      return ['change', 'the client’s settings'];
    case 'configure':
      return ['change', 'the protocol’s settings'];
    case 'by-hand':
    case 'step':
    case 'died':
    case 'output':
      return ['make', `the ${commandText(move)}`];
  }
}

function linksText(links: readonly { readonly from: NodeId; readonly to: NodeId }[]): string {
  const texts = links.flatMap(({ from, to }) => {
    if (!links.some((back) => back.from === to && back.to === from)) return `from ${nameOf(from)} to ${nameOf(to)}`;
    return from < to ? `between ${nameOf(from)} and ${nameOf(to)}` : [];
  });
  return `the ${texts.length === 1 ? 'link' : 'links'} ${listText(texts)}`;
}
