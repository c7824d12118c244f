/** Describes a safety failure (two values chosen in one slot) in the protocol's own terms. */
import type { SessionInfo } from '#cluster/events/frames.ts';
import { chosenValues } from '#cluster/world/credits.ts';
import type { ChosenWorld, ViolationWorld, World } from '#cluster/world/world.ts';
import { clientHarms, isHarm } from '#protocols/kit/proofs/harm.ts';
import type { AnyProtocol } from '#protocols/kit/protocol.ts';
import { faceOf, protocolNamed } from '#protocols/kits.ts';
import { capital } from '#util/format.ts';
import { breachHeadline } from '#cluster/world/violations.ts';
import { chosenWord, isBrief, slotWord } from '../words.ts';

export { isHarm };

type Named = Pick<AnyProtocol, 'name' | 'slotName' | 'clients'>;
/**
 * The name of the check that detects disagreement. It comes from the session, because the stage does not load the
 * checkers.
 */
type SessionProofs = Pick<SessionInfo['proven'], 'disaster'>;

/**
 * Returns the parts of the phrase. `what` is a noun phrase such as `two values`, and `where` is a suffix for protocols
 * that decide many slots.
 */
function partsOf(protocol: Named): { readonly what: string; readonly where: string } {
  const { words } = faceOf(protocol);
  if (words.rank === '') return { what: 'two outcomes', where: '' };
  return { what: `two ${chosenWord(protocol, 2)}`, where: protocol.clients > 0 ? ' in one place' : '' };
}

export function disasterTitle(protocol: Named): string {
  const { what, where } = partsOf(protocol);
  return `${capital(what)} ${faceOf(protocol).words.chosen}${where}`;
}

/** Says what broke, in a short sentence without a full stop. */
export function breachText(
  world: Pick<World, 'protocol' | 'chosen'>,
  { disaster }: SessionProofs,
  { check, slot, text }: Pick<ViolationWorld, 'check' | 'slot' | 'text'>,
): string {
  const protocol = protocolNamed(world.protocol);
  const { words, outcome } = faceOf(protocol);
  const place = `${slotWord(protocol)} ${slot}`;
  if (check === disaster) {
    const chosen = world.chosen.get(slot);
    const [one, other] = chosen === undefined ? [] : chosenValues(chosen);
    if (other === undefined) return `Nodes disagree about ${place}`;
    if (outcome !== undefined) return `${capital(place)} is both ${outcome(one!).fate} and ${outcome(other).fate}`;
    return isBrief(one!) && isBrief(other)
      ? `Both ${one} and ${other} are ${words.chosen} in ${place}`
      : `${capital(place)} is ${words.chosen} twice, with different values`;
  }
  return breachHeadline(protocol, { check, slot, text });
}

/**
 * Describes what a violation means for users of the service.
 * @param steps the number of steps until two values can be chosen; 0 if unknown
 */
export function consequenceOf(
  protocol: Named,
  { disaster }: SessionProofs,
  check: string,
  steps: number,
  slot?: ChosenWorld,
): string {
  if (clientHarms[check] !== undefined) return clientHarms[check].headline;
  const { what, where } = partsOf(protocol);
  const { chosen } = faceOf(protocol).words;
  const subject = capital(what);
  // The check also fails if a node learns a value that no quorum has chosen.
  if (check === disaster && slot !== undefined && chosenValues(slot).length < 2) return 'Nodes disagree';
  if (check === disaster) return `${subject} are ${chosen}${where}`;
  if (steps > 0) return `${subject} can be ${chosen}${where}, ${steps} ${steps === 1 ? 'step' : 'steps'} later`;
  return `${subject} may end up ${chosen}${where}`;
}
