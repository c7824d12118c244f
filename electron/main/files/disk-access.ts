import { existsSync } from 'node:fs';
import type { Dialogs, FileAccess } from '#session/files/file-access.ts';
import { readPageTemplate } from '#session/files/page-template.ts';
import { readRunText } from '#session/files/run-file.ts';
import { checksumOf } from '#session/files/saved-copy.ts';
import { reportText } from './report.ts';
import { saveUnlessChanged, saveUserFile } from './save.ts';

/** @param log the path of the error log, whose end goes into a report */
export function diskAccess(dialogs: Dialogs, log = ''): FileAccess {
  return {
    ...dialogs,
    read: readRunText,
    write: saveUserFile,
    disk: { exists: existsSync, checksumOf, writeUnlessChanged: saveUnlessChanged },
    reportText: (info, run) => reportText(info, run, log),
    pageTemplate: readPageTemplate,
  };
}
