import { stepText } from '#cluster/step-syntax/step-text.ts';
import type { FuzzRun } from '../../run.ts';
import type { FindingRecording } from './recording.ts';

/** Lists the steps of a trace up to its failure. */
export function traceLines({ events }: FindingRecording, { name }: NonNullable<FuzzRun['trace']>): string[] {
  const steps = events.filter((event) => event.type === 'handStep');
  return [
    `These steps led to it (from the classic trace ${name}, which other mistakes can fail too):`,
    ...steps.map(({ step }, i) => `  ${i + 1}. ${stepText(step)}`),
  ];
}
