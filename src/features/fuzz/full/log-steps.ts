/** Draws the steps of a replicated log: elections, replication and operations. */
import type { LogStep, OperateStep } from '#protocols/kit/log-steps.ts';
import { isClient } from '#protocols/kit/protocol.ts';
import type { HandView } from '#protocols/kit/trace.ts';
import { serverIn } from '#protocols/log-service/hand/standing.ts';
import { nextFloat, nextInteger, nextItem, shuffled, type Random } from '#util/random.ts';

/** Returns a step that is often possible. It changes no members, which is left to the caller's own faults. */
export function sampleLogStep(random: Random, view: HandView): LogStep {
  const servers = view.actors.filter((node) => !isClient(node));
  const leaders = servers.filter((node) => serverIn(view, node)?.role === 'leader');
  const chance = (share: number): boolean => nextFloat(random) < share;
  const isElection = leaders.length === 0 || chance(0.25);
  const node = nextItem(random, isElection || chance(0.05) ? servers : leaders);
  const others = shuffled(random, servers).filter((one) => one !== node);
  const to = !chance(0.15) && { to: others.slice(0, nextInteger(random, 1, Math.max(1, others.length))) };
  const { round = 1, last = 0 } = serverIn(view, node) ?? {};
  if (isElection)
    return { type: 'ask-votes', node, ...to, ...(chance(0.2) && { round: round + nextInteger(random, 0, 2) }) };
  if (last > 0 && chance(0.55))
    return {
      type: 'replicate',
      node,
      ...to,
      ...(chance(0.4) && { index: nextInteger(random, Math.max(1, last - 3), last) }),
    };
  const put = { type: 'put', key: 'x', value: `hand${nextInteger(random, 1, 9999)}` };
  return {
    type: 'operate',
    node,
    operation: nextItem<OperateStep['operation']>(random, [put, put, { type: 'get', key: 'x' }, { type: 'begin' }]),
  };
}
