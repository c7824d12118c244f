/** Follows two conflicting decisions back to their quorums. Without labels, it goes by which message caused which. */
import { secondsText } from '#cluster/checks/incident/incident.ts';
import { listText } from '#protocols/kit/face/listing.ts';
import { isClient, nameOf, type NodeId } from '#protocols/kit/protocol.ts';
import type { FindingRecording, RecordedStep } from './recording.ts';
import type { Account, TitledStep } from './steps.ts';

/** A decision reaches a server in at most this many messages from the step that counted its votes. */
const RELAYS_MAX = 2;

/** A broadcast, and the replies to it that a server had when it acted. */
interface Quorum {
  readonly broadcast: RecordedStep;
  readonly request: string;
  readonly reply: string;
  /** The step in which each member replied. */
  readonly members: ReadonlyMap<NodeId, RecordedStep>;
}

/** Returns null unless both decisions follow from the replies to a broadcast. @param decisions their events */
export function quorumAccount(recording: FindingRecording, decisions: readonly number[]): Account | null {
  const [first, second] = decisions
    .flatMap((seq) => {
      const decided = recording.stepAt(seq);
      const votes = votesBehind(recording, decided);
      return votes ? { decided: decided!, votes, promises: quorumAt(recording, votes.broadcast) } : [];
    })
    .sort((a, b) => a.votes.broadcast.event.seq - b.votes.broadcast.event.seq);
  if (first === undefined || second === undefined || first.votes.broadcast === second.votes.broadcast) return null;
  const [earlier, later] = [first.votes, second.promises ?? second.votes];
  const shared = [...earlier.members.keys()].filter((node) => later.members.has(node));
  // A proposer that is its own acceptor sends no reply that could be quoted.
  const witness = shared.find((node) => later.members.get(node) !== later.broadcast) ?? shared[0];
  const replyOf = ({ members, request, broadcast }: Quorum): TitledStep => [
    `The step for ${nameOf(broadcast.node)}’s ${request}`,
    members.get(witness!),
  ];
  const both = `quorums, of ${broadcastText(earlier)} and of ${broadcastText(later)}`;
  return {
    lines: [
      ...[first, second].flatMap(({ decided, promises, votes }) => [
        `${nameOf(decided.node)}’s decision of ${secondsText(decided.event.at)} goes back to:`,
        ...[promises, votes].flatMap((quorum) => (quorum ? `  ${quorumText(quorum)}` : [])),
      ]),
      witness === undefined
        ? `No server is in both ${both}.`
        : `${nameOf(witness)} is in both ${both}. Its replies should have prevented a second value.`,
    ],
    steps: [
      ...(witness === undefined ? [] : [earlier, later].map(replyOf).sort((a, b) => a[1]!.event.seq - b[1]!.event.seq)),
      ['The step that proposed the second value', second.votes.broadcast],
    ],
  };
}

function votesBehind(recording: FindingRecording, decided: RecordedStep | undefined): Quorum | null {
  for (let relays = 0, step = decided; step && relays <= RELAYS_MAX; relays++, step = step.input?.step) {
    const quorum = quorumAt(recording, step);
    if (quorum) return quorum;
  }
  return null;
}

function quorumAt({ steps }: FindingRecording, counted: RecordedStep): Quorum | null {
  const [reply, request] = [counted.input, counted.input?.step.input];
  if (!reply || !request || isClient(request.step.node)) return null;
  const broadcast = request.step;
  const receivers = broadcast.sent.flatMap(({ type, to }) => (type === request.type ? to : []));
  const members = new Map<NodeId, RecordedStep>(
    receivers.includes(broadcast.node) ? [] : [[broadcast.node, broadcast]],
  );
  for (const { node, event, input } of steps) {
    const isCounted = node === counted.node && event.seq <= counted.event.seq && input?.type === reply.type;
    if (isCounted && input.step.input?.step === broadcast) members.set(input.step.node, input.step);
  }
  return receivers.length > 1 && members.size > 1
    ? { broadcast, request: request.type, reply: reply.type, members }
    : null;
}

function broadcastText({ broadcast: { node, event }, request }: Quorum): string {
  return `${nameOf(node)}’s ${request} of ${secondsText(event.at)}`;
}

function quorumText(quorum: Quorum): string {
  const senders = [...quorum.members].flatMap(([node, step]) => (step === quorum.broadcast ? [] : node));
  const own = senders.length < quorum.members.size ? ` (${nameOf(quorum.broadcast.node)} sent itself none)` : '';
  const names = listText(senders.sort((a, b) => a - b).map(nameOf));
  return `${broadcastText(quorum)}, answered with ${quorum.reply} by ${names}${own}`;
}
