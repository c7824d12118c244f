import type { Kit } from '#kit/kit.ts';
import { programFace } from './face.ts';
import { program } from './machine.ts';
import { programNarrator } from './narrator.ts';

export const programKit: Kit = { machine: program, face: programFace, narrator: programNarrator, mutants: [] };
