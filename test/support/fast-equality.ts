/** Vitest compares large worlds and event lists slowly, so plain data that is the same skips its comparison. */
import { expect } from 'vitest';
import { isSameData } from './same-data.ts';

// Set-up files run before every file of tests, and testers stay for the life of the process.
const shared = globalThis as { hasFastEquality?: boolean };
if (!shared.hasFastEquality) expect.addEqualityTesters([(a, b) => isSameData(a, b) || undefined]);
shared.hasFastEquality = true;
