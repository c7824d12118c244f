/** The limits of the course's tester that concern a whole cluster. labrpc/course.go checks those of one peer. */

/** The counts are for three peers on a reliable network. */
export const courseLimits = { electionSeconds: 5, electionCalls: 30, idleCallsPerSecond: 60 } as const;

export const uncheckedDemands: readonly string[] = [
  'The course also limits the calls and bytes per entry, some agreements to 2 s, and each test to 120 s of real time.',
  'The course also calls Kill, and demands that a minority elects nobody and that 10 s suffice while calls are still lost.',
];

export const LENIENT_ORDER =
  'The lab looks like one of 2021 or earlier, so applyCh may repeat an index. With snapshots, later testers reject that.';
