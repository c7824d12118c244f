/** The features of the command line. */
import { programs } from '#features/programs/cli/feature.ts';
import { experiments } from '#features/experiments/cli/feature.ts';
import { search } from '#features/search/cli/feature.ts';
import { fuzz } from '#features/fuzz/cli/feature.ts';
import { teaching } from '#features/teaching/cli/feature.ts';
import type { CliFeature, RunParts } from '#session/terminal/feature.ts';

export const features: readonly CliFeature[] = [programs, experiments, search, fuzz, teaching];

/** A command that is not named here comes last. */
export const HELP_ORDER = [
  'app',
  'run',
  'new',
  'test',
  'library',
  'practice',
  'grade',
  'replay',
  'export',
  'compare',
  'sweep',
  'why',
  'check',
  'fuzz',
  'explore',
  'spec',
  'atlas',
  'schema',
  'completion',
];

export async function loadRunParts(): Promise<RunParts> {
  return { ...(await programs.loadRunParts()), ...(await teaching.loadRunParts()) };
}
