import type { Kit } from '#kit/kit.ts';
import { programFace } from './face.ts';
import { program } from './machine.ts';
import { programNarrator } from './narrator.ts';
import { paxosProgramFace } from './paxos/face.ts';
import { paxosProgram } from './paxos/machine.ts';
import { decidingHand, storeHand } from './hand/hand.ts';
import { paxosProgramNarrator } from './paxos/narrator.ts';

export const programKit: Kit = {
  machine: program,
  face: programFace,
  narrator: programNarrator,
  hand: storeHand,
  mutants: [],
};

export const paxosProgramKit: Kit = {
  ...programKit,
  machine: paxosProgram,
  face: paxosProgramFace,
  hand: decidingHand,
  narrator: paxosProgramNarrator,
};
