import { challengeWarnings } from '../challenge/slips.ts';

/** What teaching adds to the library. */
export const teaching = { challengeWarnings };
