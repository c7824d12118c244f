/**
 * Carries a comparison over the failure of its thread. A new thread is given every edit again, each at its moment, which
 * rebuilds the clusters and also what *Undo* and *Redo* hold.
 */
import type { MainProblem } from '#session/contract/contract.ts';
import type {
  ClusterFrame,
  ComparisonStatus,
  FrameNumber,
  LiveEdit,
  LiveMoment,
  LiveRequest,
  LiveRequests,
} from '../compare/live.ts';
import { isOutOfMemory, isThreadFailure, threadFailure } from '#util/system/computer-failures.ts';
import { SystemFailure } from '#util/system-failure.ts';
import type { LiveData } from './serve-comparison.ts';
import { Halt, NO_CRASH } from '#session/run/halt.ts';
import { COMPARISON_THREAD, type ComparisonListener, type ComparisonThread } from './comparison-thread.ts';

interface ResumingDeps {
  readonly service: { showProblem(problem: MainProblem): void };
  start(data: LiveData, listener: ComparisonListener): ComparisonThread;
}

export class ResumingComparison implements ComparisonThread {
  readonly #parts: ResumingDeps;
  readonly #data: LiveData;
  readonly #listener: ComparisonListener;
  readonly #halt: Halt;
  readonly #edits: LiveEdit[] = [];
  /** The latest request of each kind that sets up the thread for the window. */
  readonly #settings = new Map<string, LiveRequest>();
  readonly #frames = new Map<number, ClusterFrame['frame']>();
  #thread: ComparisonThread;
  #moment: LiveMoment;
  #status: ComparisonStatus | null = null;
  #saved: LiveRequests['restore']['argument'] = null;
  /** What the autosave last read, unless it lacks an edit. It lets a halted comparison be saved and closed. */
  #whole: unknown = null;
  #hasThread = true;
  #wasOutOfMemory = false;
  #isClosed = false;

  constructor(parts: ResumingDeps, data: LiveData, listener: ComparisonListener) {
    this.#parts = parts;
    this.#data = data;
    this.#listener = listener;
    this.#halt = new Halt('the comparison', parts.service, NO_CRASH);
    this.#moment = { end: 0, past: null, playback: data.playback, resumes: false, seeks: 0 };
    this.#thread = this.#start(data);
  }

  ask: ComparisonThread['ask'] = (type, argument) => this.#ask({ type, argument } as LiveRequest) as Promise<never>;

