import { fuzzJob } from './fuzz-job.ts';
import { FuzzJobPlan } from './fuzz-plan.ts';
import type { Job } from '#features/search/job.ts';
import type { JobRequest } from './job.ts';
import { SinglePiecePlan, type ExplorePlan } from '#features/search/whole-plan.ts';
import { searchJob } from '#features/search/search-job.ts';

export function planOf(request: JobRequest): ExplorePlan<JobRequest> {
  return request.type === 'fuzz' ? new FuzzJobPlan(request) : new SinglePiecePlan(request);
}

export function jobOf(request: JobRequest): Job {
  return request.type === 'fuzz' ? fuzzJob(request) : searchJob(request);
}
