/**
 * On paper, `B sends AppendEntries to A` copies B's log. As a step, it delivers the oldest such message and no reply.
 * This finds such a line in an answer, and tries the step that does the whole exchange in its place.
 */
import type { PlayedStep } from '#cluster/world/world-types.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { namer, type MessageStep, type TraceStep } from '#protocols/kit/trace.ts';
import { lineText } from '#scenario/trace/text.ts';
import { playedSteps } from '#cluster/inline/played-steps.ts';
import { WORK_MAX } from './judge.ts';
import { playAnswer, type PlayedAnswer } from './play-answer.ts';
import type { ChallengeAnswer } from './read-answer.ts';
import type { ChallengeSetup } from './setup.ts';

/** Each trial plays the answer again. */
const TRIALS_MAX = 5;

interface Intent {
  readonly step: TraceStep;
  readonly isMet: (after: PlayedStep) => boolean;
  /** What the delivery lacks, and what `step` does. */
  readonly lack: string;
  readonly effect: string;
}

/** Describes the first delivery that did less than its words say, unless later steps made up for it. */
export function* shortDelivery(
  { header, workMax = WORK_MAX }: ChallengeSetup,
  answer: ChallengeAnswer,
  { run, end, lineEnds }: PlayedAnswer,
): Generator<void, string | null> {
  const lines = answer.lines?.slice(0, lineEnds.length) ?? [];
  let steps: readonly PlayedStep[] | undefined;
  let trials = 0;
  for (const [index, { command, where }] of lines.entries()) {
    if (command === 'wait' || command.type !== 'step' || command.step.type !== 'deliver') continue;
    steps ??= (yield* playedSteps(run, end)).steps;
    const place = steps.findLastIndex(({ seq }) => seq < lineEnds[index]!);
    const played = steps[place];
    const intent = played && intentOf(command.step, played, namer(header.names));
    if (!intent || steps.slice(place).some(intent.isMet)) continue;
    if (++trials > TRIALS_MAX) break;
    const meant = { command: { type: 'step' as const, step: intent.step }, where };
    const trial = yield* playAnswer(
      header,
      { ...answer, lines: [...lines.slice(0, index), meant], until: null },
      workMax,
    );
    const after = (yield* playedSteps(trial.run, trial.end)).steps.at(-1);
    const { message } = command.step;
    const arrivals = ({ messages }: PlayedStep) =>
      messages.filter(({ fate, label }) => fate === 'arrived' && label === message);
    if (trial.obstacle !== null || after === undefined || !intent.isMet(after)) continue;
    const delivered = [...new Set(arrivals(played).map(({ text }) => `“${text}”`))].join(' and ');
    if (delivered !== '' && arrivals(after).length > 0)
      return `${where} delivered only the waiting ${delivered}, ${intent.lack}. “${lineText(meant, header)}” ${intent.effect}`;
  }
  return null;
}

function intentOf({ from, to }: MessageStep, played: PlayedStep, name: (node: NodeId) => string): Intent | null {
  const serverIn = ({ servers }: PlayedStep, id: NodeId | undefined) => servers.find(({ node }) => node === id);
  const sender = serverIn(played, from[0]);
  if (sender === undefined || from.length > 1) return null;
  const { node, role, entries } = sender;
  if (role === 'candidate' || role === 'pre-candidate')
    return {
      step: { type: 'ask-votes', node, to },
      isMet: (after) => serverIn(after, node)?.role === 'leader',
      lack: 'and no reply',
      effect: `would make ${name(node)} the leader`,
    };
  const last = entries.at(-1);
  if (role !== 'leader' || last === undefined) return null;
  const hasLast = (after: PlayedStep, peer: NodeId) =>
    serverIn(after, peer)?.entries.some(({ slot, value }) => slot === last.slot && value === last.value);
  const lacking = to.filter((peer) => !hasLast(played, peer));
  if (lacking.length === 0) return null;
  return {
    step: { type: 'replicate', node, to },
    isMet: (after) => lacking.some((peer) => hasLast(after, peer)),
    lack: `which left ${lacking.map(name).join(' and ')} without entry ${last.slot}`,
    effect: 'would copy it',
  };
}
