/** Finds likely mistakes in a challenge's file, before a class is graded against it. */
import { isEqual } from 'es-toolkit/predicate';
import type { ChallengeMove } from '#cluster/commands/moves.ts';
import { fieldText } from '#cluster/commands/schema-problems.ts';
import { fileProblemText, PROBLEMS_MAX } from '#cluster/run-file/error.ts';
import type { Pattern } from '#cluster/script/patterns.ts';
import { isClient, nameOf } from '#protocols/kit/protocol.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { CHALLENGE_SEED_DEFAULT } from '#scenario/teaching/challenge.ts';
import type { Expectation } from '#scenario/expectations/expectations.ts';
import { NOTHING_ANSWERED } from '#cluster/checks/linearizability/answered.ts';
import { lineOf, readScenarioSource } from '#scenario/parse.ts';
import { timeText } from '#util/format.ts';
import { writtenIndex, type Scenario } from '#scenario/schema.ts';
import { scenarioRun } from '#scenario/start.ts';
import { playIdle, type IdleRun } from './idle-run.ts';
import { challengePlayed } from './library.ts';
import { isRuledOutByGiven, keepsAgreement } from './dead-ends.ts';
import { isChallenge, type ChallengeHeader } from './setup.ts';
import { valueSlip } from './value-slips.ts';
import { knownValues, meantGoals, meantValue, patternOf, possibleMoves, valueIn, writtenGoals } from './values.ts';

interface Slip {
  readonly path: readonly PropertyKey[];
  readonly message: string;
}

/** Occurrences that only a command brings about, with the moves that can. */
const CAUSES: { readonly [type in Pattern['type']]?: readonly ChallengeMove[] } = {
  crashes: ['crash', 'region', 'members', 'fault'],
  restarts: ['restart', 'damage-disk', 'region', 'members'],
  parted: ['partition', 'cut', 'region'],
  healed: ['partition', 'mend', 'region', 'members'],
  joins: ['members'],
  leaves: ['members'],
};

/**
 * Returns up to ten warnings, each with its line; none if the scenario is not a challenge.
 * @param text the scenario's source
 * @param mayBeSolution whether the file may be a player's copy, whose commands are meant to reach the goal
 */
export function challengeWarnings(
  scenario: Scenario,
  text: string | null,
  name: string,
  mayBeSolution = false,
): string[] {
  if (scenario.challenge === undefined) return [];
  const { header } = scenarioRun(scenario, CHALLENGE_SEED_DEFAULT);
  if (!isChallenge(header)) return [];
  const idle = playIdle(header);
  // A player's moves may well keep a command of the set-up from running.
  const commands = commandSlips(scenario, header, mayBeSolution ? { ...idle, refused: new Map() } : idle);
  const slips = [...goalSlips(header, idle), ...commands, ...ruleSlips(scenario, header)];
  if (idle.isSolved && !mayBeSolution) {
    const message = 'is reached without a move, so whoever only presses Play has solved the challenge';
    slips.push({ path: ['challenge', 'goal'], message });
  }
  if (idle.gaveUpAt !== null) {
    const message = `is too late: the judge gives up after about ${timeText(idle.gaveUpAt)} of this run, and grades it too-long`;
    slips.push({ path: ['until'], message });
  }
  const source = text === null ? null : readScenarioSource(text, name, (written) => written);
  return slips.slice(0, PROBLEMS_MAX).map(({ path, message }) =>
    fileProblemText(name, {
      line: source && lineOf(source.document, path, null, source.lines),
      field: fieldText(path),
      message,
    }),
  );
}

/** Whether the challenge's own trace stops at an impossible step, so that players do not begin where it was meant to end. */
export function stopsInOwnTrace({ trace, commands }: Scenario, header: ChallengeHeader): boolean {
  const step = trace === undefined ? null : playIdle(header).impossibleStep;
  return step !== null && step < header.script!.length - commands.length;
}

/** Whether a scenario adds moves to a challenge of the library. */
export function addsMoves(scenario: Scenario): boolean {
  if (scenario.challenge === undefined) return false;
  const { header } = scenarioRun(scenario, CHALLENGE_SEED_DEFAULT);
  return isChallenge(header) && challengePlayed(header).added > 0;
}

