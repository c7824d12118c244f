/** How long tests wait, ms. The limits only end what hangs: they are far beyond what a busy machine needs. */
import { breadth } from './breadth.ts';

export const TEST_MS = breadth(300_000, 900_000);
/** For one state, and so the longest that a failed assertion waits. */
export const STATE_MS = 30_000;
