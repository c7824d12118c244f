/** Recognises a challenge in which leaving By hand could only lose the attempt. */
import { latencyMin } from '#cluster/network/settings.ts';
import type { RunHeader } from '#cluster/setup/run.ts';
import { TRACE_UNTIL } from '#protocols/kit/trace.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { readGoal, type Goal } from './challenge.ts';
import { ConditionError } from '../expectations/conditions.ts';

/** Whether the challenge opens By hand, ends before a packet could arrive by itself, and has no goal that needs time. */
export function isByHandOnly({ challenge, script = [], network, protocol, nodes, clients, names }: RunHeader): boolean {
  if (challenge === undefined) return false;
  const switches = script.flatMap(({ command }) => (command.type === 'by-hand' ? [command.on] : []));
  if (switches.at(-1) !== true) return false;
  const kinds: readonly string[] = [...challenge.moves, ...script.map(({ command }) => command.type)];
  const mayGetFaster = kinds.includes('network') || kinds.includes('link');
  if (challenge.until > TRACE_UNTIL && (mayGetFaster || challenge.until > latencyMin(network))) return false;
  const vocabulary = { protocol: protocolNamed(protocol), nodes, clients, ...(names && { names }) };
  try {
    return !challenge.goal.some((text) => needsTime(readGoal(text, vocabulary)));
  } catch (error) {
    // The judge reports a goal that it cannot read.
    if (error instanceof ConditionError) return false;
    throw error;
  }
}

/** That something does not happen, or not too often, is certain only at the time limit. */
function needsTime(goal: Goal): boolean {
  return 'subject' in goal && goal.subject.type === 'occurs' && goal.subject.max !== null;
}
