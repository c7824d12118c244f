/** Why a run could not tell whether every server recovered. */
export const doubts = {
  faults: 'that needs partitions, cuts or crashes',
  disk: 'a server whose disk has lost data may stay out on purpose',
  needed: 'the program does not serve with every majority even when it is healthy',
  reports: 'a wall-clock program must promptly report every server’s commit index for that',
  time: 'the round reached its limit first',
} as const;

/** `stuck` comes with a violation in the run's `found`. */
export type Recovery = 'recovered' | 'stuck' | keyof typeof doubts;
