/** Plays a handed-in trace on a challenge's set-up, as a player would in the window. The result is an ordinary run. */
import { nextWait, whyAgainstRules } from '#cluster/execute/challenge-rules.ts';
import { CommandError, type Command } from '#cluster/commands/commands.ts';
import type { Run, RunPlace } from '#cluster/setup/run.ts';
import { namesRole } from '#cluster/script/leader-placeholder.ts';
import type { ScriptedCommand, TimedCommand } from '#cluster/script/scripted.ts';
import type { TraceStep } from '#protocols/kit/trace.ts';
import { lineText } from '#scenario/trace/text.ts';
import { timeText } from '#util/format.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import type { ChallengeAnswer, AnswerLine } from './read-answer.ts';
import type { ChallengeHeader } from './setup.ts';

/** Why an answer was not played to its end. */
export interface AnswerFailure {
  readonly outcome: 'failed' | 'forbidden-move';
  readonly reason: string;
}

export interface PlayedAnswer {
  readonly run: Run;
  readonly end: RunPlace;
  readonly obstacle: AnswerFailure | null;
  /** The first line whose step began but could not finish, such as a lost election. */
  readonly stuckLine: string | null;
  readonly isByHand: boolean;
  /** The number of events after each line that was played. */
  readonly lineEnds: readonly number[];
}

/** Which commands come after the other events of their instant, as they do after single steps. */
export type Lateness = 'none' | 'by-hand' | 'all';

/**
 * Yields at each line and time slice.
 * @param workMax the judge's limit, past which nothing needs to be played
 */
export function* playAnswer(
  header: ChallengeHeader,
  answer: ChallengeAnswer,
  workMax: number,
  late: Lateness = 'none',
): Generator<void, PlayedAnswer> {
  const { lines, commands, until } = answer;
  // The script knows how to wait for a condition and to find the leader. The judge counts such commands as moves.
  const script = [...(header.script ?? []), ...commands.filter((one) => !isPlain(one))];
  const player = new Player({ ...header, script }, workMax);
  const obstacle = (lines && (yield* player.playLines(lines))) ?? null;
  if (obstacle !== null || until === null) return player.result(obstacle);
  if (lines !== null) player.letRun();
  return player.result(yield* player.playCommands(commands.filter(isPlain), until, late));
}

function isPlain(one: ScriptedCommand): one is TimedCommand {
  return 'at' in one && !namesRole(one.command);
}

class Player {
  readonly #header: ChallengeHeader;
  readonly #workMax: number;
  readonly #lineEnds: number[] = [];
  #cluster: InlineCluster;
  #slices = 0;
  #stuckLine: string | null = null;

  constructor(header: ChallengeHeader, workMax: number) {
    this.#header = header;
    this.#workMax = workMax;
    this.#cluster = new InlineCluster(header);
  }

  result(obstacle: AnswerFailure | null): PlayedAnswer {
    const { now, log, hand } = this.#cluster.scheduler;
    return {
      run: this.#cluster.run(),
      end: { at: now, seq: log.seq },
      obstacle,
      stuckLine: this.#stuckLine,
      isByHand: hand !== null,
      lineEnds: this.#lineEnds,
    };
  }

  letRun(): void {
    this.#cluster.letRun();
  }

