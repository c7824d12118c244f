import { matchProtocol } from '../../protocols/kits.ts';
import { practiceKits } from '../../protocols/practice.ts';
import { QUESTIONS_DEFAULT, QUESTIONS_MAX } from '../../teaching/practice/set.ts';
import { choice, count, path, UsageError } from '../argument-values.ts';
import { declareCommand, option, type RequestOf } from '../declare.ts';
import { seedValue } from '../shared-options.ts';

const names = Object.keys(practiceKits);

export const practiceCommand = declareCommand(
  {
    name: 'practice',
    summary: 'Draw exam questions from the disks of real runs',
    details:
      'Writes a lesson for synod app, or a sheet to print with its answer key. The same seed gives the same set.',
    operand: { syntax: '<PROTOCOL>', value: choice(names, matchProtocol), help: 'what the questions are about' },
    options: {
      seed: option(seedValue, 'seed of the set; by default a random one, which the title shows'),
      questions: option(count(1, QUESTIONS_MAX), 'number of questions', QUESTIONS_DEFAULT),
      out: option(path, 'write a lesson to NAME.yaml or a sheet to NAME.html; by default the lesson is printed'),
    },
    examples: [
      `synod practice ${names.at(-1)} --seed 7 --questions 10 --out set.yaml`,
      `synod practice ${names[0]} --seed 7 --out set.html`,
    ],
  },
  ({ out, ...values }, [protocol]) => {
    if (out !== null && /\.(?:pdf|docx?|png|svg|json|synod)$/i.test(out))
      throw new UsageError(`--out cannot write ${out}: name a .yaml lesson, or an .html sheet that a browser prints`);
    return { type: 'practice', protocol: protocol!, out, ...values };
  },
);

export type PracticeRequest = RequestOf<typeof practiceCommand>;
