/** The messages that the window and the main process exchange, and their payloads. */
export * from './checks.ts';
export * from './compare.ts';
export * from './contract.ts';
export type { JobState, SweepSetup } from './experiments.ts';
export { exportFormats, type ExportFormat } from './exports.ts';
export * from './futures.ts';
export * from './lab.ts';
export * from './learn.ts';
export * from './log.ts';
export type { KnownProgram } from './programs.ts';
