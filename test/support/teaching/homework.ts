import { toScenario } from '#scenario/writing/to-scenario.ts';
import { finish } from '#cluster/inline/replay.ts';
import { gradeAnswer } from '#features/teaching/challenge/grade-answer.ts';
import { readChallenge } from '#features/teaching/challenge/library.ts';
import type { ChallengeSetup } from '#features/teaching/challenge/setup.ts';
import type { Grade } from '#features/teaching/challenge/verdict.ts';
import { gradeText, type Player } from './challenges.ts';

export const LATE_ACCEPT = {
  synod: 1,
  title: 'A late accept',
  protocol: 'paxos',
  nodes: 3,
  commands: [
    { at: '1 s', type: 'propose', node: 'n1', value: 'red', slot: 1 },
    { at: '10 s', type: 'propose', node: 'n3', value: 'blue', slot: 1 },
  ],
  until: '30 s',
  challenge: { goal: ['n1 accepts red', 'blue chosen'], moves: ['hold', 'deliver', 'drop'], par: 2 },
};

export function homework(fields: object = {}, rules: object = {}): ChallengeSetup {
  const challenge = { ...LATE_ACCEPT.challenge, ...rules };
  return readChallenge(JSON.stringify({ ...LATE_ACCEPT, ...fields, challenge }), 'homework.yaml');
}

export const brief = ({ outcome, moves }: Grade): string => (moves === null ? outcome : `${outcome} in ${moves}`);

export const gradeLines = (setup: ChallengeSetup, lines: readonly string[]): Grade =>
  finish(gradeAnswer(setup, lines.join('\n'), 'answer.txt'));

/** Grades what the window saves: the run, and then the scenario. */
export function gradesOfSaved(setup: ChallengeSetup, { text, file }: Player): string[] {
  const scenario = toScenario(file.run, { title: 'Mine', until: Math.max(1, file.end.at) });
  return [gradeText(setup, text), finish(gradeAnswer(setup, scenario, 'answer.yaml'))].map(brief);
}
