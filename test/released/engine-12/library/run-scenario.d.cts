import type { RepeatOptions, RepeatResult, RunOptions, RunResult, Source } from './types.cjs';
/**
 * Runs a scenario to its end and judges it, as `synod run` does. With `seeds`, it repeats the scenario or a saved run.
 * @param scenario `null` runs the cluster that the options describe, like `synod run` without a file
 * @throws SynodError if the scenario or an option is wrong, or the run cannot be saved
 */
export declare function runScenario(scenario: Source | null, options: RepeatOptions): Promise<RepeatResult>;
export declare function runScenario(scenario: Source | null, options?: RunOptions): Promise<RunResult>;
