import type { Operation } from '../operation.ts';
import { nextFloat, nextInteger } from '#util/random.ts';
import type { Random } from '#util/random.ts';
import type { LoadConfig } from './config.ts';

const WRITES_MAX = 2;
const PLAIN_KEYS = 'xyzuvwab';

export interface TransactionPlan {
  readonly transaction: number;
  readonly writes: number;
}

export interface LoadState {
  readonly random: Random;
  /** The prefix that makes the client's written values unique, such as `c1-` or `c1.2-`. */
  readonly prefix: string;
  /** The client's position, from 1, and the number of clients. In a plain load, the clients' values interleave. */
  readonly turn: readonly [position: number, clients: number];
  readonly incarnation: number;
  written: number;
  /** The last value read or written for each key, which the next cas expects. */
  readonly seen: Map<string, string | null>;
}

export function nextOfPlan(state: LoadState, load: LoadConfig, { transaction, writes }: TransactionPlan): Operation {
  if (writes === 0) return { type: 'commit', transaction };
  return { type: 'write', transaction, key: sampleKey(state, load), value: freshValue(state, load) };
}

export function samplePlan(random: Random, transaction: number): TransactionPlan {
  return { transaction, writes: nextInteger(random, 1, WRITES_MAX) };
}

export function sampleOperation(state: LoadState, load: LoadConfig): Operation {
  const { random } = state;
  if (sampleShare(random) < load.transactions) return { type: 'begin' };
  const key = sampleKey(state, load);
  const share = sampleShare(random);
  if (share < load.reads) return { type: 'get', key };
  const value = freshValue(state, load);
  if (share >= load.reads + load.swaps) return { type: 'put', key, value };
  return { type: 'cas', key, expected: state.seen.get(key) ?? null, value };
}

/** Draws the pause before a session's next operation: 0.5 to 1.5 times the mean, µs. */
export function samplePause(random: Random, { pause }: LoadConfig): number {
  return nextInteger(random, Math.ceil(pause / 2), Math.floor((3 * pause) / 2));
}

function sampleKey({ random, written }: LoadState, { keys, hot, plain }: LoadConfig): string {
  const key = keys === 1 || sampleShare(random) < hot ? 1 : nextInteger(random, 2, keys);
  return (plain && PLAIN_KEYS[written === 0 ? 0 : key - 1]) || `x${key}`;
}

/**
 * Returns a value that was never written before, so that a read shows which write it saw. A restarted client adds its
 * incarnation: `1.2`.
 */
function freshValue(state: LoadState, { plain }: LoadConfig): string {
  state.written++;
  if (!plain) return `${state.prefix}${state.written}`;
  const [position, clients] = state.turn;
  const number = (state.written - 1) * clients + position;
  return state.incarnation === 1 ? `${number}` : `${number}.${state.incarnation}`;
}

function sampleShare(random: Random): number {
  return nextFloat(random) * 100;
}
