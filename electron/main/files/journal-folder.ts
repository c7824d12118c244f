import { randomBytes } from 'node:crypto';
import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import type { JournalStore } from '#session/files/journal-store.ts';
import { comparisonRecordText } from '#cluster/run-file/comparison-record.ts';
import { removeFile } from '#util/system/busy-files.ts';
import { COMPARISON_PREFIX, COMPARISON_SUFFIX, type ComparisonSlot } from '#session/files/comparison-journal.ts';
import { ownIdentity } from '#util/system/process-identity.ts';
import { discard, recentRuns, recover, recoverComparison, supersede } from '#session/files/recent-runs.ts';
import { openJournals } from '#session/files/session-journal.ts';
import { systemFault } from '#util/system/system-errors.ts';
import { replaceFile } from '#util/system/write-file.ts';

export function journalsIn(folder: string): JournalStore {
  return {
    place: folder,
    list: () => recentRuns(folder),
    recover: (id) => recover(folder, id),
    recoverComparison: (id) => recoverComparison(folder, id),
    supersede: (id, recovered) => supersede(folder, id, recovered),
    discard: (id) => discard(folder, id),
    comparisonSlot: () => comparisonFile(folder),
  };
}

function comparisonFile(folder: string): ComparisonSlot {
  const id = `${COMPARISON_PREFIX}${new Date().toISOString().replace(/\W/g, '')}-${randomBytes(4).toString('hex')}`;
  const path = join(folder, id + COMPARISON_SUFFIX);
  openJournals.add(id);
  return {
    async write(record) {
      const text = comparisonRecordText({ process: ownIdentity(), ...record });
      await mkdir(folder, { recursive: true });
      await (await replaceFile(path, text)).close();
    },
    remove: () => removeFile(path),
    release: () => openJournals.delete(id),
    explain: (error) =>
      `${folder}: ${systemFault(error, 'write').reason}. Nothing is lost while the comparison ` +
      'is open, and Synod keeps trying. Fix the cause, or save the comparison to another disk.',
  };
}
