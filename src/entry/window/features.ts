/** The features behind the window. */
import type { ProgramHandlers } from '#features/programs/window/contract.ts';
import type { ProgramsHost } from '#features/programs/window/feature.ts';
import { experimentsInWindow, type ExperimentsHost } from '#features/experiments/window/feature.ts';
import { searchInWindow, type SearchHost } from '#features/search/window/feature.ts';
import { fuzzInWindow, type FuzzHost } from '#features/fuzz/window/feature.ts';
import { teachingInWindow, type TeachingHost } from '#features/teaching/window/feature.ts';
import type { WindowCore, WindowFeature } from '#session/window-feature.ts';

/** What the features need from the platform. */
export type FeaturesHost<Programs> = ProgramsHost<Programs> & ExperimentsHost & SearchHost & FuzzHost & TeachingHost;

/** What every host's `programs` provides. */
export type HostPrograms = WindowFeature<ProgramHandlers>;

export function windowFeatures<Programs extends HostPrograms>(core: WindowCore, host: FeaturesHost<Programs>) {
  const programs = host.programs(core.service, core.files);
  const experiments = experimentsInWindow(core, host);
  const search = searchInWindow(core, host, experiments.comparisons);
  const fuzz = fuzzInWindow(core, host);
  const teaching = teachingInWindow(core, host);
  return {
    features: { programs, experiments, search, fuzz, teaching },
    // Spread one by one, so that a request without a handler fails the type check.
    handlers: {
      ...programs.handlers,
      ...experiments.handlers,
      ...search.handlers,
      ...fuzz.handlers,
      ...teaching.handlers,
    },
  };
}
