/** The ways in which a run can almost meet a condition: each meets all of its parts but one. */
import type { NamedRank, Pattern } from '#cluster/script/patterns.ts';
import { slotWord } from '#protocols/kit/face/face.ts';
import { nameOf, nameOrNumber, type AnyProtocol } from '#protocols/kit/protocol.ts';
import { faceOf } from '#protocols/kits.ts';

export interface NearMiss {
  /** The condition without one of its parts. */
  readonly pattern: Pattern;
  /** Names that part: `not in instance 1`. */
  readonly lacks: string;
}

/** Returns the near misses of a pattern, the most telling first. */
export function nearMissesOf(pattern: Pattern, protocol: AnyProtocol): NearMiss[] {
  const face = faceOf(protocol);
  const rankText = ({ round, node }: NamedRank) =>
    `${face.words.rank} ${round}${node === null ? '' : `.${nameOrNumber(node)}`}`;
  const misses: NearMiss[] = [];
  const add = (change: object, lacks: string) => misses.push({ pattern: { ...pattern, ...change }, lacks });

  if ('rank' in pattern && pattern.rank !== undefined) add({ rank: undefined }, `not in ${rankText(pattern.rank)}`);
  if ('entry' in pattern && pattern.entry !== undefined)
    add({ entry: undefined }, `not the one of ${rankText(pattern.entry)}`);
  // Another slot is close to the goal only if it has the wanted value.
  if ('value' in pattern && pattern.value !== null) {
    if (pattern.slot !== null) add({ slot: null }, `not in ${slotWord(face, protocol)} ${pattern.slot}`);
    add({ value: null }, `not ${face.readableValue?.(pattern.value) ?? pattern.value}`);
  }
  if ('result' in pattern && pattern.result !== null) add({ result: null }, `not with ${pattern.result}`);
  if ('check' in pattern && pattern.check !== null) add({ check: null }, `not ${pattern.check}`);
  if ('to' in pattern && pattern.to !== null)
    add({ to: null }, `not ${pattern.type === 'votes' ? 'for' : 'to'} ${nameOf(pattern.to)}`);
  if ('from' in pattern && pattern.from !== null) add({ from: null }, `not from ${nameOf(pattern.from)}`);
  if (pattern.type === 'message' && pattern.happens !== 'sent') add({ happens: 'sent' }, `not ${pattern.happens}`);
  if ('node' in pattern && pattern.node !== null && pattern.type !== 'joins' && pattern.type !== 'leaves')
    add({ node: null }, `not ${nameOf(pattern.node)}`);
  if (pattern.type === 'conflict') add({ type: 'chosen', slot: null, value: null }, 'no second one in its place');
  return misses;
}
