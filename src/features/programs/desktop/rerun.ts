import { readStored } from '#protocols/program/stored-text.ts';
import type { Written } from '#cluster/run-file/written.ts';
import type { Run, RunHeader } from '#cluster/setup/run.ts';
import { programOf, type ProgramTraits } from '#protocols/program/config.ts';
import { rerunScript } from '#scenario/writing/rerun-script.ts';
import { CommandError } from '#cluster/commands/command-error.ts';
import { withoutHome } from '#util/system/home-folder.ts';

/** @throws CommandError if the program has changed its workload, so that the run's requests no longer fit it */
export function rerunHeader(run: Run, traits: ProgramTraits, written?: Written): RunHeader {
  const { header } = run;
  const program = programOf(header)!;
  if ((program.instances === undefined) !== (traits.instances === undefined)) {
    const now = traits.instances === undefined ? 'is now a key-value store' : 'now decides values';
    throw new CommandError(`${program.command} ${now}, so this run does not fit it. Start it from “New run…”`);
  }
  // Packet numbers differ between wall-clock runs.
  const script = rerunScript(run, written).filter(
    ({ command }) => command.type !== 'packet' || traits.mode === 'lock-step',
  );
  const config = { ...program, ...traits, command: withoutHome(program.command) };
  return { ...header, config, ...(script.length > 0 && { script }) };
}

/** A finding's title names its violation, which the edited program may no longer have. */
export function rerunTitle(title: string): string {
  const stored = readStored(title);
  return stored.kind === 'finding' ? `Retry of the ${stored.check} finding` : title;
}