function goalSlips(header: ChallengeHeader, idle: IdleRun): Slip[] {
  const meant = meantGoals(header);
  const expectations = meant.filter((one) => 'subject' in one);
  return writtenGoals(header).flatMap((written, index) => {
    const goal = meant[index]!;
    if (!('subject' in written) || !('subject' in goal)) return [];
    const messages = [patternOf(written), written.after?.pattern].flatMap((pattern) => {
      const named = pattern && valueIn(pattern);
      if (!named) return [];
      const text = meantValue(named, header);
      const reading = `was read with ${JSON.stringify(text)} in place of ${JSON.stringify(named.text)}: write it that way`;
      return valueSlip({ ...named, text }, header, idle) ?? (text === named.text ? [] : reading);
    });
    const never = whyNeverMet(goal, header) ?? contradiction(goal, expectations, header);
    if (never !== null) messages.push(`can never be met: ${never}`);
    if (idle.atStart[index]!.state === 'broken') messages.push('is missed at the very start, before a move can help');
    const { state, why } = idle.atEnd[index]!;
    // It may be the player's task to get an operation answered.
    if (state === 'not-evaluated' && why !== NOTHING_ANSWERED && !header.challenge.moves.includes('request'))
      messages.push(`cannot be judged: ${why}`);
    const { until } = header.challenge;
    if ((goal.within ?? 0) > until) messages.push(`is judged only up to "until", which is ${timeText(until)}`);
    return messages.map((message) => ({ path: ['challenge', 'goal', index], message }));
  });
}

function isRequired({ subject }: Expectation): boolean {
  return subject.type !== 'occurs' || subject.min > 0;
}

function whyNeverMet(goal: Expectation, header: ChallengeHeader): string | null {
  const { subject, after, within } = goal;
  const whyNoAnchor = after && whyNever(after.pattern, after.count, Infinity, header);
  if (whyNoAnchor !== null || !isRequired(goal)) return whyNoAnchor;
  const deadline = after === null ? (within ?? Infinity) : Infinity;
  return whyNever(patternOf(goal), subject.type === 'occurs' ? subject.min : 1, deadline, header);
}

/** Says why a pattern cannot occur `count` times by `deadline` (µs); `null` if it may. */
function whyNever(pattern: Pattern, count: number, deadline: number, header: ChallengeHeader): string | null {
  const { nodes, script = [], mutant, given } = header;
  const moves = possibleMoves(header);
  const causes = CAUSES[pattern.type];
  // A flawed server can crash by itself.
  if (causes !== undefined && mutant === undefined && !causes.some((move) => moves.has(move)))
    return `no allowed move and no command leads to it. Add "${causes[0]}" to "moves"`;
  const actor = 'node' in pattern ? pattern.node : null;
  if (actor !== null && !isClient(actor) && !nodes.includes(actor) && !moves.has('members'))
    return `there is no ${nameOf(actor)}, and no allowed move adds a server`;
  if (pattern.type === 'chosen' && isRuledOutByGiven(pattern, header))
    return 'in the given state, no quorum can lead to it any more';
  const isPledge = pattern.type === 'accepts' || pattern.type === 'promises' || pattern.type === 'votes';
  if (isPledge && count > nodes.length && !moves.has('members')) return `there are only ${nodes.length} nodes`;
  const isConflict = pattern.type === 'conflict' || (pattern.type === 'violated' && pattern.check === 'Agreement');
  if (isConflict && keepsAgreement(header))
    return 'the protocol is correct, and no allowed move breaks it. Add "mutant"';
  const isAboutValues = pattern.type === 'chosen' || pattern.type === 'learns' || pattern.type === 'accepts';
  if (!isAboutValues || protocolNamed(header.protocol).propose === null) return null;
  const { texts, isOpen } = knownValues(header, 'value');
  if (isOpen || given !== undefined) return null;
  if (texts.length === 0) return 'nobody proposes a value. Add a "propose" command, or allow that move';
  const proposals = script.flatMap(({ command, ...trigger }) =>
    command.type === 'propose' && (pattern.value ?? command.value) === command.value
      ? { slot: command.slot, at: 'at' in trigger ? trigger.at : 0 }
      : [],
  );
  if (proposals.length === 0) return null;
  if (pattern.slot !== null && proposals.every(({ slot }) => slot !== undefined && slot !== pattern.slot))
    return `no command proposes that in ${protocolNamed(header.protocol).slotName} ${pattern.slot}`;
  const first = Math.min(...proposals.map(({ at }) => at));
  return first > deadline ? `the value is first proposed at ${timeText(first)}` : null;
}

