/** The messages that the window and the main process exchange, and their payloads. */
export * from '#view/text/checks.ts';
export * from '#features/experiments/window/compare-contract.ts';
export * from './contract.ts';
export type { JobState, SweepSetup } from '#features/experiments/window/contract.ts';
export { exportFormats, type ExportFormat } from '#view/exports/names.ts';
export * from '#features/search/window/contract.ts';
export * from '#features/fuzz/window/contract.ts';
export * from '#features/teaching/window/contract.ts';
export * from '#view/text/log.ts';
export type { KnownProgram } from '#features/programs/window/contract.ts';
