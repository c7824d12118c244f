/** Whether two sessions are of one run. */
import type { RunHeader, SessionInfo } from '../src/contract/index.ts';

/** Branches of one run have its header in common. */
export function isSameRun(a: RunHeader, b: RunHeader): boolean {
  return JSON.stringify(a) === JSON.stringify(b);
}

/** Whether the window has nothing new to say of it. */
export function isSameInfo(a: SessionInfo | null, b: SessionInfo | null): boolean {
  return (
    a !== null &&
    b !== null &&
    a.run === b.run &&
    a.title === b.title &&
    a.file === b.file &&
    a.branch === b.branch &&
    a.readOnly === b.readOnly
  );
}
