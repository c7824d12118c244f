/** Tells what a step does beyond carrying a ballot's messages, so that a challenge can forbid it. */
import { isObstacle } from '#protocols/kit/obstacle.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { stepValueText, type AcceptStep, type PrepareStep, type StepExtra } from '#protocols/kit/trace.ts';
import { formatBallot } from '../../paxos-family/ballot.ts';
import type { PaxosRequest } from '../machine/config.ts';
import { ballotIn, latestBallot, type PaxosView } from './ballots.ts';
import { plan } from './plan.ts';

export function extras(view: PaxosView, step: PrepareStep | AcceptStep): StepExtra[] {
  const actions = plan(view, step);
  if (isObstacle(actions)) return [];
  return actions.flatMap((action) =>
    action.type === 'ask' ? (extraOf(view, step, action.node, action.request as PaxosRequest) ?? []) : [],
  );
}

function extraOf(
  view: PaxosView,
  step: PrepareStep | AcceptStep,
  node: NodeId,
  request: PaxosRequest,
): StepExtra | null {
  if (!('round' in request) || request.round === undefined) return null;
  const { instance, round } = request;
  const [name, ballot] = [view.name(node), formatBallot({ round, node })];
  const held = ballotIn(view.standing(node), instance, round);
  if (held === undefined) {
    const latest = latestBallot(view.standing(node), instance);
    if (latest === undefined) return { type: 'value', text: `${name} has no ballot under way` };
    const text = `${name} is at ballot ${formatBallot({ round: latest.round, node })}, and ${ballot} would be a new one`;
    return { type: request.type === 'propose' ? 'value' : 'rank', text };
  }
  if (request.type === 'propose') {
    // A ballot that was begun without a value gets a default one, which the player does not pick.
    if (step.value === undefined) return null;
    return { type: 'value', text: `${name} was not asked for ${stepValueText(request.value)}` };
  }
  // While time passes, a node's own acceptor answers at once, so naming it again is harmless. So is a known promise.
  const isNews = (to: NodeId) => to !== node && !(request.type === 'prepare' && held.promises.includes(to));
  const again = request.to.find(isNews);
  if (again === undefined) return null;
  return { type: 'resend', text: `no ${request.type} of ballot ${ballot} is on its way to ${view.name(again)}` };
}
