import { storedReader } from '#protocols/log-service/stored.ts';
import { indexOf } from '../../log-family/machine/records.ts';
import { readRecord } from '../machine/records.ts';

/** Parses each record once, caching the result for both the invariants and the conformance check. */
export const readStored = storedReader(readRecord, indexOf);
