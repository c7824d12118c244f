/** Names a process, even after its PID is reused. It lies outside `system`, because pure code writes it to journals. */
export interface ProcessIdentity {
  readonly pid: number;
  /** The start time, in the format of `src/util/system/process-identity.ts`; empty if unknown. */
  readonly start: string;
  /** The host name and machine ID, because machines can share a home folder. Empty in version 1. */
  readonly host: string;
}
