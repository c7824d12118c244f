/** Reads an answer that is handed in as a trace. Only its moves are taken: the set-up is always the challenge's. */
import { isEqual } from 'es-toolkit/predicate';
import type { Command } from '#cluster/commands/commands.ts';
import { allowsByHand } from '#cluster/execute/challenge-rules.ts';
import { ProseFinder } from '#scenario/trace/grammar/prose.ts';
import { stepForPartition } from '#cluster/by-hand/partition-step.ts';
import { kindOf } from '#cluster/run-file/kind.ts';
import { namesRole } from '#cluster/script/leader-placeholder.ts';
import type { ScriptedCommand } from '#cluster/script/scripted.ts';
import { idOf } from '#protocols/kit/protocol.ts';
import { VOTERS_FIELD } from '#protocols/roles.ts';
import { lineText, readHandText, type ReadText } from '#scenario/trace/text.ts';
import { readScenarioSource, scenarioIn, type ScenarioSource } from '#scenario/parse.ts';
import { namesIn, withNodeIds } from '#scenario/names.ts';
import { Refusal } from '#util/refusal.ts';
import { closestName } from '#util/spelling.ts';
import type { SettingsTree } from './engines.ts';
import type { ChallengeHeader, ChallengeSetup } from './setup.ts';
import { ownSetupOf } from './own-setup.ts';

export interface AnswerLine {
  readonly command: Command | 'wait';
  /** The time up to which the cluster runs first, µs. */
  readonly at?: number | undefined;
  /** Where the student finds it, such as `line 4`. */
  readonly where: string;
}

export interface ChallengeAnswer {
  /** `null` if the file has only commands. */
  readonly lines: readonly AnswerLine[] | null;
  readonly commands: readonly ScriptedCommand[];
  /** The time up to which the cluster runs after the lines, µs; `null` if it stays By hand. */
  readonly until: number | null;
  /** In a copy of the challenge's file, `until` is the time limit, and not the student's choice. */
  readonly isCopy: boolean;
  /** Whether the file may be a scenario that was saved from a run, rather than typed. */
  readonly isSaved: boolean;
  readonly warnings: readonly string[];
}

/** A line of a typed answer that is neither a step nor prose. */
export class UnreadLine extends Refusal {
  /** The text above the line. */
  readonly above: string;

  constructor(message: string, above: string) {
    super(message);
    this.above = above;
  }
}

/** Words before a step that only place it in the answer. Without a comma, `second` may pick a message. */
const OPENER =
  /^[\s\d.)*-]*(?:(?:my )?(?:answer|solution|steps):|(?:and )?(?:(?:first|second|third|last)(?:ly|(?=[,:]))|after that|afterwards|then|finally)[,:]?)\s+(?=\p{L})/iu;
