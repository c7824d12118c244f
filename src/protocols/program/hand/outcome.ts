/** Says what a step has led to in a program, in the words of Paxos. Every sentence rests on a label. */
import { listText } from '#protocols/kit/face/listing.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import type { Reaction, Said, TraceStep } from '#protocols/kit/trace.ts';
import { ballotText } from '../labels/ballot.ts';
import { instanceText, type Label } from '../labels/label.ts';
import { allSaid, labelsOn, type ProgramView } from './said.ts';
import { shownValue, shownVote } from './words.ts';

/** A talk can go through many ballots. Its first and last sentences are kept. */
const SENTENCES_MAX = 12;

interface Activity {
  readonly node: NodeId;
  readonly label: Label;
  /** A regular verb, in the plural, and the rest of the sentence. */
  readonly words: readonly [verb: string, rest: string];
}

export function outcome(
  view: ProgramView,
  step: TraceStep,
  since: number,
  reactions: readonly Reaction[],
): string[] | null {
  const said = allSaid(view).slice(since);
  const activities = [
    ...activitiesIn(said, step),
    ...(step.type === 'talk' ? [] : quietActivities(view, said, reactions)),
  ];
  const groups = new Map<string, { verb: string; rest: string; nodes: Set<NodeId> }>();
  for (const {
    node,
    label,
    words: [verb, what],
  } of activities) {
    const rest = label.instance === '1' ? what : `${what} (${instanceText(label)})`;
    if (!groups.has(verb + rest)) groups.set(verb + rest, { verb, rest, nodes: new Set() });
    groups.get(verb + rest)!.nodes.add(node);
  }
  const sentences = [...groups.values()].map(
    ({ verb, rest, nodes }) => `${listText([...nodes].map(view.name))} ${verb}${nodes.size === 1 ? 's' : ''} ${rest}.`,
  );
  if (sentences.length === 0 && (step.type === 'replied' || step.type === 'chosen')) return ['That is so.'];
  if (sentences.length <= SENTENCES_MAX) return sentences.length === 0 ? null : sentences;
  return [...sentences.slice(0, SENTENCES_MAX / 2), '…', ...sentences.slice(-SENTENCES_MAX / 2)];
}

/** The ballots through which a `prepares` step has climbed are told as one. */
function activitiesIn(said: readonly Said<Label>[], step: TraceStep): Activity[] {
  const answered = said.findIndex(({ label }) => label.is !== 'prepare' && !('how' in label && label.how === 'own'));
  const climb =
    step.type === 'prepare'
      ? said.slice(0, answered < 0 ? undefined : answered).filter(({ label }) => label.is === 'prepare')
      : [];
  const top = climb.length > 1 ? climb.at(-1)! : null;
  return said.slice(top === null ? 0 : said.indexOf(top)).map((one) => {
    const words = wordsOf(one.label);
    return { ...one, words: one === top ? ['time', `out until it begins ${words[1]}`] : words };
  });
}

function wordsOf(label: Label): Activity['words'] {
  switch (label.is) {
    case 'prepare':
      return ['begin', `ballot ${ballotText(label)}`];
    case 'promise':
      return ['promise', `${ballotText(label)}, reporting ${label.vote ? shownVote(label.vote) : 'no vote'}`];
    case 'accept':
      return ['propose', shownVote(label)];
    case 'accepted':
      return ['accept', shownVote(label)];
    case 'nack':
      return [
        'refuse',
        `${ballotText(label)}${label.promised ? `, having promised ${ballotText(label.promised)}` : ''}`,
      ];
    case 'learned':
      return ['learn', shownValue(label.value)];
  }
}

/** Tells of the labelled messages to which their receivers have said nothing. */
function quietActivities(view: ProgramView, said: readonly Said<Label>[], reactions: readonly Reaction[]): Activity[] {
  return reactions.flatMap(({ node, input, sent }) =>
    (input === null || sent.length > 0 ? [] : labelsOn(input)).flatMap((label): Activity[] => {
      const { is } = label;
      if (is === 'prepare' || is === 'accept')
        return [{ node, label, words: ['send', `no reply to ${is} ${ballotText(label)}`] }];
      if (said.some((one) => one.node === node && (one.label.is !== 'promise' || one.step?.type === 'prepare')))
        return [];
      const reply = {
        promise: `promise of ${ballotText(label)}`,
        accepted: `vote for ${shownVote(label)}`,
        nack: `refusal of ${ballotText(label)}`,
      }[is];
      return [
        {
          node,
          label,
          words: ['hear', `${input!.from === node ? 'its own' : `${view.name(input!.from)}’s`} ${reply}`],
        },
      ];
    }),
  );
}
