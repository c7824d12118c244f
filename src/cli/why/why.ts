import { basisText, outcomeText, futureVerdict, futurePathText, paperText } from '#explore/answer.ts';
import { canChangeJob, OUTLOOK_STATES_MAX } from '#explore/can-change.ts';
import { finish } from '#simulator/replay.ts';
import { faceOf } from '#protocols/kits.ts';
import { whyUnavailable } from '#protocols/program/availability.ts';
import { openRunFile, type OpenedRun } from '#scenario/run-file.ts';
import { UsageError } from '#headless/options/values.ts';
import { selectBranch } from '#headless/files/branch.ts';
import { readRun } from '#headless/files/clusters.ts';
import { watchOf } from '#scenario/digest-watch.ts';
import { EXIT_OK } from '#launch/exit-codes.ts';
import { replayInline } from '#headless/drive/inline.ts';
import { assertFileKind } from '#headless/files/file-kind.ts';
import { write } from '../output.ts';
import type { WhyOptions } from './options.ts';
import { inputName } from '#headless/files/input.ts';
import { electionsReport } from './elections.ts';

/** @throws Refusal if the file cannot be read or replayed, or ends before `--at`. */
export async function why(options: WhyOptions): Promise<number> {
  const { file, branch, cluster, at: given, slot, json } = options;
  const name = inputName(file);
  const text = await readRun(file, cluster);
  assertFileKind(['run'], file, text);
  const opened = selectBranch(openRunFile(text, name), branch);
  const { run, end, readOnly } = opened;
  if (readOnly !== '') throw new UsageError(`${name} cannot be explained. ${readOnly}`);
  const whyNot = whyUnavailable(run.header, 'futures');
  if (whyNot !== null) {
    const reason = options.elections ? 'Synod cannot tell which of a program’s messages are votes' : whyNot;
    throw new UsageError(`${name} cannot be explained: ${reason}. synod check explains its history`);
  }
  const at = given ?? end.at;
  if (at > end.at) throw new UsageError(`--at: ${name} ends at ${end.at / 1_000_000} s, before ${at / 1_000_000} s`);
  if (!(await isExact(opened)))
    throw new UsageError(`${name} does not replay exactly; synod replay ${name} says where it differs`);

  if (options.elections || slot === null) {
    write(`${electionsReport(opened, at, options)}\n`);
    return EXIT_OK;
  }
  const { header } = run;
  const { protocol } = header;
  const from = { header, journal: run.journal.filter((entry) => entry.at <= at), end: { at, seq: 0 }, settled: true };
  const answer = finish(canChangeJob({ type: 'outlook', protocol, from, slot, statesMax: OUTLOOK_STATES_MAX })).answer!;
  const face = faceOf({ name: protocol });
  const [verdict, basis] = [futureVerdict(face, answer), basisText(face, answer)];
  if (json) {
    const outcomes = answer.outcomes.map(({ id, ...outcome }) => ({ ...outcome, decided: id === null }));
    write(`${JSON.stringify({ type: 'why', protocol, at, slot, ...answer, outcomes, verdict, basis })}\n`);
  } else {
    const ways = answer.outcomes.map((one) =>
      `  ${outcomeText(face, answer, one)}. ${futurePathText(face, one)}`.trimEnd(),
    );
    const paper = answer.paper === null ? [] : [paperText(answer.paper)];
    write(`${[verdict, ...ways, basis, ...paper].join('\n')}\n`);
  }
  return EXIT_OK;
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