const WAIT = /^[\s\d.)*-]*wait\.?\s*(#.*)?$/i;
const LET_IT_RUN = /^[\s\d.)*-]*let it run\.?\s*(#.*)?$/i;

/** A row quotes the start of the first few lines that it skips, and gives the numbers of the others. */
const QUOTED_LINES = 5;
const QUOTE_LENGTH = 40;

/** The fields of a challenge that decide how steps and commands are read. */
const SCOPE_FIELDS = [
  'protocol',
  'like',
  'nodes',
  'names',
  'clients',
  'config',
  'given',
  'nonVoting',
  'regions',
  'roundTrips',
  VOTERS_FIELD,
];

export function isScenarioText(text: string): boolean {
  return kindOf(text) === 'scenario' || /(^|[{,])[ \t]*["']?(trace|commands)["']?\s*:/m.test(text);
}

/** @throws Refusal with the line that cannot be read */
export function readAnswer(setup: ChallengeSetup, text: string, name: string): ChallengeAnswer {
  const answer = isScenarioText(text) ? fromScenario(setup, text, name) : fromText(setup.header, text);
  return withoutSetup(setup.header, answer);
}

/** Reads the text of *Edit as text*, and the lines `wait` and `let it run`. */
function fromText(header: ChallengeHeader, text: string): ChallengeAnswer {
  const rows = text.replace(/^\uFEFF/, '').split(/\r\n?|\n/);
  const plain = withoutOpeners(
    rows.map((row) => row.replace(WAIT, '').replace(LET_IT_RUN, '{ type: by-hand, on: false }')),
    header,
  );
  const whole = readHandText(plain.join('\n'), header);
  const prose = proseIn(rows, whole, header);
  const read =
    prose.length === 0
      ? whole
      : readHandText(plain.map((row, at) => (prose.includes(at) ? '' : row)).join('\n'), header);
  const told = ({ line, message }: (typeof read.problems)[number]) => `line ${line}: ${message}`;
  const [problem] = read.problems;
  if (problem !== undefined) throw new UnreadLine(told(problem), rows.slice(0, problem.line - 1).join('\n'));
  if (read.lines.length === 0) throw new Refusal('the file has no step');
  const waits = rows.flatMap((row, index) => (WAIT.test(row) ? { command: 'wait' as const, row: index + 1 } : []));
  const lines = [...read.lines, ...waits].sort((a, b) => a.row - b.row);
  let isByHand = true;
  for (const { command, row } of lines) {
    if (command !== 'wait' && command.type === 'by-hand') isByHand = command.on;
    else if (!isByHand && (command === 'wait' || command.type === 'step'))
      throw new Refusal(`line ${row}: no step can follow "let it run". To reach the next command, write "wait"`);
  }
  return {
    lines: lines.map(({ row, ...line }) => ({ ...line, where: `line ${row}` })),
    commands: [],
    until: isByHand ? null : header.challenge.until,
    isCopy: false,
    isSaved: false,
    warnings: [...(prose.length === 0 ? [] : [skippedText(rows, prose)]), ...read.warnings.map(told)],
  };
}

/** Drops `Answer:` or `First,` from the rows that are a step only without it. */
function withoutOpeners(rows: readonly string[], header: ChallengeHeader): readonly string[] {
  if (!rows.some((row) => OPENER.test(row))) return rows;
  const names = new Set(header.names?.map((name) => name.toLowerCase()));
  const hasName = (words: string): boolean =>
    words
      .toLowerCase()
      .split(/\W+/)
      .some((word) => names.has(word));
  const bare = rows.map((row) => row.replace(OPENER, (opener) => (hasName(opener) ? opener : '')));
  const stepsIn = (some: readonly string[]) =>
    new Set(readHandText(some.join('\n'), header).lines.map(({ row }) => row - 1));
  const [asTyped, asBare] = [stepsIn(rows), stepsIn(bare)];
  return rows.map((row, at) => (asBare.has(at) && !asTyped.has(at) ? bare[at]! : row));
}

/** Returns the indexes of the rows that are prose. Without any step, there is nothing that prose could stand around. */
function proseIn(rows: readonly string[], { lines, problems }: ReadText, header: ChallengeHeader): number[] {
  if (problems.length === 0) return [];
  const finder = new ProseFinder(header);
  const steps = new Set(lines.map(({ row }) => row - 1));
  const isTiming = (row: string): boolean =>
    /^[\s\d.)*-]*(?:(?:then|now|finally),? )?(?:wait\b|let\b.{0,20}\brun)/i.test(row) ||
    closestName(row.replace(/^[\s\d.)*-]+/, ''), ['wait', 'let it run']) !== undefined;
  const unread = problems.map(({ line }) => line - 1);
  const end = unread.findIndex((at) => isTiming(rows[at]!) || !finder.isProse(rows, at, steps));
  return end >= 0 ? unread.slice(0, end) : steps.size === 0 ? [] : unread;
}

function skippedText(rows: readonly string[], prose: readonly number[]): string {
  const named = prose.map((at, index) => {
    const letters = Array.from(rows[at]!.trim());
    const start =
      letters.length > QUOTE_LENGTH ? `${letters.slice(0, QUOTE_LENGTH).join('').trimEnd()}…` : letters.join('');
    return index < QUOTED_LINES ? `${at + 1} (“${start}”)` : at + 1;
  });
  return `skipped as prose: ${prose.length === 1 ? 'line' : 'lines'} ${named.join(', ')}`;
}

const ignoredText = (field: string): string => `"${field}" is not as in the challenge, and was ignored`;

/** Reads a scenario's moves as if they stood in the challenge's file, and warns of a set-up of its own. */
function fromScenario(setup: ChallengeSetup, text: string, name: string): ChallengeAnswer {
  const { header, stated } = setup;
  const { differing = [], isSaved = false } = ownSetupOf({ header, stated }, text, name) ?? {};
  let ignored: readonly string[] = [];
  const readMoves = (source: ScenarioSource): ChallengeAnswer => {
    const answer = source.given as SettingsTree;
    if (answer.trace === undefined && answer.commands === undefined && !isSaved)
      throw new Refusal(`the scenario has no "${allowsByHand(header) ? 'trace' : 'commands'}"`);
    ignored = [...new Set([...ignoredFields(setup, answer), ...ignoredNames(setup, answer), ...differing])];
    const read = scenarioIn(source, movesInChallenge(setup, answer));
    const { trace, commands, until, fieldRemarks = [], stepRemarks = [] } = read;
    const aboutSteps = fieldRemarks.filter(
      ({ field, message }) => field.startsWith('trace') || stepRemarks.some((one) => one.message === message),
    );
    return {
      lines:
        trace?.steps.map((step, index) => ({ command: { type: 'step', step }, where: `step ${index + 1}` })) ?? null,
      commands,
      until: trace?.thenRuns === false ? null : Math.min(until ?? Infinity, header.challenge.until),
      isCopy: 'challenge' in answer,
      isSaved,
      warnings: [...ignored.map(ignoredText), ...aboutSteps.map((remark) => remark.text)],
    };
  };
  try {
    return readScenarioSource(text, name, readMoves);
  } catch (error) {
    if (!(error instanceof Refusal) || ignored.length === 0) throw error;
    // An ignored field may be the cause, such as a step for a node that only the student's file declares.
    throw new Refusal([...ignored.map(ignoredText), error.message].join('; '));
  }
}

/** Whether grading uses the student's server names: the challenge has none, and the number of servers is the same. */
function takesNames(header: ChallengeHeader, answer: SettingsTree): boolean {
  return header.names === undefined && (withNodeIds(answer) as SettingsTree).nodes === header.nodes.length;
}

/** Returns `['names']` or `['nodes']` if that field has server names that grading ignores; otherwise `[]`. */
function ignoredNames({ header }: ChallengeSetup, answer: SettingsTree): string[] {
  // Further names may be those of servers that the answer adds.
  const founders = namesIn(answer)?.slice(0, header.nodes.length);
  const differs = founders?.some((name, at) => name !== (header.names?.[at] ?? idOf(at + 1)));
  return differs && !takesNames(header, answer) ? ['names' in answer ? 'names' : 'nodes'] : [];
}

/** Returns a scenario with the challenge's set-up, and the student's trace or commands. */
function movesInChallenge({ header, stated }: ChallengeSetup, answer: SettingsTree): SettingsTree {
  const answerWithIds = withNodeIds(answer) as SettingsTree;
  return {
    synod: 1,
    title: 'Answer',
    ...picked(stated, SCOPE_FIELDS),
    ...picked(answerWithIds, takesNames(header, answer) ? ['names'] : []),
    ...picked(answer, ['trace', 'commands', 'until']),
  };
}

/** Returns the answer's fields of a set-up that are neither as the challenge states them, nor as it runs. */
function ignoredFields({ header, stated }: ChallengeSetup, answer: SettingsTree): string[] {
  const answerWithIds = withNodeIds(answer) as SettingsTree;
  const inEffect: SettingsTree = { ...header, nodes: header.nodes.length };
  // Names also give the number of nodes.
  const own: SettingsTree = { ...answer, nodes: answerWithIds.nodes };
  return ['protocol', 'nodes', 'seed', 'mutant', 'checks', 'given', 'links'].filter(
    (field) => field in answerWithIds && ![inEffect, stated].some((challenge) => isEqual(challenge[field], own[field])),
  );
}

function picked(fields: SettingsTree, names: readonly string[]): SettingsTree {
  return Object.fromEntries(Object.entries(fields).filter(([name]) => names.includes(name)));
}

/** A copy of the challenge, or a scenario saved from the window, repeats the set-up's steps and commands. */
function withoutSetup(header: ChallengeHeader, answer: ChallengeAnswer): ChallengeAnswer {
  const { script = [] } = header;
  const unclaimed = [...script];
  const commands = answer.commands.filter((one) => {
    // A saved scenario gives a conditional command the time at which it ran.
    const index = unclaimed.findIndex(
      (own) => isSame(own.command, one.command) && ('when' in own || ('at' in one && own.at === one.at)),
    );
    if (index >= 0) unclaimed.splice(index, 1);
    return index < 0;
  });
  return { ...answer, lines: answer.lines && ownLines(header, answer.lines), commands };
}

/** The window's text also lists the set-up's commands that ran By hand, and a partition among them as a step. */
function ownLines(header: ChallengeHeader, lines: readonly AnswerLine[]): AnswerLine[] {
  const { script = [] } = header;
  const textOf = ({ command }: Pick<AnswerLine, 'command'>): string => {
    if (command === 'wait') return command;
    const step = command.type === 'partition' ? stepForPartition(command.groups) : null;
    return lineText({ command: step === null ? command : { type: 'step', step } }, header);
  };
  const start = script.findIndex(({ command }) => command.type === 'by-hand');
  const opening = start < 0 ? [] : script.slice(start + 1).filter((one) => 'at' in one && one.at === 0);
  const texts = lines.map(textOf);
  const repeated = [opening, opening.filter(({ command }) => command.type === 'step')].find((list) =>
    list.every((one, index) => textOf(one) === texts[index]),
  );
  const conditional = script.filter((one) => 'when' in one && !namesRole(one.command)).map(textOf);
  return lines.slice(repeated?.length ?? 0).filter((line) => {
    const index = conditional.indexOf(textOf(line));
    if (index >= 0) conditional.splice(index, 1);
    return index < 0;
  });
}

/** A saved scenario names the server that had the role. */
function isSame(scripted: Command, written: Command): boolean {
  return namesRole(scripted) ? scripted.type === written.type : isEqual(scripted, written);
}
