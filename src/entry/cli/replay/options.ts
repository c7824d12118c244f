import type { RequestOf } from '#session/terminal/options/declare.ts';
import {
  branch,
  cluster,
  overwrite,
  playOptions,
  runRequirements,
  savedRun,
  stderr,
  strict,
  untilEvent,
} from '#session/terminal/options/shared.ts';
import { declareCommand } from '#session/terminal/options/parser.ts';

export const replayCommand = declareCommand(
  {
    name: 'replay',
    summary: 'Replay a saved run and compare it with the original',
    details: 'The exit code is 4 if they differ. The clusters of a saved comparison are replayed in turn.',
    operand: savedRun,
    options: { branch, cluster, untilEvent, stderr, overwrite, ...runRequirements, strict, ...playOptions('inline') },
    examples: ['synod replay my.synod', 'synod replay my.synod --until-event 100 --json'],
  },
  (values, [file]) => ({ type: 'replay', file: file!, ...values }),
);

export type ReplayOptions = RequestOf<typeof replayCommand>;
