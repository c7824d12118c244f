/**
 * The live process of one server and, in lock-step, a second process that checks determinism. Their output becomes
 * `output` commands.
 */
import type { OutputCommand } from '#cluster/commands/commands.ts';
import type { ProcessOutput, ProgramException, ProgramProcess, Programs } from '#protocols/kit/programs.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { excerpt, isObject, parsed } from '#protocols/program/json-text.ts';
import { getPaged, type Paged } from '#util/paged.ts';
import { plural } from '#util/plural.ts';

/**
 * The rate limit on journalling a server's standard error, in characters: the burst, and the rate per virtual second.
 */
const STDERR_BURST = 64_000;
const STDERR_RATE = 16_000;
const STDERR_LINE_MAX = 1000;
const DIFFERENCE_SHOWN = 600;

export interface LockStepExchange {
  readonly input: string;
  readonly answer: string;
}

export class LiveNode {
  private readonly node: NodeId;
  private readonly process: ProgramProcess;
  private twin: ProgramProcess | null;
  private fed = 0;
  private canReset = false;
  private differs: string | null = null;
  private allowance = STDERR_BURST;
  private allowanceAt = 0;
  private omitted = 0;
  /** Why the process has ended; `null` while it runs. */
  error: string | null = null;
  exception: ProgramException | undefined;

  constructor(
    programs: Programs,
    node: NodeId,
    { erase, twice }: { readonly erase: boolean; readonly twice: boolean },
  ) {
    this.node = node;
    this.process = programs.start(node, { erase });
    this.twin = twice ? programs.start(node, { erase, twin: true }) : null;
  }

  write(line: string): void {
    if (this.error === null) this.process.write(line);
  }

  /** Returns what a wall-clock process has printed, if anything. @param now virtual time, µs */
  read(now: number): OutputCommand | null {
    if (this.error !== null) return null;
    const printed = this.process.read();
    [this.error, this.exception] = [printed.error, printed.exception];
    const output = this.outputOf(printed, now);
    return output.stdout === undefined && output.stderr === undefined ? null : output;
  }

  /**
   * Sends a line to a lock-step process, after replaying any of the `count` earlier inputs that it has not received.
   */
  ask(line: string, earlier: Paged<LockStepExchange>, count: number, now: number): OutputCommand {
    let printed: ProcessOutput | null = null;
    while (this.fed < count && this.error === null) {
      const { input, answer } = getPaged(earlier, this.fed)!;
      printed = this.exchange(input, answer);
    }
    if (printed === null || this.error === null) printed = this.exchange(line);
    const output = this.outputOf(printed, now);
    if (this.error !== null) output.error = this.error;
    if (this.differs !== null) output.differs = this.differs;
    this.differs = null;
    return output;
  }

  kill(): void {
    const reusable = this.canReset && this.error === null;
    this.process.kill(reusable);
    this.twin?.kill(reusable);
  }

  private exchange(input: string, recorded?: string): ProcessOutput {
    this.process.write(input);
    this.twin?.write(input);
    const printed = this.process.answer();
    const answer = answerIn(printed);
    [this.error, this.exception] = [printed.error, printed.exception];
    if (++this.fed === 1) this.canReset = offersReset(answer);
    if (recorded !== undefined) this.compare(input, recorded, answer);
    // Skip the second process if the first has hung, to avoid waiting for another timeout.
    if (this.twin !== null && this.error === null) this.compare(input, answer, answerIn(this.twin.answer()));
    return printed;
  }

  private compare(input: string, first: string, second: string): void {
    if (first === second || this.differs !== null) return;
    let same = 0;
    while (first[same] === second[same]) same++;
    const from = same < DIFFERENCE_SHOWN * 0.8 ? 0 : same - DIFFERENCE_SHOWN / 2;
    const shown = (line: string): string => (from > 0 ? '…' : '') + excerpt(line.slice(from), DIFFERENCE_SHOWN);
    this.differs = JSON.stringify({
      line: this.fed,
      input: excerpt(input, DIFFERENCE_SHOWN),
      first: shown(first),
      second: shown(second),
    });
    this.twin?.kill();
    this.twin = null;
  }

  private outputOf({ stdout, stderr }: ProcessOutput, now: number): OutputCommand {
    const output: OutputCommand = { type: 'output', node: this.node };
    if (stdout.length > 0) output.stdout = [...stdout];
    const kept = stderr.length > 0 ? this.capped(stderr, now) : [];
    if (kept.length > 0) output.stderr = kept;
    return output;
  }

  /** Keeps the latest lines that fit the rate limit. A process that has ended gets a full burst. */
  private capped(lines: readonly string[], now: number): string[] {
    const earned = this.error === null ? ((now - this.allowanceAt) / 1e6) * STDERR_RATE : Infinity;
    this.allowance = Math.min(STDERR_BURST, this.allowance + earned);
    this.allowanceAt = now;
    const kept: string[] = [];
    // After dropping lines, wait until the allowance covers several lines rather than keeping fragments.
    const first = this.omitted > 0 && this.allowance < STDERR_RATE / 4 ? lines.length : 0;
    for (let i = lines.length - 1; i >= first && this.allowance > 0; i--) {
      const line = excerpt(lines[i]!, STDERR_LINE_MAX);
      kept.push(line);
      this.allowance -= line.length + '"",'.length;
    }
    this.omitted += lines.length - kept.length;
    if (kept.length > 0 && this.omitted > 0) {
      kept.push(`(${plural(this.omitted, 'line')} omitted)`);
      this.omitted = 0;
    }
    return kept.reverse();
  }
}

function answerIn({ stdout, error }: ProcessOutput): string {
  return error ?? stdout.at(-1) ?? '';
}

function offersReset(answer: string): boolean {
  const messages = parsed(answer);
  return (
    Array.isArray(messages) &&
    messages.some(
      (one) => isObject(one) && isObject(one.body) && one.body.type === 'init_ok' && one.body.reset === true,
    )
  );
}
