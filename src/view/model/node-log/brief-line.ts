/** A short line of the log beside the stage, and how it is written. */
import type { World } from '#cluster/world/world.ts';
import type { Claim } from '#protocols/kit/face/claim.ts';
import type { ValueWord, Word } from '#protocols/kit/face/activity.ts';
import type { Face } from '#protocols/kit/face/face.ts';
import { nameOf, type NodeId } from '#protocols/kit/protocol.ts';
import type { Rank } from '#protocols/kit/votes/rank.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { sortOf } from '#protocols/log-service/command.ts';
import { capital } from '#util/format.ts';
import { faceIn } from '../cluster.ts';
import { abridged, briefCommand, fateOf, readable, slotWord } from '../words.ts';
import type { LogLine } from './line.ts';

/** `own` is what the user asked for or wrote. The tones from `decision` on are verdicts, which a question hides. */
export type BriefTone = 'step' | 'act' | 'own' | 'evidence' | 'decision' | 'lost' | 'broken';

/** What a line says, as far as that depends on the shown moment. */
export interface Telling {
  readonly words: readonly Word[];
  /** Replaces the role of the line's step. */
  readonly role?: string | undefined;
  /** Stands below the line. */
  readonly remark?: string | undefined;
  /** Unfolds with the line. */
  readonly reason?: string | undefined;
  readonly claims?: readonly Claim[] | undefined;
  /** A request of the user that only a repetition can get chosen: the `seq` of its event, and its value. */
  readonly again?: { readonly seq: number; readonly value: string } | undefined;
}

export interface BriefLine {
  readonly key: string;
  /** The line's first event, its virtual time in µs, and the number of events up to the end of its last step. */
  readonly seq: number;
  readonly at: number;
  end: number;
  readonly tone: BriefTone;
  /** What it is listed under. */
  readonly slot?: number | undefined;
  readonly rank?: Rank | undefined;
  /** The subjects, ascending. */
  readonly nodes: NodeId[];
  /** The steps that it tells, after the openings of the latest tries that it has folded. */
  readonly steps: LogLine[];
  /** It is called only for lines in sight, so it may search the world. @param withholds whether a question is open */
  tell(world: World, withholds?: boolean): Telling;
}

export interface Span {
  readonly text: string;
  readonly word: Word;
}

const VALUE_MAX = 24;
/** More subjects are counted, unless their numbers form few runs. */
const NAMED_MAX = 5;

export const isVerdict = ({ tone }: BriefLine): boolean => tone === 'decision' || tone === 'lost' || tone === 'broken';

/** Returns a line that no step has made, and that tells one event. */
export function eventLine(
  tone: BriefTone,
  { seq, at }: { readonly seq: number; readonly at: number },
  tell: BriefLine['tell'],
  more: Partial<BriefLine> = {},
): BriefLine {
  return { key: `${tone} ${seq}`, seq, at, end: seq + 1, tone, nodes: [], steps: [], tell, ...more };
}

export function headingOf(world: World, { slot, rank }: BriefLine): string {
  const face = faceIn(world);
  if (slot) return `${capital(slotWord(protocolNamed(world.protocol)))} ${slot}`;
  return rank ? `${capital(face.words.rank)} ${face.rank(rank).text}` : '';
}

/** Names the subjects of a line: `n1 n2 n3`, `n1–n7 n9`, `11 nodes`. */
export function subjectsText(nodes: readonly NodeId[], isNamed: boolean): string {
  const isOneRun = nodes.every((node, at) => node === nodes[0]! + at);
  if (nodes.length < NAMED_MAX || (nodes.length === NAMED_MAX && (isNamed || !isOneRun)))
    return nodes.map(nameOf).join(' ');
  const firsts = nodes.filter((node, at) => nodes[at - 1] !== node - 1);
  const lasts = nodes.filter((node, at) => nodes[at + 1] !== node + 1);
  if (isNamed || firsts.length > 2) return `${nodes.length} nodes`;
  return firsts.map((first, at) => [...new Set([first, lasts[at]!])].map(nameOf).join('–')).join(' ');
}

/** A log's command has the label of its cell in *Logs*. A proposed value stays as it was typed. */
function valueText(face: Face, { value, rank }: ValueWord): string {
  if (face.readableValue === undefined || (face.phases !== undefined && !face.phases.isShared))
    return abridged(rank === null ? fateOf(face, value).value : value, VALUE_MAX);
  return sortOf(value) === 'members' ? readable(face, value) : abridged(briefCommand(face, value), VALUE_MAX);
}

function wordText(face: Face, word: Word, isPlural: boolean): string {
  if (typeof word === 'string') return word;
  if ('one' in word) return isPlural ? word.many : word.one;
  return 'node' in word ? nameOf(word.node) : valueText(face, word);
}

/** Writes each word, with the space before it as a span of its own. */
export function spansOf(face: Face, words: readonly Word[], subjects: number): Span[] {
  return words.flatMap((word, at) => {
    const span = { text: wordText(face, word, subjects > 1), word };
    const isPunctuation = typeof word === 'string' && (word === ':' || word.startsWith(','));
    return at === 0 || isPunctuation ? span : [{ text: ' ', word: ' ' }, span];
  });
}

/** Returns a line as plain text, without what unfolds. */
export function briefText(world: World, line: BriefLine, withholds = false): string {
  const spans = spansOf(faceIn(world), line.tell(world, withholds).words, line.nodes.length);
  return `${subjectsText(line.nodes, world.names !== undefined)} ${spans.map(({ text }) => text).join('')}`.trim();
}
