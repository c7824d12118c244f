import { saveDocument } from '#session/terminal/files/files.ts';
import { checkOutput } from '#session/terminal/files/save-file.ts';
import { UsageError } from '#session/terminal/options/values.ts';
import { interruptSignal } from '#session/terminal/command.ts';
import { EXIT_INTERRUPTED, EXIT_OK } from '#session/launch/exit-codes.ts';
import type { ExportOptions } from './options.ts';
import { endingAt, InexactReplay, writeRun } from '#view/exports/write-run.ts';
import { drained, write } from '#session/terminal/output.ts';
import { printable } from '#util/printable.ts';
import { inputName } from '#session/terminal/files/input.ts';
import { openPlayedRun, placeOfOption } from '#session/terminal/files/played-run.ts';

/** Maximum output length in characters, just below V8's string limit. */
const TEXT_MAX = 500_000_000;

/**
 * @throws Refusal if the file cannot be read or replayed.
 * @throws WriteError
 */
export async function exportRun({
  file,
  branch,
  cluster,
  format,
  only,
  stretch,
  untilEvent,
  step,
  out,
  overwrite,
}: ExportOptions): Promise<number> {
  const name = inputName(file);
  const opened = await openPlayedRun({ file, branch, cluster }, stretch.until < Infinity ? stretch.until : null);
  const { readOnly } = opened;
  if (readOnly !== '') throw new UsageError(`${name} cannot be exported. ${readOnly}`);
  if (out !== null) await checkOutput(out);
  const pieces: string[] = [];
  let length = 0;

  async function put(piece: string): Promise<void> {
    if (out === null) {
      write(piece);
      return drained();
    }
    length += piece.length;
    if (length > TEXT_MAX)
      throw new UsageError(
        '--out: this run is too long for it; choose events by --only or --until-event, or write to standard output',
      );
    pieces.push(piece);
  }

  const complete = await writeRun(opened, {
    format,
    only,
    stretch,
    untilEvent,
    frontOnly: branch !== null,
    ...(step !== null && endingAt(placeOfOption(opened, step, name), stretch)),
    signal: interruptSignal(),
    advice: `Choose a part of the run with ${opened.end.at === 0 ? '--step' : '--from and --until'}.`,
    put,
    warn: (warning) => process.stderr.write(`synod: warning: ${printable(warning)}\n`),
  }).catch((error: unknown) => {
    if (!(error instanceof InexactReplay)) throw error;
    throw new UsageError(
      `${name} does not replay exactly, so what was exported is not what happened; synod replay ${name} says where it differs`,
    );
  });
  if (!complete) return EXIT_INTERRUPTED;
  if (out !== null) await saveDocument({ out, overwrite }, pieces.join(''), 'export');
  return EXIT_OK;
}
