/**
 * Runs fuzz and search jobs and keeps their findings. Only one job runs at a time, because each takes all spare cores.
 */
import type * as z from 'zod';
import type { LabKind, LabUpdate, LabRequest, labRequests } from './contract.ts';
import { CommandError } from '#cluster/commands/command-error.ts';
import type { SessionInfo } from '#cluster/events/frames.ts';
import { RUN_TITLE_MAX } from '#cluster/run-file/schema.ts';
import { programFaults, type ProgramFault } from '../program/target.ts';
import type { Finding, JobUpdate, JobResult } from '#features/search/job.ts';
import { FUZZ_PLAN_DEFAULT, type FuzzRequest, type JobRequest } from '../job.ts';
import { explorable, explorableHere, fuzzProfileOf } from '#protocols/proofs.ts';
import { assertSearchable } from '#protocols/kit/mutants/hidden-flaw.ts';
import { mutantNamed, protocolNamed } from '#protocols/kits.ts';
import { goLabOf, withSnapshots } from '#protocols/program/go-lab/command.ts';
import type { AllowedLaunch } from '#cluster/threads/messages.ts';
import { whyUnavailable } from '#protocols/program/availability.ts';
import { PROGRAM, programOf } from '#protocols/program/config.ts';
import type { ClusterService } from '#session/run/cluster-service.ts';
import { Refusal } from '#util/refusal.ts';
import type { Files } from '#session/files/files.ts';
import { LabJob } from './lab-job.ts';
import { Halt } from '#session/run/halt.ts';
import { judgeReplay } from '#session/run/runs.ts';
import { wallClockFaults } from '../test/stages.ts';
import type { TestRequest } from '../test/test.ts';
import { runUpTo } from '#cluster/world/place.ts';
import type { JobStartOptions } from '#features/search/window/futures.ts';
import { withoutHome } from '#util/system/home-folder.ts';

export const LAB_UPDATE_INTERVAL_MS = 100;

export type StartJob = (
  request: JobRequest | TestRequest,
  options: JobStartOptions & { readonly launch?: AllowedLaunch | undefined },
) => Promise<JobResult>;

interface LabDeps {
  readonly service: ClusterService;
  readonly files: Files;
  readonly startJob: StartJob;
  readonly cores: number;
  send(news: LabUpdate): void;
  report(error: unknown): void;
}

type LabArgument<C extends keyof typeof labRequests> = z.output<(typeof labRequests)[C]>;

const names: Readonly<Record<LabKind, string>> = { test: 'the test', fuzz: 'the fuzzer', explore: 'the search' };

export class Lab {
  readonly #parts: LabDeps;
  readonly #latest = new Map<LabKind, LabJob>();
  #jobs = 0;
  #findings = 0;
  #jobDone: Promise<void> = Promise.resolve();

  constructor(parts: LabDeps) {
    this.#parts = parts;
  }

  /**
   * @throws CommandError while a job is running; ProtocolError if the protocol cannot be fuzzed or lacks the mutant.
   */
  fuzz(asked: LabArgument<'lab:fuzz'>): LabUpdate {
    this.#assertIdle();
    fuzzProfileOf(asked.protocol);
    checkMutant(asked);
    const request = { type: 'fuzz', plan: FUZZ_PLAN_DEFAULT, ...asked } as const;
    return this.#startJob(request, request);
  }

  /** @throws CommandError unless the open run is of a lock-step program; TaskCancelledError without consent. */
  async fuzzProgram({ faults, overTcp, ...asked }: LabArgument<'lab:fuzz-program'>): Promise<LabUpdate> {
    const { target, launch } = await this.#openProgram('fuzz', faults, overTcp);
    return this.#startIfIdle({ type: 'fuzz', plan: FUZZ_PLAN_DEFAULT, ...asked, ...target }, launch);
  }

  /** @throws CommandError unless the open run has a program; TaskCancelledError without consent. */
  async testProgram({ faults, overTcp, seconds }: LabArgument<'lab:test'>): Promise<LabUpdate> {
    const { target, mode, launch } = await this.#openProgram('test', faults, overTcp);
    return this.#startIfIdle({ type: 'test', seed: 1, seconds, mode, ...target }, launch);
  }

