/**
 * The transaction state machine. IDs count up from 1 in log order, so they are unique and increase for each client.
 * Transactions are immutable, so that forks share them (paged.ts).
 */
import { createPaged, deletePaged, forkPaged, getPaged, latestPaged, setPaged } from '#util/paged.ts';
import type { Paged } from '#util/paged.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';

/** Beyond this number of open transactions, the oldest is aborted. */
export const OPEN_MAX = 1_000;
/** Maximum number of writes in a transaction. Further writes are refused. */
export const WRITES_MAX = 100;

export interface TransactionWrite {
  readonly key: string;
  readonly value: string;
}

export interface Transaction {
  /** The owner. No other client can write, commit or abort. */
  readonly client: NodeId;
  readonly writes: readonly TransactionWrite[];
}

export interface Transactions {
  readonly open: Paged<Transaction>;
  openCount: number;
  next: number;
  committed: number;
}

export function createTransactions(): Transactions {
  return { open: createPaged(), openCount: 0, next: 1, committed: 0 };
}

export function forkTransactions(transactions: Transactions): Transactions {
  return { ...transactions, open: forkPaged(transactions.open) };
}

export function beginTransaction(transactions: Transactions, client: NodeId): number {
  if (transactions.openCount === OPEN_MAX) closeTransaction(transactions, oldestOpen(transactions));
  const id = transactions.next++;
  setPaged(transactions.open, id, { client, writes: [] });
  transactions.openCount++;
  return id;
}

/** Returns the client's open transaction with this ID, or the reason why there is none. */
export function openTransaction(transactions: Transactions, client: NodeId, id: number): Transaction | string {
  const transaction = getPaged(transactions.open, id);
  if (transaction?.client === client) return transaction;
  if (transaction) return `transaction #${id} is another client's`;
  return id < transactions.next ? `transaction #${id} is over` : `there is no transaction #${id}`;
}

/** The transaction must be open, with fewer than `WRITES_MAX` writes. */
export function addWrite(transactions: Transactions, id: number, write: TransactionWrite): void {
  const { client, writes } = getPaged(transactions.open, id)!;
  setPaged(transactions.open, id, { client, writes: [...writes, write] });
}

export function closeTransaction(transactions: Transactions, id: number): void {
  deletePaged(transactions.open, id);
  transactions.openCount--;
}

/** Returns the IDs of the newest open transactions, newest first. */
export function latestOpen(transactions: Transactions, count: number): number[] {
  return latestPaged(transactions.open, count);
}

function oldestOpen(transactions: Transactions): number {
  return latestPaged(transactions.open, OPEN_MAX).at(-1)!;
}
