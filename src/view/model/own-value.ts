/** The fate of the user's latest value or write. */
import type { RunHeader } from '../../engine/cluster/run.ts';
import { chosenValues } from '../../engine/cluster/world/credits.ts';
import { concerns } from '../../engine/cluster/world/user-request.ts';
import type { UserRequest } from '../../engine/cluster/world/world-types.ts';
import type { World } from '../../engine/cluster/world/world.ts';
import { shortList } from '../../kit/face/phrases.ts';
import { nameOf } from '../../kit/protocol.ts';
import { protocolNamed } from '../../protocols/kits.ts';
import { describeOperation, type Operation } from '../../service/operation.ts';
import { capital } from '../../util/format.ts';
import { faceIn } from './cluster.ts';
import { abridged, fateOf, isPlainWord, slotWord } from './words.ts';

export interface OwnValue {
  /** `kiwi`, `x = 42` */
  readonly text: string;
  /** The slot that holds the value, or for which it was proposed. */
  readonly slot: number | null;
  readonly fate: 'open' | 'chosen' | 'lost';
  readonly sentence: string;
}

type Fate = readonly [fate: OwnValue['fate'], slot: number | null, predicate: string];

const VALUE_MAX = 24;

export function wantedText(wanted: string | Operation): string {
  return typeof wanted === 'string' ? wanted : describeOperation(wanted).replace(/^put /, '');
}

/** Whether the run's script asks for this. Events do not tell its requests from the user's. */
export function isScripted({ script = [] }: Pick<RunHeader, 'script'>, wanted: string | Operation): boolean {
  // A script may spell an operation as text.
  const bare = (one: string | Operation): string => wantedText(one).replace(/^put |[\s"]/g, '');
  return script.some(({ command }) => {
    if (command.type === 'propose') return (command.value ?? wanted) === wanted;
    const asked = command.type === 'request' && (command.request.operation ?? command.request.value);
    return Boolean(asked) && bare(asked as string | Operation) === bare(wanted);
  });
}

export function ownValueOf(world: World): OwnValue | null {
  const own = world.userRequest;
  if (own === null) return null;
  const text = wantedText(own.wanted);
  const isProposal = typeof own.wanted === 'string';
  const [fate, slot, predicate] = isProposal ? proposalFate(world, own) : writeFate(world, own);
  const name = abridged(text, VALUE_MAX);
  return { text, slot, fate, sentence: `${isPlainWord(name) ? capital(name) : name} ${predicate}` };
}

function proposalFate(world: World, { node, request, wanted, slot, reply, evicted }: UserRequest): Fate {
  const face = faceIn(world);
  const place = `${slotWord(protocolNamed(world.protocol))} ${slot}`;
  const chosen = world.chosen.get(slot!) ?? evicted;
  const outcomes = (chosen === null ? [] : chosenValues(chosen)).map((value) => fateOf(face, value));
  const own = outcomes.find(({ value }) => value === wanted);
  if (own !== undefined) return [own.fate === 'aborted' ? 'lost' : 'chosen', slot, `is ${own.fate} in ${place}`];
  if (reply?.outcome === 'refused') return ['lost', null, `was refused: ${reply.text}`];
  if (outcomes.length > 0) return ['lost', slot, `lost ${place} to ${abridged(outcomes[0]!.value, VALUE_MAX)}`];
  const hasCrashed = reply === null && !world.requests.has(request);
  return ['open', slot, `is not ${face.words.chosen}${hasCrashed ? `: ${nameOf(node)} crashed` : ` yet in ${place}`}`];
}

function writeFate(world: World, own: UserRequest): Fate {
  const face = faceIn(world);
  const { reply } = own;
  const word = slotWord(protocolNamed(world.protocol));
  const isEntry = face.entries !== undefined;
  const chosen =
    own.evicted ?? [...world.chosen.values()].find((one) => concerns(own, one) && chosenValues(one)[0] === one.value);
  if (reply?.ok === false && reply.outcome !== 'unknown') return ['lost', chosen?.slot ?? null, 'was refused'];
  if (chosen) return ['chosen', chosen.slot, `is ${face.words.chosen} ${isEntry ? 'as' : 'in'} ${word} ${chosen.slot}`];
  if (reply?.ok) return [face.isOpaque ? 'chosen' : 'open', null, 'was answered'];
  const copiesBy = (read: typeof face.held | undefined) =>
    [...world.nodes.values()].flatMap(({ node, view }) =>
      (view?.slots ?? []).flatMap((one) =>
        concerns(own, { slot: one.slot, value: (one.chosen === null || isEntry ? read?.(one)?.value : '') ?? '' })
          ? { node, slot: one.slot }
          : [],
      ),
    );
  const copies = copiesBy(face.held);
  if (copies.length > 0) {
    const slot = Math.max(...copies.map((copy) => copy.slot));
    const holders = shortList(copies.filter((copy) => copy.slot === slot).map(({ node }) => node));
    return ['open', slot, `is ${isEntry ? '' : 'in '}${word} ${slot} on ${holders}, not ${face.words.chosen}`];
  }
  const isAsking = world.requests.has(own.request);
  const [gone] = copiesBy(face.replaced);
  if (gone === undefined) return ['open', null, isAsking ? 'waits for an answer' : 'has an unknown outcome'];
  return [
    'lost',
    gone.slot,
    `was replaced on ${nameOf(gone.node)}${isAsking ? `; ${nameOf(own.node)} keeps asking` : ''}`,
  ];
}
