import type { Kit } from '#kit/kit.ts';
import { programFace } from './face.ts';
import { program } from './machine.ts';

export const programKit: Kit = { machine: program, face: programFace, mutants: [] };
