import { LIVENESS, RECOVERY } from '../checks.ts';
import { programOf } from '#protocols/program/config.ts';
import { goLabOf } from '#protocols/program/go-lab/command.ts';
import { shellWord } from '#util/shell-word.ts';
import type { SavedFinding } from './finding-files.ts';

/** The commands that open a program's finding in the window, and that repeat its faults; null without the file. */
export function followUpOf(
  { finding, file, scenario }: SavedFinding,
  synod = 'synod',
): Record<'watch' | 'repeat', string | null> {
  const word = (text: string) => shellWord(text, process.platform === 'win32');
  const { command } = programOf(finding.run.header)!;
  const program = `--program ${word(command)}`;
  // Without clients, `synod run` demands a decision anyway. Only a lab must be told to demand a leader.
  const isAboutService =
    finding.run.header.clients === 0 ? goLabOf(command) !== null : finding.violation.check === LIVENESS;
  const demand =
    finding.violation.check === RECOVERY ? ' --require-recovery' : isAboutService ? ' --require-service' : '';
  const options = `--only checks${demand}`;
  return {
    watch: file && `${synod} app ${word(file)} ${program}`,
    repeat: scenario && `${synod} run ${word(scenario)} ${program} ${options}`,
  };
}

export function findingSummary(saved: SavedFinding) {
  const { finding, file, scenario } = saved;
  const { check, text } = finding.violation;
  return { check, text, at: finding.end.at, file, scenario, ...followUpOf(saved) };
}
