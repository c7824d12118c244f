import type { Reality } from '#cluster/checks/reality/verdict.ts';
import type { Gap } from './verdict.ts';

/**
 * Returns the known differences for which a run with `like` gives no figures.
 * @param title that of the cluster, if there are several
 */
export function imitationGaps(reality: Reality | undefined, title?: string): Gap[] {
  return (reality?.unimitated ?? []).map((text) => ({
    text: `${title === undefined || title === reality!.system ? '' : `${title}: `}${text}, which Synod does not imitate`,
    requirement: 'requireComplete',
  }));
}
