/** Says what a step has changed in a replicated log, and by which rule. */
import { slotWord } from '#protocols/kit/face/face.ts';
import { isLogStep, type ServerLog } from '#protocols/kit/log-steps.ts';
import { isClient, type NodeId } from '#protocols/kit/protocol.ts';
import type { TraceStep } from '#protocols/kit/trace.ts';
import { kitNamed } from '#protocols/kits.ts';
import { isInReach, peersOf } from '#protocols/log-service/hand/moves.ts';
import { serverIn } from '#protocols/log-service/hand/standing.ts';
import type { Redirect } from '#protocols/log-service/messages/client-messages.ts';
import type { OpenStep, World } from '../../world-types.ts';
import { standingOf } from '#cluster/by-hand/standings.ts';
import { retold } from '#util/marked-names.ts';
import { handViewOf } from '../world-view.ts';
import { lastVotes, voteSentences } from './elections.ts';
import { changeSentences, commitSentences, unchangedPredicates } from './entries.ts';
import {
  conjugated,
  conjugatedWithReason,
  predicateSentences,
  type Predicate,
  type OutcomeContext,
} from './context.ts';

/** Returns `null` unless the protocol keeps a replicated log. */
export function logOutcome(world: World, step: TraceStep, open: OpenStep, servers: readonly ServerLog[]) {
  const { machine, face, hand } = kitNamed(world.protocol);
  if (hand?.log === undefined) return null;
  const slot = slotWord(face, machine);
  const context: OutcomeContext = {
    world,
    step,
    open,
    servers,
    face,
    log: hand.log,
    view: handViewOf(world),
    before: { standing: (node) => standingOf(open.standings, node).held },
    reactions: open.reactions,
    hasEntries: machine.votes!.log !== undefined,
    slotWords: face.words.slot ?? [slot, `${slot}s`],
  };
  const changes = [
    ...requestSentences(context),
    ...predicateSentences(context, peerPredicates(context)),
    ...voteSentences(context),
    ...new Set(open.facts.map(retold)),
    ...predicateSentences(context, rolePredicates(context)),
    ...changeSentences(context),
  ];
  const results = [
    ...commitSentences(context),
    ...new Set(open.consequences.map(retold)),
    ...open.replies.map(retold),
    ...waitingAnswerSentences(context),
    ...openRequestSentences(context),
  ];
  return { sentences: { changes, results }, votes: lastVotes(context) };
}

function requestSentences({ step, view, open, reactions }: OutcomeContext): string[] {
  if (step.type !== 'operate') return [];
  const client = reactions.find(({ node, sent }) => isClient(node) && sent.length > 0)?.node;
  if (client === undefined) return [];
  const server = view.name(step.node);
  const wasNear = open.groups.some((group) => group.includes(client) && group.includes(step.node));
  return [`${view.name(client)} ${wasNear ? `asks ${server}` : `goes to the side of ${server}, and asks it`}.`];
}

/** The answer to `proposes` does not arrive by itself. Steps that list what is sent show it already. */
function waitingAnswerSentences({ world, step, view, reactions }: OutcomeContext): string[] {
  if (!isLogStep(step) && step.type !== 'talk') return [];
  const sentences = reactions
    .flatMap(({ sent }) => sent)
    .filter(({ label, packet }) => label === 'response' && world.packets.get(packet)?.held)
    .map(({ from, to }) => `An answer waits for "deliver response from ${view.name(from)} to ${view.name(to)}".`);
  return [...new Set(sentences)];
}

function openRequestSentences({ step, view, open, reactions }: OutcomeContext): string[] {
  const redirects = reactions.flatMap(({ node, input }) => {
    const message = input?.label === 'redirect' ? (input.message as Redirect | null) : null;
    return message === null ? [] : `${view.name(input!.from)} turns ${view.name(node)} away with "${message.why}".`;
  });
  if (!isLogStep(step) || !('operation' in step || 'member' in step) || open.replies.length > 0) return redirects;
  const name = view.name(step.node);
  const sent = reactions.flatMap((one) => (one.node === step.node ? one.sent : []));
  const passed = sent.find(({ label }) => label === 'request' || label === 'change');
  if (passed === undefined) return [...redirects, 'There is no answer yet.'];
  const leader = view.name(passed.to);
  return [`${name} forwards it to ${leader}. It waits for "deliver ${passed.label} from ${name} to ${leader}".`];
}

/** Says who rejects the leader's entries, and whom a step does not reach or change. */
function peerPredicates(context: OutcomeContext): Predicate[] {
  const { step, view, reactions, log } = context;
  const rejections = new Map<NodeId, Predicate>();
  const rejected = new Map<NodeId, { readonly label: string; readonly from: NodeId }>();
  for (const reaction of step.type === 'ask-votes' || step.type === 'elect' ? [] : reactions) {
    const { node, input } = reaction;
    if (input === null) continue;
    const [why, last] = [log.rejection(reaction), rejected.get(node)];
    if (why) {
      rejections.set(
        node,
        conjugatedWithReason(node, 'reject', ` the ${input.label} of ${view.name(input.from)}`, why),
      );
      rejected.set(node, input);
    }
    // The leader has gone back far enough since.
    else if (reaction.sent.length > 0 && last?.label === input.label && last.from === input.from)
      rejections.delete(node);
  }
  if (step.type !== 'ask-votes' && step.type !== 'elect' && step.type !== 'replicate') return [...rejections.values()];
  const peers = peersOf(view, step);
  const near = peers.filter((peer) => isInReach(view, step.node, peer));
  const far = peers.flatMap((peer): Predicate[] => {
    if (near.includes(peer)) return view.isOpen(peer, step.node) ? [] : [[peer, 'cannot answer', 'cannot answer']];
    // It was reached, and the step's results tell of its crash.
    if (reactions.some(({ node, isCutShort }) => node === peer && isCutShort)) return [];
    const state = view.isUp(peer) ? (view.isFrozen(peer) ? 'frozen' : `cut off from ${view.name(step.node)}`) : 'down';
    return [[peer, `is ${state}`, `are ${state}`]];
  });
  const quiet = near.filter((peer) => !rejections.has(peer));
  const unchanged = step.type === 'replicate' ? unchangedPredicates(context, step.node, quiet, step.index) : [];
  return [...far, ...rejections.values(), ...unchanged];
}

/** Tells the changes of mind that send no message of their own. */
function rolePredicates({ step, view, before, servers, log }: OutcomeContext): Predicate[] {
  return servers.flatMap(({ node }): Predicate[] => {
    const [own, old] = [serverIn(view, node), serverIn(before, node)];
    if (own === undefined || old === undefined || own.role !== 'follower') return [];
    if (step.type === 'timeout' && old.isLeased && !own.isLeased)
      return [conjugated(node, 'end', ' the lease that it granted')];
    if (step.type === 'timeout' && old.trusts && !own.trusts)
      return [conjugated(node, 'stop', ' waiting for a leader, and may now support a candidate')];
    const isNews = log.candidateWord !== undefined && own.leader !== null && own.leader !== old.leader;
    return isNews ? [conjugated(node, 'follow', ` ${view.name(own.leader!)}`)] : [];
  });
}
