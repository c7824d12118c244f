/** The bundle whose work work-counter.mjs counts. */
export { play, usesOfSaved } from '../../bench/growth/uses.ts';
export { workloads } from '../../bench/growth/workloads.ts';
