/** Where nodes and words stand on the stage, as the page has laid them out: what is painted between them keeps clear of it. */
import { shifted, type Rect } from './geometry.ts';

const TAKEN = '.caption, .disc, .chip, .badge, .standing, .faults, .plate > *';
/** The page is asked again after so long, wall ms: it may have to lay itself out for that. */
const FRESH_MS = 150;

/** @returns what says where that is at a wall time, px */
export function takenRoomOf(stage: Element): (wall: number) => readonly Rect[] {
  let taken: readonly Rect[] = [];
  let at = -Infinity;
  return (wall) => {
    if (wall - at < FRESH_MS) return taken;
    at = wall;
    const { left, top } = stage.getBoundingClientRect();
    return (taken = [...stage.querySelectorAll(TAKEN)].map((element) => shifted(element.getBoundingClientRect(), -left, -top)));
  };
}
