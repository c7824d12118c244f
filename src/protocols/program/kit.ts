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
};

export const decidingProgramKit: Kit = {
  ...programKit,
  machine: decidingProgram,
  face: decidingProgramFace,
  hand: decidingHand,
  narrator: decidingProgramNarrator,
};
