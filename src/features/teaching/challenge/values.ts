/** Matches the values that a goal names with those that the challenge's set-up proposes or writes. */
import { moveOf, type ChallengeMove } from '#cluster/commands/moves.ts';
import type { Pattern } from '#cluster/script/patterns.ts';
import { looksSame } from '#cluster/world/same-text.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { readGoal, type Goal } from '#scenario/teaching/challenge.ts';
import type { ConditionVocabulary } from '#scenario/expectations/conditions.ts';
import { readForbidden, type Expectation } from '#scenario/expectations/expectations.ts';
import { operationFor } from '#cluster/by-hand/plan-step.ts';
import { sortOf, textOfOperation } from '#protocols/log-service/command.ts';
import { writeOf } from '#scenario/trace/trace.ts';
import { isOperationText } from '#protocols/log-service/text.ts';
import { matchName } from '#util/spelling.ts';
import type { ChallengeHeader } from './setup.ts';

/** Quotation marks that the parser of conditions takes for part of a value. Word processors put them in. */
const OTHER_QUOTES = /^[“”„‟«»‘’‚'`](.+)[“”«»‘’'`]$/u;

const FIXED_RESULTS = ['done', 'nothing', 'swapped'];

export interface NamedValue {
  /** A result is what a client is answered; a value is what the servers agree on. */
  readonly kind: 'value' | 'result';
  readonly text: string;
}

export interface KnownValues {
  readonly texts: readonly string[];
  /** Whether the player or the built-in client can bring in others. */
  readonly isOpen: boolean;
}

/** Returns the kinds of command that can occur in an attempt: the allowed moves, and those of the set-up. */
export function possibleMoves({ challenge, script = [] }: ChallengeHeader): ReadonlySet<ChallengeMove> {
  return new Set([...challenge.moves, ...script.flatMap(({ command }) => moveOf(command) ?? [])]);
}

export function knownValues(header: ChallengeHeader, kind: NamedValue['kind']): KnownValues {
  const { challenge, client, engine, protocol, script = [] } = header;
  const commands = script.map(({ command }) => command);
  if (kind === 'result') {
    const written = commands.flatMap((command) => {
      if (command.type === 'step' && command.step.type === 'operate')
        return (command.step.operation['value'] as string | undefined) ?? [];
      if (command.type !== 'request') return [];
      const request = protocolNamed(protocol).request(command.request, engine) as { operation?: { value?: string } };
      return request.operation?.value ?? [];
    });
    return {
      texts: [...new Set([...written, ...FIXED_RESULTS])],
      isOpen: challenge.moves.includes('request') || possibleMoves(header).has('propose'),
    };
  }
  const proposed = commands
    .filter((command) => moveOf(command) === 'propose')
    .map((command) => (command.type === 'propose' ? command.value : undefined));
  const hasClient = client.enabled || possibleMoves(header).has('client');
  return {
    texts: [...new Set(proposed.filter((value) => value !== undefined))],
    isOpen: hasClient || challenge.moves.includes('propose') || proposed.includes(undefined),
  };
}

export function valueIn(pattern: Pattern): NamedValue | null {
  if (pattern.type === 'answered') return pattern.result === null ? null : { kind: 'result', text: pattern.result };
  return 'value' in pattern && pattern.value !== null ? { kind: 'value', text: pattern.value } : null;
}

/** Returns what must or must not happen. That several nodes know a value counts as one node learning it. */
export function patternOf({ subject }: Expectation): Pattern {
  if (subject.type === 'occurs') return subject.pattern;
  return { type: 'learns', node: null, slot: subject.slot, value: subject.value };
}

/** Returns the value that the author meant: without curly quotes, and in the set-up's spelling if no other can occur. */
export function meantValue({ kind, text }: NamedValue, header: ChallengeHeader): string {
  const { texts, isOpen } = knownValues(header, kind);
  if (texts.some((known) => looksSame(known, text))) return text;
  const bare = text.replace(OTHER_QUOTES, '$1');
  return isOpen || header.given !== undefined ? bare : (matchName(bare, texts) ?? bare);
}

/** Whether steps such as `n1 proposes red` can write to the challenge's log. */
export function writesByHand(header: ChallengeHeader): boolean {
  const moves = possibleMoves(header);
  const canAsk = moves.has('propose') || header.challenge.moves.includes('request');
  return protocolNamed(header.protocol).propose === null && moves.has('deliver') && canAsk;
}

/** Returns the operation by which the challenge's own steps write a value to its log, or `null`. */
export function setupWriteOf(value: string, { protocol, script = [] }: ChallengeHeader): string | null {
  const steps = script.flatMap(({ command }) => (command.type === 'step' ? command.step : []));
  return protocolNamed(protocol).propose === null ? writeOf(value, steps) : null;
}

/** As in a trace, a goal may call such an entry by the proposed word. */
function meantEntry(named: NamedValue, header: ChallengeHeader): string {
  const text = meantValue(named, header);
  const written = named.kind === 'value' ? setupWriteOf(text, header) : null;
  if (written !== null) return written;
  const isWord = named.kind === 'value' && !text.includes(' ') && !isOperationText(text) && sortOf(text) === 'command';
  return isWord && writesByHand(header) ? textOfOperation(operationFor(text)) : text;
}

function vocabularyOf({ protocol, nodes, clients, names }: ChallengeHeader): ConditionVocabulary {
  return { protocol: protocolNamed(protocol), nodes, clients, ...(names && { names }) };
}

/** Parses the goal as it is written. @throws ConditionError */
export function writtenGoals(header: ChallengeHeader): Goal[] {
  return header.challenge.goal.map((text) => readGoal(text, vocabularyOf(header)));
}

/** Returns what each part of the goal forbids: `two values` for `never two values`, and `null` without `never`. */
export function forbiddenConditions(header: ChallengeHeader): (string | null)[] {
  return header.challenge.goal.map((text) => readForbidden(text, vocabularyOf(header)));
}

/** Parses the goal, with each value as it was meant. @throws ConditionError */
export function meantGoals(header: ChallengeHeader): Goal[] {
  const corrected = (pattern: Pattern): Pattern => {
    const named = valueIn(pattern);
    return named === null ? pattern : { ...pattern, [named.kind]: meantEntry(named, header) };
  };
  return writtenGoals(header).map((goal): Goal => {
    if (!('subject' in goal)) return goal;
    const { subject, after } = goal;
    const pattern = corrected(patternOf(goal));
    return {
      ...goal,
      subject:
        subject.type === 'occurs' ? { ...subject, pattern } : { ...subject, value: valueIn(pattern)?.text ?? null },
      after: after && { ...after, pattern: corrected(after.pattern) },
    };
  });
}
