/** Synod as a library (docs/commands.md#the-library). Every name here must keep working in later versions. */
export { checkHistory } from './check-history.cjs';
export { startCluster } from './cluster.cjs';
export { SynodError } from './error.cjs';
export { runScenario } from './run-scenario.cjs';
export { sweepScenario } from './sweep-scenario.cjs';
export { testProgram } from './test-program.cjs';
export type { Cluster, ClusterOptions, Command, HistoryOptions, HistoryResult, RepeatOptions, RepeatResult, RunEvent, RunOptions, RunResult, SaveOptions, Source, SweepOptions, SweepResult, TestOptions, TestResult, } from './types.cjs';
