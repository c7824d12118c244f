import type { SessionInfo } from '#cluster/events/frames.ts';
import type { RunHeader } from '#cluster/setup/run.ts';

/** Whether two headers belong to one run. All branches of a run share its header. */
export function isSameRun(a: RunHeader, b: RunHeader): boolean {
  return JSON.stringify(a) === JSON.stringify(b);
}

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
