import { ENGINE_SAFE_DEPARTURES } from '../kit/engine.ts';
import type { Kit } from '../kit/kit.ts';
import { programFace } from './face.ts';
import { program } from './machine.ts';
import { programNarrator } from './narrator.ts';
import { programNotes } from './notes.ts';
import { decidingProgramFace } from './labels/face.ts';
import { decidingProgram } from './labels/machine.ts';
import { decidingHand, storeHand } from './hand/hand.ts';
import { decidingProgramNarrator } from './labels/narrator.ts';

export const programKit: Kit = {
  machine: program,
  face: programFace,
  narrator: programNarrator,
  notes: programNotes,
  hand: storeHand,
  mutants: [],
  corrections: [
    {
      since: ENGINE_SAFE_DEPARTURES,
      checks: ['PromiseKept', 'PromiseTruthful', 'ProposalSafe'],
      fault: 'also failed a program that departed from the textbook’s rule in a safe way',
    },
  ],
};

export const decidingProgramKit: Kit = {
  ...programKit,
  machine: decidingProgram,
  face: decidingProgramFace,
  hand: decidingHand,
  narrator: decidingProgramNarrator,
};
