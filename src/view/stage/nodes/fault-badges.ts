import type { NodeCard } from './cards.ts';
import type { NodeForm } from '../layout/look.ts';

interface FaultBadge {
  readonly state?: 'frozen' | 'saving';
  readonly text: string;
  readonly unsafe: boolean;
}

const BADGES_MAX: Record<NodeForm, number> = { full: 2, medium: 1, small: 1, tiny: 1 };

/** Returns the badges, most important first. The last one that fits gets a `+` if more are hidden. */
export function faultBadges(
  card: Pick<NodeCard, 'frozen' | 'saving' | 'faults'>,
  form: NodeForm,
): readonly FaultBadge[] {
  const states = (['frozen', 'saving'] as const)
    .filter((state) => card[state])
    .map((state) => ({ state, text: '', unsafe: false }));
  // On the smallest disc, a badge shows only the fault's symbol, without the factor that follows it.
  const lettered = card.faults.map(({ badge, unsafe }) => ({
    text: form === 'tiny' ? badge.replace(/\d.*/, '') : badge,
    unsafe,
  }));
  const all: FaultBadge[] = [...states, ...lettered.sort((a, b) => Number(b.unsafe) - Number(a.unsafe))];
  const rest = all.splice(BADGES_MAX[form] - 1);
  const [last] = rest;
  if (last === undefined) return all;
  // A node waits for its disk only if it has the slow-disk fault, so the waiting badge stands for that fault too.
  const told = last.state === 'saving' ? 2 : 1;
  return [
    ...all,
    { ...last, text: rest.length > told ? `${last.text}+` : last.text, unsafe: rest.some(({ unsafe }) => unsafe) },
  ];
}
