import { storedReader } from '../../../service/stored.ts';
import { indexOf, readRecord } from '../machine/records.ts';

/** One for both checkers: what it has read stays with the record. */
export const readStored = storedReader(readRecord, indexOf);
