/** Follows a scenario's expectations and commands for the window, from any checkpoint of its run. */
import type { RunEvent } from '#cluster/events/events.ts';
import type { DatedExpectation } from '#cluster/replay/timeline.ts';
import type { Scheduler } from '#cluster/scheduler/scheduler.ts';
import type { AnyProtocol } from '#protocols/kit/protocol.ts';
import { verdictMomentText } from '#util/format.ts';
import { ExpectationJudge, type Expected, type JudgeState } from '../expectations/expect.ts';
import { unrunCommands } from '../waiting.ts';
import { MissedCommands, type MissedState } from './missed-commands.ts';

export interface WatchState {
  readonly judge: JudgeState;
  readonly commands: MissedState;
}

export class ExpectationWatch {
  readonly #judge: ExpectationJudge;
  readonly #commands: MissedCommands;
  readonly #until: number;
  /** The missed commands once the scenario has ended, when they can no longer change. */
  #missed: readonly string[] | null = null;

  constructor(expected: Expected, protocol: AnyProtocol, from?: WatchState) {
    // The window shows moments as its clock does.
    this.#judge = new ExpectationJudge(expected, protocol, from?.judge, verdictMomentText);
    this.#commands = new MissedCommands(from?.commands);
    this.#until = expected.until;
  }

  take(event: RunEvent): void {
    this.#judge.take(event);
    // A request that the user makes after the scenario's end is none of its commands.
    if (event.at < this.#until) this.#commands.take(event);
  }

  end(at: number): void {
    this.#judge.end(at);
  }

  dated(): readonly DatedExpectation[] {
    return this.#judge.dated();
  }

  missed(scheduler: Scheduler): readonly string[] {
    if (this.#missed !== null || scheduler.now < this.#until) return this.#missed ?? [];
    // The window plays on after the scenario's end, which the expectations do not see.
    const run = { header: scheduler.header, journal: scheduler.journal.filter(({ at }) => at < this.#until) };
    return (this.#missed = this.#commands.list(unrunCommands(run, scheduler.scriptProgress(), this.#until)));
  }

  save(): WatchState {
    return { judge: this.#judge.save(), commands: this.#commands.save() };
  }
}
