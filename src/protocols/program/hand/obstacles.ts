/** Words why a program has not done what a step says. */
import { listText } from '#protocols/kit/face/listing.ts';
import { obstaclesOf, type ObstacleWords } from '#protocols/kit/obstacle.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { plural } from '#util/plural.ts';
import { ballotText } from '../labels/ballot.ts';
import { labelText, type BallotLabel, type LabelKind } from '../labels/label.ts';
import { shownValue, shownVote } from './words.ts';

type At = { readonly node: NodeId };
type Labelled = { readonly label: BallotLabel };

export const obstacles = {
  down: ({ node }: At, name) => `${name(node)} is down`,
  'takes-no-value': ({ node }: At, name) =>
    `the program proposes by itself, and takes no value. Write "${name(node)} times out"`,
  'no-instance': ({ last }: { last: number }) => `the program knows no instance after ${last}`,
  'begins-nothing': ({ node, learned }: At & { learned?: string | undefined }, name) =>
    learned === undefined
      ? `${name(node)} sends no message with the label prepare. Without labels, write "${name(node)} proposes VALUE", "${name(node)} times out" and "deliver"`
      : `${name(node)} has learned ${shownValue(learned)}, and begins no other ballot`,
  'stays-lower': ({ node, label, rival }: At & Labelled & { rival: BallotLabel }, name) =>
    `the timeouts of ${name(node)} lead to ballot ${ballotText(label)}, which is not above ${ballotText(rival)}. Write "${name(node)} proposes VALUE" and "deliver" to play the program’s own order`,
  'no-ballot': ({ node }: At, name) => `${name(node)} has prepared no such ballot`,
  'no-accept': ({ node, label, promisers }: At & Labelled & { promisers: readonly NodeId[] }, name) =>
    `${name(node)} has sent no accept in ballot ${ballotText(label)}, which ${listText(promisers.map(name)) || 'nobody'} promised. A program decides when it has heard enough: let more promises reach it with "prepares", "deliver" or "talk"`,
  'not-waiting': ({ node, to, label }: At & Labelled & { to: NodeId }, name) =>
    `no ${label.is} of ballot ${ballotText(label)} is on its way from ${name(node)} to ${name(to)}. A program decides when to send again: try "${name(node)} times out"`,
  'sends-other': ({ node, label, value }: At & Labelled & { value: string }, name) =>
    `${name(node)} proposes ${shownVote(label)}, not ${shownValue(value)}`,
  'learns-other': ({ node, value, learned }: At & { value?: string | undefined; learned?: string | undefined }, name) =>
    learned === undefined
      ? `${name(node)} reports no learned value after the votes and news that waited for it`
      : `${name(node)} learns ${shownValue(learned)}, not ${shownValue(value!)}`,
  'not-said': ({ node, is, latest }: At & { is: LabelKind; latest?: BallotLabel | undefined }, name) =>
    `${name(node)} has sent no such ${is === 'accepted' ? 'vote' : is}${latest ? `. It last ${labelText(latest)}` : ''}${is === 'nack' ? '. If the program refuses in silence, leave this step out' : ''}`,
  'reply-lost': ({ node, to }: At & { to: NodeId }, name) =>
    `that reply of ${name(node)} has not reached ${name(to)}, and cannot reach it now`,
  'chosen-otherwise': ({ label, voters }: Labelled & { voters: readonly NodeId[] }, name) =>
    `that is not what happened: ${listText(voters.map(name))} accepted ${shownVote(label)}, so that is chosen`,
  'not-chosen': ({ value, count, needed }: { value: string; count: number; needed: number }) =>
    `${shownValue(value)} is not chosen: it has ${plural(count, 'labelled vote')} in one ballot, and needs ${needed}`,
  unlabelled: (_: object) =>
    'this cannot be checked, because the program has labelled no vote. State it under "expect"',
  unseen: (_: object) =>
    'this cannot be checked: the steps do not show it, and the cluster ran by itself before them. State it under "expect"',
} satisfies ObstacleWords;

export const impossible = obstaclesOf<typeof obstacles>();
