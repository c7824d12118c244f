import { RECOVERY } from '../checks.ts';
import { programOf } from '#protocols/program/config.ts';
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
  const options = `--only checks${finding.violation.check === RECOVERY ? ' --require-recovery' : ''}`;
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
