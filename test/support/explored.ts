import type { ExploreRequest } from '#explore/job.ts';
import { Exploration } from '#explore/search/explore-job.ts';

export function explored(request: ExploreRequest): Exploration {
  const exploration = new Exploration(request);
  while (exploration.advance());
  return exploration;
}
