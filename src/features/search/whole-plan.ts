/** Splits a job among threads and merges the results deterministically. */
import type { JobUpdate, JobRequest, JobResult } from './job.ts';

export interface ExplorePlan {
  /** Returns the next piece to start, or null if none is available now. */
  next(): JobRequest | null;
  /** Receives a piece's update, and returns the updates to emit now. */
  take(piece: JobRequest, news: JobUpdate): readonly JobUpdate[];
  /** Receives a piece's result, and returns the updates to emit now. */
  end(piece: JobRequest, result: JobResult): readonly JobUpdate[];
  result(): JobResult;
}

export class SinglePiecePlan implements ExplorePlan {
  private rest: JobRequest | null;
  private outcome: JobResult = { progress: { done: null, counts: [] }, complete: false, sometimes: [] };

  constructor(request: JobRequest) {
    this.rest = request;
  }

  next(): JobRequest | null {
    const { rest } = this;
    this.rest = null;
    return rest;
  }

  take(_piece: JobRequest, news: JobUpdate): readonly JobUpdate[] {
    if (news.type === 'progress') this.outcome = { ...this.outcome, progress: news.progress };
    return [news];
  }

  end(_piece: JobRequest, result: JobResult): readonly JobUpdate[] {
    this.outcome = result;
    return [];
  }

  result(): JobResult {
    return this.outcome;
  }
}
