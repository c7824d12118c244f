/** What each command writes, for the guard that protects its inputs. */
import type { CliRequest } from './arguments.ts';
import { guardOutputs, type FolderUse } from '#session/terminal/files/output-guard.ts';
import { JOURNAL_NAME } from '#session/terminal/jobs/resume.ts';

const RESULTS = { writes: /\.(?:synod|yaml)$/i };
const ATLAS = { writes: /^atlas(?:\.json|(?:-directed)?\.svg)$/i, replaces: /^atlas(?:-directed)?\.svg$/i };

/** The commands whose `--out` is a folder. Elsewhere it is a file. */
const OUT_FOLDERS: Partial<Record<CliRequest['type'], FolderUse>> = {
  compare: RESULTS,
  sweep: RESULTS,
  fuzz: RESULTS,
  test: RESULTS,
  explore: RESULTS,
  atlas: ATLAS,
  // atlas.json in the output folder may also be one of the inputs, because merging only adds cells to that file.
  'atlas-merge': ATLAS,
};

/** These commands print nothing when they have an `--out`. */
const SILENT_WITH_OUT: readonly CliRequest['type'][] = ['export', 'grade', 'library', 'practice'];

/** @throws UsageError if an output would replace an input or another output. */
export function guardCommand(request: CliRequest): void {
  const out = OUT_FOLDERS[request.type];
  const folders = { ...(out && { out }), resume: { writes: JOURNAL_NAME, replaces: JOURNAL_NAME } };
  guardOutputs(request, undefined, { folders, isSilent: SILENT_WITH_OUT.includes(request.type) });
}