  *playLines(lines: readonly AnswerLine[]): Generator<void, AnswerFailure | null> {
    this.#settle();
    const refusal = this.#give({ type: 'by-hand', on: true });
    if (refusal !== null) return refusal;
    for (const { command, at, where } of lines) {
      yield;
      if (at !== undefined) yield* this.#runUntil(Math.min(at, this.#header.challenge.until));
      if (command === 'wait') {
        if (!(yield* this.#wait()))
          return { outcome: 'failed', reason: `${where}: there is no later command to wait for` };
      } else if (command.type !== 'step' || !(yield* this.#awaitProposal(command.step))) {
        const obstacle = command.type === 'step' ? yield* this.#takeWhenPossible(command) : this.#give(command);
        const line = `${where}, “${lineText({ command }, this.#header)}”`;
        if (obstacle !== null) return placed(obstacle, line);
        if (command.type === 'step' && this.#cluster.scheduler.hand?.isStuck) this.#stuckLine ??= line;
      }
      this.#lineEnds.push(this.#cluster.scheduler.log.seq);
    }
    return null;
  }

  *playCommands(
    commands: readonly TimedCommand[],
    until: number,
    late: Lateness,
  ): Generator<void, AnswerFailure | null> {
    const { scheduler } = this.#cluster;
    for (const { at, command } of commands.filter((one) => one.at < until).sort((a, b) => a.at - b.at)) {
      yield* this.#runUntil(at);
      if (scheduler.now < at) break;
      const enters = command.type === 'by-hand' && command.on;
      // The window opens with the nodes started.
      if (late === 'all' || (enters && (late === 'by-hand' || at === 0))) this.#settle();
      while (scheduler.isScriptDue()) this.#cluster.executeSlice(scheduler.plan(at + 1, true));
      if (scheduler.hand !== null) this.#settle();
      const obstacle = this.#give(command);
      // As in any scenario, an impossible command is skipped, and an impossible step ends the run.
      if (obstacle === null || (obstacle.outcome === 'failed' && command.type !== 'step')) continue;
      return placed(obstacle, `“${lineText({ command }, this.#header)}” at ${timeText(at)}`);
    }
    yield* this.#runUntil(until);
    return null;
  }

  /** Waits for the challenge's timed commands only if that makes the step playable. */
  *#takeWhenPossible(command: Command): Generator<void, AnswerFailure | null> {
    const first = this.#give(command);
    if (first === null) return null;
    const [run, checkpoint] = [this.#cluster.run(), this.#cluster.checkpoint()];
    let later: AnswerFailure | null = null;
    while (yield* this.#wait()) {
      const obstacle = this.#give(command);
      if (obstacle === null) return null;
      if (obstacle.reason !== first.reason)
        later ??= {
          ...obstacle,
          reason: `after the command at ${timeText(this.#cluster.now - 1)}, ${obstacle.reason}`,
        };
    }
    this.#cluster = InlineCluster.resume(run, checkpoint);
    // A step that only comes too early is forbidden for that alone, so the later reason is the one that helps.
    const isEarly = first.outcome === 'forbidden-move' || !this.#hasSteps;
    return isEarly && later?.outcome === first.outcome ? later : first;
  }

  /** A line may restate a proposal of the set-up that the player could not make. @returns whether it does */
  *#awaitProposal(step: TraceStep): Generator<void, boolean> {
    const { script = [], challenge } = this.#header;
    if (step.type !== 'propose' || challenge.moves.includes('propose')) return false;
    const own = script
      .filter(isPlain)
      .find(({ command }) => command.type === 'propose' && command.node === step.node && command.value === step.value);
    if (own === undefined) return false;
    while (this.#cluster.now < own.at && (yield* this.#wait()));
    return true;
  }

  get #hasSteps(): boolean {
    return this.#cluster.scheduler.journal.some(({ command }) => command.type === 'step');
  }

  *#wait(): Generator<void, boolean> {
    const { now, hand } = this.#cluster.scheduler;
    const wait = nextWait(this.#header, { now, hasSteps: this.#hasSteps, isHolding: hand?.before.isHolding === true });
    if (wait === null) return false;
    for (const command of wait.before) this.#give(command);
    yield* this.#runUntil(wait.at + 1);
    for (const command of wait.after) this.#give(command);
    return this.#cluster.now > now;
  }

  #give(command: Command): AnswerFailure | null {
    const { scheduler } = this.#cluster;
    if (command.type === 'by-hand' && command.on === (scheduler.hand !== null)) return null;
    const why = whyAgainstRules(scheduler, command);
    if (why !== null) return { outcome: 'forbidden-move', reason: why };
    try {
      this.#cluster.command(command);
    } catch (error) {
      if (!(error instanceof CommandError)) throw error;
      return { outcome: 'failed', reason: error.message };
    }
    if (scheduler.hand !== null) this.#settle();
    return null;
  }

  /** Runs whatever is due now, the script included. */
  #settle(): void {
    for (const limit = this.#cluster.now + 1; this.#cluster.step(limit););
  }

  *#runUntil(limit: number): Generator<void, void> {
    const { log } = this.#cluster.scheduler;
    // Twice the limit, because the judge may need fewer slices, and it is the judge that must give up.
    while (log.seq + this.#slices++ <= 2 * this.#workMax && this.#cluster.runNextSlice(limit)) yield;
  }
}

function placed({ outcome, reason }: AnswerFailure, where: string): AnswerFailure {
  return { outcome, reason: `${where}${outcome === 'failed' ? ', is impossible' : ''}: ${reason}` };
}
