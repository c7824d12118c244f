import type { Reality } from '#cluster/checks/reality/verdict.ts';
import type { Gap } from './verdict.ts';

/** Returns the known differences for which a run with `like` gives no figures. */
export function imitationGaps(reality: Reality | undefined): Gap[] {
  return (reality?.unimitated ?? []).map((text) => ({
    text: `figures are missing, because Synod does not imitate that ${text}`,
    requirement: 'requireComplete',
  }));
}
