/** By hand, the cells of the *Ballots* table are the controls. This finds the steps that a cell offers. */
import { stepForPacket, whyNotStep } from '#cluster/world/by-hand/world-view.ts';
import type { World } from '#cluster/world/world.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { STEP_SLOT_DEFAULT, type TraceStep } from '#protocols/kit/trace.ts';
import { kitNamed } from '#protocols/kits.ts';
import { AttemptList } from '#view/model/attempt-list.ts';
import type { AttemptFacts } from '#view/model/attempts.ts';
import { faceIn } from '#view/model/cluster.ts';
import { votersOf } from '#view/model/voters.ts';
import { messagesIn } from '#cluster/world/by-hand/world-messages.ts';
import type { CellSubject } from './words.ts';

export interface CellOffer {
  readonly title: string;
  readonly step: TraceStep;
}

export interface CellOffers {
  /** What a click does. */
  readonly click: CellOffer | null;
  /** The cell's menu, which begins with `click`. */
  readonly menu: readonly CellOffer[];
}

export type StepFilter = (step: TraceStep) => boolean;

export function allowedOffers({ click, menu }: CellOffers, allows: StepFilter): CellOffers {
  return { click: click !== null && allows(click.step) ? click : null, menu: menu.filter(({ step }) => allows(step)) };
}

/** An attempt whose phase 2 the user can begin by a click on one of these voters, at once or once it is `isReady`. */
export interface UnsentPhase {
  readonly id: number;
  readonly voters: readonly NodeId[];
  readonly isReady: boolean;
}

export function isControl(world: World): boolean {
  return world.byHand && kitNamed(world.protocol).hand?.phases !== undefined;
}

/** Returns the step that sends a prepare or an accept to an acceptor, or delivers the one that waits. */
function phaseStep(slot: number, { facts, phase, voter }: CellSubject, isLatest: boolean): TraceStep {
  const { node, round } = facts.rank;
  const where = { to: [voter], ...(slot !== STEP_SLOT_DEFAULT && { slot }) };
  if (phase === 1) return { type: 'prepare', node, round, ...where };
  return { type: 'accept', node, ...(!isLatest && { round }), ...where };
}

const latestOf = (attempts: AttemptList, proposer: NodeId): AttemptFacts | undefined =>
  attempts.at(attempts.latest(proposer));

/** @param shown those of the attempts that have room for a button */
export function unsentPhases(
  world: World,
  slot: number,
  attempts: AttemptList,
  shown: readonly AttemptFacts[],
  allows: StepFilter,
): UnsentPhase[] {
  if (!isControl(world)) return [];
  const voters = votersOf(world);
  return shown.flatMap((facts) => {
    if (facts.value !== null || facts.isGiven || isSuperseded(attempts, facts)) return [];
    const step = phaseStep(slot, { facts, phase: 2, voter: voters[0]! }, false);
    if (!allows(step)) return [];
    const isReady = whyNotStep(world, step) === null;
    return isReady || latestOf(attempts, facts.rank.node) === facts ? { id: facts.id, voters, isReady } : [];
  });
}

/** Whether the proposer has used the same ballot again, so that a step that names it means the later use. */
function isSuperseded(attempts: AttemptList, { id, rank }: AttemptFacts): boolean {
  return attempts.inRank(rank).some((index) => attempts.at(index)!.id > id);
}

export function cellOffers(world: World, slot: number, subject: CellSubject): CellOffers {
  const { facts, phase, voter } = subject;
  if (!isControl(world) || !votersOf(world).includes(voter)) return { click: null, menu: [] };
  const inRound = messagesIn(world).select(null, null, { round: facts.rank.round, slot });
  const waiting = (type: string) =>
    inRound
      .map(({ packet }) => world.packets.get(packet)!)
      .find(({ packet, held }) => {
        const { message, place } = world.attempts!.packets.get(packet) ?? {};
        return (
          held && message?.type === type && place?.id === facts.id && place.phase === phase && place.voter === voter
        );
      });
  const [request, promise] = [waiting('request'), waiting('promise')];
  const name = faceIn(world).phases!.requests[phase - 1]!;
  const attempts = new AttemptList(world, slot);
  const isNamed = !isSuperseded(attempts, facts);
  const step = phaseStep(slot, subject, latestOf(attempts, facts.rank.node)?.id === facts.id);
  const others = (packet: NonNullable<typeof request>, what: string): CellOffer[] => [
    { title: `Drop the ${what}`, step: stepForPacket(world, packet, 'drop') },
    { title: `Duplicate the ${what}`, step: stepForPacket(world, packet, 'duplicate') },
  ];
  const menu: CellOffer[] = [];
  if (promise !== undefined)
    menu.push(
      { title: 'Deliver the promise', step: stepForPacket(world, promise, 'deliver') },
      ...others(promise, 'promise'),
    );
  if (request !== undefined) {
    const alone = stepForPacket(world, request, 'deliver');
    menu.push({ title: `Deliver the ${name}`, step: isNamed ? step : alone });
    // The replies of phase 2 always wait.
    if (phase === 1 && isNamed) menu.push({ title: 'Deliver it, and hold back the reply', step: alone });
    menu.push(...others(request, name));
  }
  if (menu.length > 0 || !isNamed || facts.isGiven) return { click: menu[0] ?? null, menu };
  const cell = facts.cells[phase - 1]![voter];
  const isFirst = cell === undefined;
  const send = { title: `Send the ${name}${isFirst ? '' : ' again'}`, step };
  // A request that TCP keeps behind a cut still has its button. The step then says why nothing arrives.
  return { click: isFirst || cell.state === 'flying' ? send : null, menu: [send] };
}
