import type { RunParts } from '#session/terminal/feature.ts';
import { solvesItself } from '../challenge/grade.ts';
import { challengeWarnings } from '../challenge/slips.ts';
import { runLesson } from './lesson.ts';

export const runParts = { runLesson, challengeWarnings, solvesItself } satisfies Partial<RunParts>;
