import type { ExploreRequest } from '#features/search/job.ts';
import { Exploration } from '#features/search/explore/explore-job.ts';

export function explored(request: ExploreRequest): Exploration {
  const exploration = new Exploration(request);
  while (exploration.advance());
  return exploration;
}
