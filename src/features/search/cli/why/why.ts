import { basisText, outcomeText, futureVerdict, futurePathText, paperText } from '#features/search/futures/answer.ts';
import { canChangeJob, OUTLOOK_STATES_MAX } from '#features/search/futures/can-change.ts';
import { finish, replay } from '#cluster/inline/replay.ts';
import { faceOf } from '#protocols/kits.ts';
import { whyUnavailable } from '#protocols/program/availability.ts';
import type { OpenedRun } from '#scenario/run-file.ts';
import { UsageError } from '#session/terminal/options/values.ts';
import { watchOf } from '#scenario/digest-watch.ts';
import { EXIT_OK } from '#session/launch/exit-codes.ts';
import { replayInline } from '#session/terminal/drive/inline.ts';
import { write } from '#session/terminal/output.ts';
import type { WhyOptions } from './options.ts';
import { inputName } from '#session/terminal/files/input.ts';
import { runUpTo, stepAtEnd } from '#cluster/world/place.ts';
import { followRunNames } from '#session/terminal/names.ts';
import { openPlayedRun, placeOfOption } from '#session/terminal/files/played-run.ts';
import { electionsReport } from './elections.ts';

/** @throws Refusal if the file cannot be read or replayed, or ends before `--at` or `--step`. */
export async function why(options: WhyOptions): Promise<number> {
  const { file, at: given, slot, json } = options;
  const name = inputName(file);
  const opened = await openPlayedRun(options, given);
  const { run, end, readOnly } = opened;
  followRunNames(run.header, json);
  if (readOnly !== '') throw new UsageError(`${name} cannot be explained. ${readOnly}`);
  const whyNot = whyUnavailable(run.header, 'futures');
  if (whyNot !== null) {
    const reason = options.elections ? 'Synod cannot tell which of a program’s messages are votes' : whyNot;
    throw new UsageError(`${name} cannot be explained: ${reason}. synod check explains its history`);
  }
  if (given !== null && given > end.at) {
    const last = stepAtEnd(run.journal);
    const ending = last === null ? `${end.at / 1_000_000} s` : `step ${last}`;
    throw new UsageError(
      `--at: ${name} ends at ${ending}, before ${given / 1_000_000} s${last === null ? '' : '; use --step'}`,
    );
  }
  if (!(await isExact(opened)))
    throw new UsageError(`${name} does not replay exactly; synod replay ${name} says where it differs`);

  const asked =
    options.step === null ? runAtTime(opened, given) : runUpTo(run, placeOfOption(opened, options.step, name));
  const from = { ...asked, settled: true };
  const step = options.step ?? stepAtEnd(asked.journal);
  const place = { at: given ?? asked.end.at, ...(step !== null && { step }) };
  if (options.elections || slot === null) {
    write(`${electionsReport(from, place, options)}\n`);
    return EXIT_OK;
  }
  const { protocol } = run.header;
  const answer = finish(canChangeJob({ type: 'outlook', protocol, from, slot, statesMax: OUTLOOK_STATES_MAX })).answer!;
  const face = faceOf({ name: protocol });
  const [verdict, basis] = [futureVerdict(face, answer), basisText(face, answer)];
  if (json) {
    const outcomes = answer.outcomes.map(({ id, ...outcome }) => ({ ...outcome, decided: id === null }));
    write(`${JSON.stringify({ type: 'why', protocol, ...place, slot, ...answer, outcomes, verdict, basis })}\n`);
  } else {
    const ways = answer.outcomes.map((one) =>
      `  ${outcomeText(face, answer, one)}. ${futurePathText(face, one)}`.trimEnd(),
    );
    const paper = answer.paper === null ? [] : [paperText(answer.paper)];
    write(`${[verdict, ...ways, basis, ...paper].join('\n')}\n`);
  }
  return EXIT_OK;
}

/** Returns the run up to the last event of an instant (µs); for `null`, all of it. */
function runAtTime({ run, end }: OpenedRun, at: number | null): ReturnType<typeof runUpTo> {
  if (at === null || at === end.at) return { ...run, end };
  const { now, scheduler } = replay({ ...run, journal: run.journal.filter((entry) => entry.at <= at) }, at + 1);
  return runUpTo(run, { at: now, seq: scheduler.log.seq });
}

async function isExact(opened: OpenedRun): Promise<boolean> {
  const watch = watchOf(opened);
  const { divergence } = await replayInline({
    run: opened.run,
    end: opened.end,
    enough: () => watch.difference !== null,
    listener: { events: (packed) => watch.take(packed), problem: () => {} },
  });
  return divergence === null && watch.difference === null;
}
