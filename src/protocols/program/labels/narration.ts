/** The clauses of a node's log that a program's labels allow, in the words of the built-in Paxos. */
import { alike, effectsOf, has, type NodeStep, type Wording } from '#protocols/kit/face/narrator.ts';
import { formatRank } from '#protocols/kit/votes/rank.ts';
import { excerpt } from '../json-text.ts';
import type { ProgramMessage } from '../messages.ts';
import type { OwnBallot } from './ballot.ts';
import { instanceText, labelIn, mainLabel, quotedValue, type BallotLabel, type Label } from './label.ts';
import { shownRank } from './shown-rank.ts';

type Step = NodeStep<ProgramMessage>;

const VALUE_SHOWN_MAX = 28;

const ballotOf = (own: OwnBallot): string => formatRank(shownRank(own));
const keyOf = ({ is, instance, ballot, value }: BallotLabel): string => JSON.stringify([is, instance, ballot, value]);
const topic = (is: string, { instance }: Label): string => `${is} ${JSON.stringify(instance)} `;

export const shownValue = (value = ''): string => excerpt(quotedValue(value), VALUE_SHOWN_MAX);

export function saidIn(step: Step): Label[] {
  return effectsOf(step, 'label').map(labelIn);
}

/** Promises, votes and nacks of one ballot share a line. */
export function labelTopic({ labels = [] }: ProgramMessage): string | null {
  const label = mainLabel(labels);
  return !label || label.is === 'prepare' || label.is === 'accept' ? null : topic(label.is, label) + label.ballot;
}

export function settledTopics(step: Step): string[] {
  const own = step.input.type === 'message' ? labelTopic(step.input.message) : null;
  // Later replies join the line that settles their topic, untold. So a step that merely counts must not settle it.
  return own !== null && saidIn(step).length + step.sent.length > 0 ? [own] : [];
}

/** @param slot the instance under which the line is listed, which then needs no naming; 0 for none */
export function labelClauses(step: Step, { who }: Wording, slot: number): { heard: string[]; said: string[] } {
  let named = slot > 0 ? String(slot) : null;
  function placed(text: string, label: Label): string {
    const place = label.instance === named ? '' : ` (${instanceText(label)})`;
    named = label.instance;
    return text + place;
  }
  const all = saidIn(step);
  const isAnswered = (request: BallotLabel): boolean =>
    (request.is === 'prepare' || request.is === 'accept') &&
    all.some((one) => one.is !== 'learned' && one.instance === request.instance && one.ballot === request.ballot);
  const heard = alike(
    step.heard.flatMap(({ from, message }) => (message.labels ?? []).map((label) => ({ from, message: label }))),
    (label) => (isAnswered(label) ? '' : keyOf(label)),
    (_, from, label) => {
      const [ballot, value] = [ballotOf(label), shownValue(label.value)];
      const texts = {
        prepare: `gets prepare ${ballot} from ${who(from)}`,
        promise: has('promise', `for ${ballot}`, from, who),
        accept: `gets accept ${ballot} for ${value} from ${who(from)}`,
        accepted: has('vote', `for ${value} in ${ballot}`, from, who),
        nack: `has been refused in ${ballot} by ${who(from)}`,
      };
      return placed(texts[label.is], label);
    },
  );
  const said = all.map((label) => {
    if (label.is === 'learned') return placed(`reports that ${shownValue(label.value)} is chosen`, label);
    const sent = step.sent.filter(({ message }) => message.labels?.some((one) => keyOf(one) === keyOf(label)));
    const to = new Set([...(label.how === 'own' ? [step.node] : []), ...sent.flatMap((one) => one.to)]);
    const action = actionText(label, label.how === 'saved' ? 'itself' : who([...to]));
    const source = label.inferred ? 'inferred: ' : label.how === 'saved' ? 'from before its crash: ' : '';
    return placed(source + action, label);
  });
  return { heard, said };
}

function actionText(label: BallotLabel, to: string): string {
  const { is, vote, promised } = label;
  const [ballot, value] = [ballotOf(label), shownValue(label.value)];
  switch (is) {
    case 'prepare':
      return to === 'all' ? `prepares ${ballot}` : `sends prepare ${ballot} to ${to}`;
    case 'promise':
      return `promises ${ballot} to ${to}${vote ? `, reporting a vote for ${shownValue(vote.value)} in ${ballotOf(vote)}` : ''}`;
    case 'accept':
      return `asks ${to} to accept ${value} in ${ballot}`;
    case 'accepted':
      return `accepts ${value} in ${ballot}${to === 'all' || to === 'itself' ? '' : `, and tells ${to}`}`;
    case 'nack':
      return `refuses ${ballot}${promised ? `: it has promised ${ballotOf(promised)}` : ''}`;
  }
}