  get lastFrames(): FrameNumber[] {
    return [...this.#frames].map(([cluster, { frame }]) => ({ cluster, frame }));
  }

  acknowledge(frames: readonly FrameNumber[]): void {
    if (!this.#isHalted) this.#thread.acknowledge(frames);
  }

  close(): Promise<void> {
    this.#isClosed = true;
    this.#halt.close();
    return this.#thread.close();
  }

  get #isHalted(): boolean {
    return this.#halt.failure !== null;
  }

  async #ask(request: LiveRequest): Promise<unknown> {
    const { type, argument } = request;
    if (type === 'restore') this.#saved ??= argument;
    if (type === 'stops') this.#settings.set(type, request);
    if (type === 'attach' || type === 'explain') this.#settings.set(`${type} ${argument.cluster}`, request);
    if (this.#isHalted) return this.#answerHalted(request);
    try {
      const edits = this.#edits.length;
      const answer = await this.#thread.ask(type, argument);
      if (type === 'whole' && edits === this.#edits.length) this.#whole = answer;
      return answer;
    } catch (error) {
      if (!this.#isHalted) throw error;
      return this.#answerHalted(request);
    }
  }

  /** @throws SystemFailure if the request needs the clusters */
  #answerHalted(request: LiveRequest): unknown {
    const { type, argument } = request;
    if (this.#isClosed) throw this.#halt.failure;
    if (type === 'whole' && this.#whole !== null) return this.#whole;
    if (type === 'noted') this.#edits.push({ request, before: this.#moment });
    else if (type === 'attach') this.#halt.announce();
    else if (type === 'playback') {
      this.#moment = { ...this.#moment, playback: { ...this.#moment.playback, ...argument }, resumes: false };
      this.#showPaused();
      if (!argument.playing) return null;
      this.#halt.announce();
      this.#halt.wake();
    } else if (type !== 'stops' && type !== 'explain') throw this.#halt.failure;
    return null;
  }

  /** While a new thread catches up, nothing that it reports is passed on. */
  #start(data: LiveData): ComparisonThread {
    return this.#parts.start(data, {
      frames: (message) => {
        for (const { cluster, frame } of message.frames) this.#frames.set(cluster, frame);
        this.#listener.frames(message);
      },
      news: (message) => {
        if (this.#isHalted) return;
        this.#status = message.news;
        this.#listener.news(message);
      },
      onMoment: (moment, edit) => {
        if (this.#isHalted) return;
        this.#moment = moment;
        if (edit === null) return;
        this.#edits.push(edit);
        this.#whole = null;
      },
      onLost: (cause) => this.#fail(cause),
    });
  }

  #fail(cause: Error): void {
    if (this.#isClosed) return;
    if (!isThreadFailure(cause) || (isOutOfMemory(cause) && this.#wasOutOfMemory)) return this.#giveUp(cause);
    this.#wasOutOfMemory ||= isOutOfMemory(cause);
    this.#hasThread = false;
    const isRecovering = this.#isHalted;
    this.#halt.fail(threadFailure(COMPARISON_THREAD, cause));
    if (isRecovering) return;
    this.#showPaused();
    this.#recover().catch((error: Error) => this.#isClosed || this.#giveUp(error));
  }

  #giveUp(cause: Error): void {
    void this.close();
    this.#listener.onLost(cause);
  }

  async #recover(): Promise<void> {
    for (;;) {
      void this.#thread.close();
      await this.#halt.wait();
      if (this.#isClosed) return;
      try {
        this.#hasThread = true;
        this.#thread = this.#start({ ...this.#data, playback: { ...this.#data.playback, playing: false } });
        return await this.#catchUp();
      } catch (error) {
        if (error instanceof SystemFailure) this.#halt.fail(error);
        else if (this.#hasThread) throw error;
      }
    }
  }

  async #catchUp(): Promise<void> {
    const thread = this.#thread;
    const reach = async (moment: LiveMoment): Promise<void> => {
      for (let isThere = false; !isThere;) isThere = await thread.ask('reach', paused(moment));
    };
    let restored = this.#saved === null ? 1 : await thread.ask('restore', this.#saved);
    while (restored < 1) restored = await thread.ask('restore', null);
    // Notes may be edited meanwhile, which adds to the list.
    for (let next = 0; ; next++) {
      await reach(this.#edits[next]?.before ?? this.#moment);
      const request = this.#edits[next]?.request;
      if (request === undefined) break;
      await thread.ask(request.type, request.argument);
    }
    this.#halt.resume();
    const requests: LiveRequest[] = [...this.#settings.values(), { type: 'reach', argument: this.#moment }];
    // If this thread fails too, `#fail` takes over.
    await Promise.allSettled(requests.map(({ type, argument }) => thread.ask(type, argument)));
  }

  #showPaused(): void {
    const { end, past, playback, seeks } = paused(this.#moment);
    const frames = [...this.#frames].map(([cluster, { run, frame, now, events: last }]): ClusterFrame => {
      const events = { firstSeq: last.firstSeq + last.count, count: 0, baseAt: now, bytes: new Uint8Array(0) };
      return { cluster, frame: { run, frame, now, playback, events, world: null, views: '[]' } };
    });
    this.#listener.frames({ type: 'frames', frames });
    if (this.#status === null) return;
    this.#listener.news({ type: 'news', news: { ...this.#status, at: past?.at ?? end, end, playback, seeks } });
  }
}

function paused(moment: LiveMoment): LiveMoment {
  return { ...moment, playback: { ...moment.playback, playing: false } };
}
