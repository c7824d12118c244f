import type { RunHeader } from '#cluster/setup/run.ts';
import type { Expected } from '#scenario/expectations/expect.ts';

/** A file's expectations, for runs of any seed and settings. */
export type RepeatExpected = Pick<Expected, 'list' | 'until'>;

export interface RepeatStart {
  readonly header: RunHeader;
  readonly expected?: RepeatExpected | null | undefined;
}

/** Results are stored under a checksum of their piece, so it has only what decides them, and no file name. */
export function repeatStart({ header, expected }: RepeatStart): RepeatStart {
  if (!expected) return { header };
  return { header, expected: { list: expected.list.map(({ forewarning: _, ...one }) => one), until: expected.until } };
}
