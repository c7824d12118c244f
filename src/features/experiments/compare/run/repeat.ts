import type { RunFile } from '#cluster/run-file/run-file.ts';
import { ListPlan, type IndexRange } from '#util/list-plan.ts';
import type { Measured } from '../measured.ts';
import type { SeedResult } from '../spread.ts';
import { ComparedCluster, type ComparedStart } from './cluster.ts';

/** Events are measured at this interval of virtual time, which bounds memory. */
const STRETCH_US = 1_000_000;

type RepeatStart = Pick<ComparedStart, 'header'>;

export interface RepeatPiece {
  readonly type: 'repeat';
  readonly starts: readonly RepeatStart[];
  readonly seed: number;
  /** When each run ends, µs. */
  readonly until: number;
}

export interface RecordPiece extends RepeatStart, Pick<RepeatPiece, 'seed' | 'until'> {
  readonly type: 'record';
  readonly title: string;
}

export type RecordedSeedRun = Omit<RunFile, 'app'>;

/** Seeds count up, and wrap around at 32 bits. */
export const seedAt = (first: number, index: number): number => (first + index) % 2 ** 32;

export function repeatPlan(starts: readonly RepeatStart[], until: number, first: number, range: IndexRange) {
  const headers = starts.map(({ header }) => ({ header }));
  return new ListPlan<RepeatPiece, SeedResult>(range, (index) => ({
    type: 'repeat',
    starts: headers,
    seed: seedAt(first, index),
    until,
  }));
}

export function repeatSeed({ starts, seed, until }: RepeatPiece): SeedResult {
  return { type: 'seed', seed, measured: starts.map((start) => measureRun(start, seed, until)) };
}

export function measureRun(start: RepeatStart, seed: number, until: number): Measured {
  return play(start, seed, until).measured();
}

export function recordRun(piece: RecordPiece): RecordedSeedRun {
  const { cluster } = play(piece, piece.seed, piece.until);
  const { seq, digest, marks } = cluster.scheduler.log;
  return {
    title: piece.title,
    run: cluster.run(),
    end: { at: cluster.now, seq },
    digest,
    marks: [...marks],
    expect: null,
  };
}

function play({ header }: RepeatStart, seed: number, until: number): ComparedCluster {
  const one = new ComparedCluster({ title: '', header: { ...header, seed }, expected: null });
  for (let at = 0; at < until;) one.runUntil((at = Math.min(until, at + STRETCH_US)));
  return one;
}