function contradiction(goal: Expectation, all: readonly Expectation[], header: ChallengeHeader): string | null {
  if (!isRequired(goal)) return null;
  const pattern = patternOf(goal);
  const min = goal.subject.type === 'occurs' ? goal.subject.min : 1;
  const other = all.find((one) => {
    const theirs = patternOf(one);
    if (isRequired(one) && pattern.type === 'chosen' && theirs.type === 'chosen') {
      const isRival = pattern.value !== null && theirs.value !== null && pattern.value !== theirs.value;
      return isRival && pattern.slot !== null && pattern.slot === theirs.slot && keepsAgreement(header);
    }
    const max = one.subject.type === 'occurs' && one.after === null && one.within === null ? one.subject.max : null;
    return max !== null && max < min && covers(theirs, pattern);
  });
  return other === undefined ? null : `it contradicts ${JSON.stringify(other.text)}`;
}

/** Whether every occurrence of `narrow` is one of `wide`. */
function covers(wide: Pattern, narrow: Pattern): boolean {
  const fields = new Map<string, unknown>(Object.entries(narrow));
  return Object.entries(wide).every(([name, value]) => value === null || isEqual(value, fields.get(name)));
}

function commandSlips(scenario: Scenario, header: ChallengeHeader, idle: IdleRun): Slip[] {
  const { commands, links } = scenario;
  const pathOf = (index: number) => ['commands', writtenIndex(scenario, index)];
  const { until } = header.challenge;
  const late = commands.flatMap((one, index) => ('at' in one && one.at >= until ? { at: one.at, index } : []));
  const slips: Slip[] = late.slice(0, 1).map(({ at, index }) => ({
    path: [...pathOf(index), 'at'],
    message:
      `is ${timeText(at)}, but the challenge ends at ${timeText(until)}, so ` +
      `${late.length === 1 ? 'this command never counts' : `this command and ${late.length - 1} more never count`}: raise "until"`,
  }));
  // The script begins with the settings of links, and the trace.
  const first = (header.script?.length ?? 0) - commands.length;
  if (idle.impossibleStep !== null) {
    const at = idle.impossibleStep;
    const path = at < first ? ['trace', at - links.length - 1] : pathOf(at - first);
    slips.push({ path, message: 'is impossible, so the steps after it are not played. synod run gives the rule' });
  }
  for (const [index, one] of commands.entries()) {
    const named = 'when' in one && one.when.pattern ? valueIn(one.when.pattern) : null;
    const message = named && valueSlip(named, header, idle);
    if (message !== null) slips.push({ path: pathOf(index), message });
    const error = idle.refused.get(first + index);
    if (error !== undefined)
      slips.push({ path: pathOf(index), message: `is skipped unless a move changes that: ${error}` });
  }
  return slips;
}

function ruleSlips({ expect, regions }: Scenario, header: ChallengeHeader): Slip[] {
  const { propose, membership } = protocolNamed(header.protocol);
  const possible = possibleMoves(header);
  const canCrash = CAUSES.crashes!.some((move) => possible.has(move));
  const usable: { readonly [move in ChallengeMove]?: boolean } = {
    propose: propose !== null,
    client: propose !== null,
    members: membership,
    region: regions.length > 0,
    restart: canCrash,
    'damage-disk': canCrash,
    mend: possible.has('cut'),
  };
  const slips: Slip[] = [];
  if (header.challenge.moves.every((move) => usable[move] === false))
    slips.push({ path: ['challenge', 'moves'], message: 'has no move that can be made in this cluster' });
  if (expect.length > 0)
    slips.push({ path: ['expect'], message: 'does not count for the grade: only "goal" of the challenge does' });
  return slips;
}
