import type * as z from 'zod';
import { isLogStep } from '#protocols/kit/log-steps.ts';
import type { TraceStep } from '#protocols/kit/trace.ts';
import type { commandSchema } from './commands.ts';

export type CommandInput = z.input<typeof commandSchema>;

export const moveTexts = {
  propose: 'propose a value',
  request: 'send a request',
  crash: 'crash a node',
  restart: 'restart a node',
  'damage-disk': 'restart a node with a damaged or erased disk',
  partition: 'move nodes between islands',
  cut: 'cut a link',
  mend: 'heal cut links',
  drop: 'drop a packet',
  duplicate: 'duplicate a packet',
  delay: 'delay a packet',
  deliver: 'deliver a packet early',
  hold: 'hold or release packets',
  fire: 'fire a timer',
  fault: 'give a node a fault',
  network: 'change the network’s settings',
  link: 'change a link’s settings',
  members: 'add or remove servers',
  region: 'fail, cut off or restore a region',
  client: 'change the built-in client',
  configure: 'change the protocol’s settings',
} as const;

export type ChallengeMove = keyof typeof moveTexts;

export const moveNames = Object.keys(moveTexts) as [ChallengeMove, ...ChallengeMove[]];

/** Returns the most that a command can do; `null` for a step that only states an outcome. */
export function moveOf(command: CommandInput): ChallengeMove | null {
  switch (command.type) {
    case 'restart':
      return (command.disk ?? 'kept') === 'kept' ? 'restart' : 'damage-disk';
    case 'packet':
      return command.action === 'release' ? 'hold' : command.action;
    case 'request':
      // Some requests do the work of another command, and need the same permission.
      if (command.request.type === 'configure' || command.request.type === 'propose') return command.request.type;
      return command.request.type === 'change-members' ? 'members' : 'request';
    case 'by-hand':
      return 'hold';
    case 'step':
      return moveOfStep(command.step);
    case 'cut-pattern':
      return 'cut';
    case 'died':
    case 'output':
      return 'crash';
    case 'add':
    case 'remove':
    case 'retire':
      return 'members';
    case 'fail-region':
    case 'cut-off-region':
    case 'restore-region':
      return 'region';
    default:
      return command.type;
  }
}

const LOG_MOVES = {
  'ask-votes': 'fire',
  elect: 'fire',
  replicate: 'deliver',
  operate: 'request',
  transfer: 'request',
  add: 'members',
  remove: 'members',
} as const;

function moveOfStep(step: TraceStep): ChallengeMove | null {
  if (isLogStep(step)) return LOG_MOVES[step.type];
  if (step.type === 'restart') return step.erased ? 'damage-disk' : 'restart';
  if (step.type === 'prepare' || step.type === 'accept') return 'propose';
  if (step.type === 'cut-off' || step.type === 'heal') return 'partition';
  if (step.type === 'drop-all') return 'drop';
  if (step.type === 'chosen' || (step.type === 'replied' && step.to === undefined)) return null;
  if (step.type === 'talk' || step.type === 'replied') return 'deliver';
  return step.type === 'timeout' ? 'fire' : step.type === 'learn' ? 'deliver' : step.type;
}

/** One thing that a command does, with the moves that allow it. */
export interface MoveNeed {
  readonly anyOf: readonly [ChallengeMove, ...ChallengeMove[]];
  /** Why the command needs it, if that is not obvious. */
  readonly because?: string;
}

/** Explains why a command is not among the allowed moves; `null` if it is. challenge-rules.ts also looks at the run. */
export function whyForbidden(command: CommandInput, allowed: readonly ChallengeMove[]): string | null {
  if (command.type === 'by-hand') return whyUnmet([{ anyOf: ['deliver', 'hold'] }], allowed);
  const move = moveOf(command);
  return move === null ? null : whyUnmet([{ anyOf: [move] }], allowed);
}

export function whyUnmet(needs: readonly MoveNeed[], allowed: readonly ChallengeMove[]): string | null {
  const need = needs.find(({ anyOf }) => !anyOf.some((move) => allowed.includes(move)));
  if (need === undefined) return null;
  const options = new Intl.ListFormat('en-GB', { type: 'disjunction' }).format(allowed.map((one) => moveTexts[one]));
  const because = need.because === undefined ? '' : `: ${need.because}`;
  return `this challenge does not let you ${moveTexts[need.anyOf[0]]}${because}. You may ${options}`;
}
