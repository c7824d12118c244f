/** Counts a player's moves. The count depends on what was done, and not on how clicks were joined into lines. */
import type { Cluster } from '#cluster/state/cluster.ts';
import type { Command } from '#cluster/commands/commands.ts';
import type { RunEvent } from '#cluster/events/events.ts';
import { handViewIn, heldPackets } from '#cluster/by-hand/cluster-view.ts';
import { joinedStep } from '#cluster/world/by-hand/join.ts';
import { directionsOfStep } from '#cluster/by-hand/link-step.ts';
import { planStep } from '#cluster/by-hand/plan-step.ts';
import { directionKey, type Direction } from '#cluster/network/topology.ts';
import { directionsBetween } from '#cluster/network/link-ends.ts';
import { ENGINE_STEP_RULES } from '#protocols/kit/engine.ts';
import { isObstacle } from '#protocols/kit/obstacle.ts';
import type { LinkStep, MessageStep, TraceStep } from '#protocols/kit/trace.ts';
import { kitNamed } from '#protocols/kits.ts';

export class MoveCount {
  total = 0;
  /** The directions that the player has cut. Those of the set-up earn no discount. */
  readonly #cutDirections = new Set<number>();
  /** The line that the next step may continue for free. */
  #line: TraceStep | null = null;

  take(event: RunEvent): void {
    if (event.type === 'mend')
      for (const { from, to } of event.links) this.#cutDirections.delete(directionKey(from, to));
  }

  /** Call before a command runs. @returns the function that counts it, given the events that it caused */
  begin(cluster: Cluster, command: Command): (events: readonly RunEvent[]) => void {
    const cost = this.#costOf(cluster, command);
    // A step has only begun when it is counted, so no event tells of its cut yet.
    const isCutStep = command.type === 'step' && command.step.type === 'cut';
    const named = isCutStep ? directionsOfStep(command.step as LinkStep) : [];
    const fresh = named.filter(({ from, to }) => !cluster.router.reach.isCut(from, to));
    return (events) => {
      const isCut = isCutStep || command.type === 'cut' || command.type === 'cut-pattern';
      const links = isCutStep ? fresh : events.flatMap((event) => (event.type === 'cut' ? event.links : []));
      this.total += isCut ? this.#costOfCut(links) : cost;
    };
  }

  #costOf(cluster: Cluster, command: Command): number {
    // A par counts directions, however many of them one command names.
    const cost = command.type === 'link' ? directionsBetween(command, cluster.actors).length : 1;
    if (cluster.header.engine < ENGINE_STEP_RULES) return cost;
    const isByHand = cluster.hand !== null;
    if (isByHand && command.type === 'step') return this.#costOfStep(cluster, command.step);
    this.#line = null;
    // Ending a hold By hand moves no message.
    return command.type === 'by-hand' || (isByHand && command.type === 'hold' && !command.on) ? 0 : cost;
  }

  /** A fault costs what its commands would, so that a par holds By hand too. */
  #costOfStep(cluster: Cluster, written: TraceStep): number {
    if (onlyStates(cluster, written)) return 0;
    const step = inOneSpelling(cluster, written);
    const joined = this.#line && (continuesLogStep(this.#line, step) ? step : joinedStep(this.#line, step));
    this.#line = joined ?? step;
    if (step.type === 'crash' || step.type === 'restart') return step.nodes.length;
    if (step.type === 'drop' || step.type === 'duplicate') return messagesNamed(cluster, step);
    if (step.type === 'drop-all') return heldPackets(cluster).length;
    return joined === null ? 1 : 0;
  }

  /** One move per link, even if the player cuts its two directions separately. */
  #costOfCut(directions: readonly Direction[]): number {
    let links = 0;
    for (const { from, to } of directions) {
      if (!this.#cutDirections.has(directionKey(to, from))) links++;
      this.#cutDirections.add(directionKey(from, to));
    }
    return links;
  }
}

/** A server of a replicated log sends itself nothing, although a step may name it as a receiver. */
function messagesNamed({ protocol }: Cluster, { from, to }: MessageStep): number {
  const isLog = kitNamed(protocol.name).hand?.log !== undefined;
  return from.length * to.length - (isLog ? from.filter((node) => to.includes(node)).length : 0);
}

/** One line can stand for a click on each voter, or on each entry of each follower. */
function continuesLogStep(last: TraceStep, next: TraceStep): boolean {
  return (last.type === 'ask-votes' || last.type === 'replicate') && next.type === last.type && next.node === last.node;
}

/** Whether a step states an outcome, and delivers no reply. */
function onlyStates(cluster: Cluster, step: TraceStep): boolean {
  if (step.type !== 'replied' && step.type !== 'chosen') return false;
  const plan = planStep(cluster.protocol, handViewIn(cluster), step);
  return isObstacle(plan) || plan.length === 0;
}

/** Evens out a step's optional words, so that they do not decide what joins. */
function inOneSpelling(cluster: Cluster, step: TraceStep): TraceStep {
  if (step.type === 'elect') return { ...step, type: 'ask-votes' };
  if (step.type === 'deliver') return { type: step.type, message: step.message, from: step.from, to: step.to };
  if (step.type !== 'prepare' && step.type !== 'accept') return step;
  const { value: _value, ...rest } = step;
  const latest = kitNamed(cluster.protocol.name).hand?.phases?.lastRound(handViewIn(cluster).standing(step.node));
  return { ...rest, round: step.round ?? latest ?? 0 };
}
