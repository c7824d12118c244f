import type { Source, SweepOptions, SweepResult } from './types.cjs';
/**
 * Plays a scenario, a comparison or a saved run with many seeds for each varied value, as `synod sweep` does.
 * @throws SynodError if the source or an option is wrong
 */
export declare function sweepScenario(source: Source, options?: SweepOptions): Promise<SweepResult>;