  #startIfIdle(request: FuzzRequest | TestRequest, launch: AllowedLaunch): LabUpdate {
    this.#assertIdle();
    return this.#startJob(request, request, launch);
  }

  async #openProgram(kind: LabKind, wanted: readonly ProgramFault[], overTcp = false) {
    this.#assertIdle();
    const { service } = this.#parts;
    const { header } = (await service.position()).run;
    const config = programOf(header);
    if (config === null) throw new CommandError('this run has no program. Start one with New run…, Your program');
    const why = kind === 'fuzz' ? whyUnavailable(header, 'fuzz') : null;
    if (why !== null) throw new CommandError(why);
    const open = await service.programLaunch();
    const launch = kind === 'test' ? { ...open, command: withSnapshots(open.command) } : open;
    const tcp = overTcp && goLabOf(launch.command) === null && ({ transport: 'tcp' } as const);
    // Order the faults as the command line does, so that a seed gives the same run in both.
    const faults = (config.mode === 'lock-step' ? programFaults : wallClockFaults).filter(
      (fault) => wanted.includes(fault) && !(tcp && fault === 'duplication'),
    );
    const { instances, mode } = config;
    // A lab's election finding has no clients either, but its test needs them.
    const isAlone = header.clients === 0 && mode === 'lock-step' && goLabOf(launch.command) === null;
    const workload = instances === undefined ? isAlone && ({ clients: 0 } as const) : { instances };
    const program = { command: withoutHome(launch.command), firstName: config.firstName, faults, ...workload, ...tcp };
    // A program that was started with one server may not support a larger cluster.
    const size = header.nodes.length === 1 && { nodes: 1 };
    return { target: { protocol: PROGRAM, mutant: null, ...size, program }, mode, launch };
  }

  /**
   * Starts an exhaustive search of a small cluster or, with `here`, of the possible continuations of the current run.
   * @throws CommandError while a job is running or if the run is read-only; ProtocolError for an unknown mutant.
   */
  async explore({ here, place, ...asked }: LabArgument<'lab:explore'>): Promise<LabUpdate> {
    this.#assertIdle();
    if (!here) {
      assertExplorable(asked.protocol, false);
      checkMutant(asked);
      if (asked.proposers > asked.nodes) throw new CommandError('proposers: cannot exceed the number of nodes');
      return this.#startJob({ type: 'explore', ...asked, here }, { type: 'explore', ...asked, from: null });
    }
    const { service } = this.#parts;
    service.document.assertSavable();
    const { run, end } = await service.snapshot();
    this.#assertIdle();
    const { protocol, mutant = null, nodes } = run.header;
    const why = whyUnavailable(run.header, 'search');
    if (why !== null) throw new CommandError(why);
    assertSearchable(mutant);
    assertExplorable(protocol, true);
    const known = { ...asked, protocol, mutant, nodes: nodes.length };
    const from = place === undefined ? { ...run, end } : { ...runUpTo(run, place), settled: true };
    return this.#startJob({ type: 'explore', ...known, here }, { type: 'explore', ...known, from });
  }

  cancel(): null {
    this.#running?.cancel('');
    return null;
  }

  state(): readonly LabUpdate[] {
    return [...this.#latest.values()].map((job) => job.status(0));
  }

  /** Opens a finding's run, paused at the violation. @throws CommandError if the finding is gone. */
  async open(id: number): Promise<SessionInfo> {
    const { finding, title, launch } = this.#finding(id);
    const { run, end, about } = finding;
    return this.#parts.service.open('Opening the run', {
      ...{ run, end, title },
      ...(about && { about }),
      // A stage of a test may have added to the command.
      ...(launch && { launch: { ...launch, command: programOf(run.header)?.command ?? launch.command } }),
      expected: null,
      branches: null,
      edited: true,
      judge: (loaded) => judgeReplay(loaded, { digest: null, marks: [], readOnly: '' }),
    });
  }

  /** Saves a finding as a run. @returns the file name; `null` if the user cancelled */
  async save(id: number): Promise<string | null> {
    const { finding, title } = this.#finding(id);
    return this.#parts.files.saveFinding(title, finding);
  }

  async saveScenario(id: number): Promise<string | null> {
    const { finding, title } = this.#finding(id);
    if (finding.scenario === null) throw new CommandError('this run cannot be written as a scenario; save it as a run');
    return this.#parts.files.saveScenarioText(title, finding.scenario);
  }

  /** Cancels the running job and waits for it. @param why one sentence for the window */
  async end(why: string): Promise<void> {
    this.#running?.cancel(why);
    await this.#jobDone;
  }

  get #running(): LabJob | undefined {
    return [...this.#latest.values()].find((job) => job.running);
  }

  #assertIdle(): void {
    const running = this.#running;
    if (running === undefined) return;
    throw new CommandError(`${names[running.kind]} is running: wait until it has finished, or cancel it`);
  }

  #startJob(shown: LabRequest, request: JobRequest | TestRequest, launch?: AllowedLaunch): LabUpdate {
    const job = new LabJob(++this.#jobs, shown, () => performance.now());
    job.launch = launch;
    this.#latest.set(job.kind, job);
    this.#jobDone = this.#runJob(job, request);
    return job.status(0);
  }

  async #runJob(job: LabJob, request: JobRequest | TestRequest): Promise<void> {
    const { startJob, cores, send, report } = this.#parts;
    let sentFindings = 0;
    let timer: NodeJS.Timeout | null = null;
    const sendUpdate = (): void => {
      timer = null;
      send(job.status(sentFindings));
      sentFindings = job.findings.length;
    };
    const onNews = (news: JobUpdate): void => {
      if (!job.running) return;
      if (job.record(news, this.#findings + 1)) this.#findings++;
      timer ??= setTimeout(sendUpdate, LAB_UPDATE_INTERVAL_MS);
    };
    try {
      // One core is left to the cluster and the window.
      const { signal } = job.controller;
      // The memory of a program on the real clock ends with its processes, and its rounds cannot be repeated.
      const isWallClock = request.type === 'test' && request.mode === 'wall-clock';
      const halt = isWallClock ? undefined : new Halt(names[job.kind], this.#parts.service);
      const result = await startJob(request, {
        threads: Math.max(1, cores - 1),
        onNews,
        signal,
        halt,
        launch: job.launch,
      });
      if (signal.aborted && job.draft !== null) onNews({ type: 'finding', finding: job.draft });
      job.end(result);
    } catch (error) {
      if (!job.controller.signal.aborted && !(error instanceof Refusal)) report(error);
      job.fail(error);
    }
    if (timer !== null) clearTimeout(timer);
    sendUpdate();
  }

  #finding(id: number): {
    readonly finding: Finding;
    readonly title: string;
    readonly launch: AllowedLaunch | undefined;
  } {
    for (const job of this.#latest.values()) {
      const kept = job.findings.find((one) => one.id === id);
      if (kept !== undefined) return { finding: kept.finding, title: titleOf(kept.finding), launch: job.launch };
    }
    throw new CommandError('this finding is no longer available, because another job was started');
  }
}

/** @throws CommandError if the protocol has no model, or with `here` none that can start from a run. */
function assertExplorable(protocol: string, here: boolean): void {
  const supported = here ? explorableHere : explorable;
  if (supported.includes(protocol)) return;
  const known = supported.map((name) => protocolNamed(name).title).join(', ');
  throw new CommandError(
    `${protocolNamed(protocol).title} cannot be searched exhaustively${here ? ' from a run' : ''}; ${known} can`,
  );
}

function checkMutant({ protocol, mutant }: { readonly protocol: string; readonly mutant: string | null }): void {
  if (mutant !== null) mutantNamed(protocol, mutant);
}

function titleOf({ violation, run, seed }: Finding): string {
  const { protocol, mutant } = run.header;
  const parts = [protocolNamed(protocol).title, mutant ?? '', seed === null ? '' : `seed ${seed}`];
  return `${violation.check} violated: ${parts.filter((part) => part !== '').join(', ')}`.slice(0, RUN_TITLE_MAX);
}
