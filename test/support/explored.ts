import type { ExploreRequest } from '#session/jobs/job.ts';
import { Exploration } from '#features/search/explore/explore-job.ts';

export function explored(request: ExploreRequest): Exploration {
  const exploration = new Exploration(request);
  while (exploration.advance());
  return exploration;
}
