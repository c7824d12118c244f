import { exploreJob } from '#features/search/explore/explore-job.ts';
import { adversaryJob } from '#features/search/futures/adversary.ts';
import { canChangeJob } from '#features/search/futures/can-change.ts';
import { decisionJob } from '#features/search/futures/decision.ts';
import { fuzzJob } from './fuzz-job.ts';
import { FuzzJobPlan } from './fuzz-plan.ts';
import type { Job, JobRequest } from '#features/search/job.ts';
import { SinglePiecePlan, type ExplorePlan } from '#features/search/whole-plan.ts';
import { eachWithNames } from '#util/names.ts';

export function planOf(request: JobRequest): ExplorePlan {
  return request.type === 'fuzz' ? new FuzzJobPlan(request) : new SinglePiecePlan(request);
}

export function jobOf(request: JobRequest): Job {
  switch (request.type) {
    case 'fuzz':
      return fuzzJob(request);
    case 'explore':
      return exploreJob(request);
    case 'outlook':
      return eachWithNames(request.from.header.names, canChangeJob(request));
    case 'decision':
      return decisionJob(request);
    case 'adversary':
      return adversaryJob(request);
  }
}
