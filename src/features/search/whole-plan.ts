/** Splits a job among threads and merges the results deterministically. */
import type { JobUpdate, JobResult } from './job.ts';

export interface ExplorePlan<Request> {
  /** Returns the next piece to start, or null if none is available now. */
  next(): Request | null;
  /** Receives a piece's update, and returns the updates to emit now. */
  take(piece: Request, news: JobUpdate): readonly JobUpdate[];
  /** Receives a piece's result, and returns the updates to emit now. */
  end(piece: Request, result: JobResult): readonly JobUpdate[];
  result(): JobResult;
}

export class SinglePiecePlan<Request> implements ExplorePlan<Request> {
  private rest: Request | null;
  private outcome: JobResult = { progress: { done: null, counts: [] }, complete: false, sometimes: [] };

  constructor(request: Request) {
    this.rest = request;
  }

  next(): Request | null {
    const { rest } = this;
    this.rest = null;
    return rest;
  }

  take(_piece: Request, news: JobUpdate): readonly JobUpdate[] {
    if (news.type === 'progress') this.outcome = { ...this.outcome, progress: news.progress };
    return [news];
  }

  end(_piece: Request, result: JobResult): readonly JobUpdate[] {
    this.outcome = result;
    return [];
  }

  result(): JobResult {
    return this.outcome;
  }
}
