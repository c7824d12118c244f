export const AXES_MAX = 2;
/** The maximum number of values per setting. */
export const VALUES_MAX = 50;
/** The maximum number of points: value combinations times clusters. */
export const POINTS_MAX = 400;
/** The maximum number of runs: points times seeds. */
export const RUNS_MAX = 250_000;
export const SEEDS_DEFAULT = 30;
/** Length of a run whose scenario names none, µs. */
export const UNTIL_DEFAULT = 60_000_000;
