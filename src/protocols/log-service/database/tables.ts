import type { Member } from '../command.ts';
import { createRegister, forkRegister } from './register.ts';
import type { Register } from './register.ts';
import { createSessions, forkSessions } from './sessions.ts';
import type { Sessions } from './sessions.ts';
import { createTransactions, forkTransactions } from './transactions.ts';
import type { Transactions } from './transactions.ts';

export interface Database {
  readonly transactions: Transactions;
  readonly register: Register;
  readonly sessions: Sessions;
  /** Past and present members, each with its latest disk (admissions.ts). */
  admitted: readonly Member[];
}

export function createDatabase(): Database {
  return { transactions: createTransactions(), register: createRegister(), sessions: createSessions(), admitted: [] };
}

export function forkDatabase(db: Database): Database {
  return {
    transactions: forkTransactions(db.transactions),
    register: forkRegister(db.register),
    sessions: forkSessions(db.sessions),
    admitted: db.admitted,
  };
}
