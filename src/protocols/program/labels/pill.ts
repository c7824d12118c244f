import { formatRank } from '#protocols/kit/votes/rank.ts';
import { shortened } from '#util/graphemes.ts';
import { excerpt, membersOf } from '../json-text.ts';
import type { ProgramMessage } from '../messages.ts';
import { labelKinds, mainLabel } from './label.ts';
import { shownRank } from './shown-rank.ts';

const VALUE_MAX = 8;
const BALLOT_MAX = 16;

/** Returns a packet's text on the stage, such as `accept 3.1 red`; empty unless its kind is one of Paxos. */
export function paxosPill({ labels = [], type, body }: ProgramMessage, kind: string): string {
  if (!labelKinds.some((one) => one === kind)) return '';
  const label = mainLabel(labels);
  // Without a label, the body's fields are shown as they are.
  const field = (name: string): string => excerpt(membersOf(body).get(name) ?? '').replaceAll('"', '');
  const ballot = label ? formatRank(shownRank(label)) : shortened(field('ballot'), BALLOT_MAX);
  const value = kind === 'accept' ? shortened(label?.value ?? field('value'), VALUE_MAX) : '';
  return [label?.is ?? type, ballot, value].filter(Boolean).join(' ');
}

export const pillName = ({ labels = [] }: ProgramMessage): string => mainLabel(labels)?.is ?? '';
