import type { ViolationWorld } from '#cluster/world/world.ts';
import { violationText } from '#protocols/violation-text.ts';
import { capital } from '#util/format.ts';
import { slotWord } from '#view/model/words.ts';
import { countText } from '#view/model/moment-text.ts';
import { useRun } from '../../stores/run.ts';
import { usePlaces } from '../../stores/time/places.ts';

/** Returns a formatter for a violation's location: `slot 2 · 3.201 s · event 214`. */
export function useViolationLocationText(): (violation: ViolationWorld) => string {
  const run = useRun();
  const places = usePlaces();
  return ({ slot, at, seq }) => {
    const where = slot === 0 ? '' : `${slotWord(run.protocol)} ${slot} · `;
    return `${where}${places.ofEvent({ at, seq })} · event ${countText(seq + 1)}`;
  };
}

/** Formats the conflicting facts as a sentence. A leading node name is not capitalised. */
export function factsText({ text }: Pick<ViolationWorld, 'text'>): string {
  return `${capital(violationText(text))}.`;
}
