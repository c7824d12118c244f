/**
 * The store of the shown run, live or past, and its commands. The world is plain data mutated in place, and `world` is
 * triggered once per committed frame: read it in templates and computeds, but never watch it deeply.
 */
import { defineStore } from 'pinia';
import { computed, markRaw, shallowRef, triggerRef, watch } from 'vue';
import { CANCELLED, type IpcResult, type CommandPlace } from '#session/contract/contract.ts';
import type { WindowArgument } from '#entry/window/contract.ts';
import { NEED_A_STEP } from '#cluster/commands/commands.ts';
import { whyAgainstRulesAt } from '#cluster/execute/challenge-rules.ts';
import type { ChallengeMove } from '#cluster/commands/moves.ts';
import { isFast, type SessionInfo, type Speed, type Playback } from '#cluster/events/frames.ts';
import { canJoin } from '#cluster/world/by-hand/join.ts';
import { whyNotStep } from '#cluster/world/by-hand/world-view.ts';
import { actorsOf, type NodeInspection } from '#cluster/setup/run.ts';
import type { TimelineMoment } from '#cluster/replay/timeline.ts';
import type { World } from '#cluster/world/world.ts';
import type { Face } from '#protocols/kit/face/face.ts';
import { isClient, nameOf, type AnyProtocol, type NodeId } from '#protocols/kit/protocol.ts';
import type { TraceStep } from '#protocols/kit/trace.ts';
import { faceOf, protocolNamed, protocols } from '#protocols/kits.ts';
import { rulesIn } from '#protocols/rules.ts';
import { OptimisticPlayback } from '../run/optimistic-playback.ts';
import { useBridge } from '../run/bridge.ts';
import { VirtualClock } from '../run/clock.ts';
import { createFeed, type Feed, type FeedState } from '../run/feed.ts';
import { showNamesOf } from '../run/names.ts';
import { rowsBefore, type PastMoment } from '../run/past.ts';
import { asSentences } from '#view/model/moment-text.ts';
import { stepForCommand } from '#view/model/by-hand/step-for-command.ts';
import { isSameInfo, isSameRun } from '../run/same-run.ts';
import { stableList } from '../lib/stable.ts';
import { scheduleCommit, throttleTextUpdates } from '../run/text-updates.ts';
import { runTraits } from './run-traits.ts';
import { useUi } from './ui.ts';
import { useFuture } from './time/future.ts';

export type CommandInput = WindowArgument<'session:command'>;

export const useRun = defineStore('run', () => {
  const ui = useUi();
  const future = useFuture();
  const bridge = useBridge();
  const session = shallowRef<SessionInfo | null>(null);
  showNamesOf(session);
  /** The past moment on screen; `null` when live. */
  const past = shallowRef<PastMoment | null>(null);
  const world = shallowRef<World | null>(null);
  const playback = shallowRef<Playback>({ playing: false, speed: 1 });
  const liveSeq = shallowRef(0);
  const liveChosen = shallowRef(0);
  const liveNow = shallowRef(0);
  /** The id of the run whose frame was shown last. */
  const frameRun = shallowRef(0);
  const backfills = shallowRef(0);
  /** Incremented when a compared cluster's rows are replaced by a seek or a branch switch. */
  const jumps = shallowRef(0);
  /** Incremented by every accepted command, fork and note edit. */
  const changes = shallowRef(0);
  /** The steps that have a note. No click joins them, or a question would come to stand after its answer. */
  const notedSteps = shallowRef<readonly number[]>([]);
  /** The types of command that a lesson's step asks for. Set by the lesson's store, which depends on this one. */
  const askedTypes = shallowRef<readonly string[]>([]);
  /** Changes whenever `world` does. Its `seq` may not: the nodes' views can come a frame after their events. */
  const worldVersion = shallowRef(0);
  const supposed = shallowRef<{ readonly live: World; readonly world: World } | null>(null);
  const paintedVersion = shallowRef(0);
  const clock = new VirtualClock();
  const asked = new OptimisticPlayback();
  /** Set during a branch switch. The old branch stays on screen until the new one's first frame. */
  let changing = false;
  let shownVersion = -1;
  /** Whether the run was playing when the user entered the past. */
  let wasPlaying = false;
  /** Whether a restart that is under way will play. A step or a pause in the meantime cancels that. */
  let playsAfterRestart = false;
  /** The run that the latest fork began, until its first command. That command begins a line of its own. */
  let freshRun: number | null = null;
  /** In the past, if `step` is the run's next step anyway, moves on to it without forking and returns true. */
  let followsAhead = (_step: TraceStep): boolean => false;

  const feed: Feed = createFeed({
    bridge,
    schedule: (commit) => scheduleCommit(playback.value, commit),
    onCommit: (state) => {
      const first = changing || frameRun.value !== state.session?.run;
      if (changing) {
        changing = false;
        past.value = null;
        clock.reset();
      }
      asked.onFrame();
      setPlaybackShown(state);
      clock.sample(state.now, state.playback, performance.now());
      paintedVersion.value = state.version;
      // In a paused run, show the effect of a step or command immediately.
      if (first || !state.playback.playing) showFrame(state);
      else if (!state.viewsPending) showSoon(state);
    },
    onSession: (state) => {
      const next = state.session!;
      changing = session.value !== null && isSameRun(session.value.header, next.header);
      asked.forget();
      wasPlaying = false;
      session.value = next;
      if (!changing) {
        past.value = null;
        clock.reset();
        clock.sample(0, { playing: false, speed: 1 }, performance.now());
        liveSeq.value = liveChosen.value = liveNow.value = changes.value = 0;
        show();
      }
      setPlaybackShown(state);
    },
    onNews: (state) => {
      if (!isSameInfo(session.value, state.session)) session.value = state.session;
    },
    onProblem: (problem) => ui.problem(problem),
  });

  const protocol = computed<AnyProtocol>(() =>
    markRaw(session.value === null ? protocols[0]! : protocolNamed(session.value.header.protocol)),
  );
  /** The protocol-specific words and formatting with which the window shows the run. */
  const face = computed<Face>(() => faceOf(protocol.value));
  /** The ids of all servers and clients at the shown moment, including crashed ones, ascending. */
  const actors = stableList<NodeId>(() => {
    if (world.value !== null) return [...world.value.nodes.keys()].sort((a, b) => a - b);
    return session.value === null ? [] : actorsOf(session.value.header);
  });
  const nodes = stableList(() => actors.value.filter((node) => !isClient(node)));
  const clients = stableList(() => actors.value.filter(isClient));
  const traits = runTraits(session, world, protocol);
  const { isRecording, isWallClock } = traits;
  /** Whether the live run is shown and playing. A recording continues in the background while its past is shown. */
  const playing = computed(() => playback.value.playing && !(isRecording.value && past.value !== null));
  /** A wall-clock program runs at 1×: only replays of its past have another speed. */
  const replaySpeed = shallowRef<Speed>(1);
  const speed = computed(() => (isWallClock.value && !playing.value ? replaySpeed.value : playback.value.speed));
  /** Why the speed cannot be changed now, or `null`. */
  const speedLock = computed(() => (isRecording.value && past.value === null ? traits.whyNot('speed') : null));
  const frameNow = computed(() => past.value?.at ?? liveNow.value);
  /**
   * The number of the first event that the window must hide because it would give away an answer; otherwise `Infinity`.
   */
  const horizon = computed(() => (future.isHidden ? (past.value?.seq ?? Infinity) : Infinity));
  const rows = computed(() => (past.value === null ? feed.state.rows : rowsBefore(past.value.rows, horizon.value)));
  const losses = computed(() => past.value?.losses ?? feed.state.losses);
  const arrivals = computed(() => past.value?.arrivals ?? feed.state.arrivals);
  /** Why the run accepts no commands now, or `null`. */
  const locked = computed(() => {
    const readOnly = session.value?.readOnly ?? '';
    if (readOnly !== '') return `This run is read-only: ${readOnly}`;
    const noFork = past.value && traits.whyNot('fork');
    return noFork && `${noFork} Go live first.`;
  });
  /** A warning to show before a command, or `null`. */
  const notice = computed(
    () => locked.value ?? (past.value === null ? null : 'This is the past: what you do here starts a new branch.'),
  );
  /** The pending fork that a command given in the past has started. It is `null` again once the new branch is shown. */
  const branching = shallowRef<Promise<boolean> | null>(null);
  /** Whether a command starts a branch also at the end of the run, as it does in the past. */
  const keepsBranch = shallowRef(false);

  function showFrame(state: FeedState): void {
    if (state.version !== shownVersion || (past.value === null && hasRejoined(world.value, state.now))) show();
    shownVersion = state.version;
    jumps.value = state.jumps;
    // Set the time first: the timeline samples it as soon as the event count changes.
    liveNow.value = state.now;
    liveSeq.value = state.world?.seq ?? 0;
    liveChosen.value = state.world?.chosenCount ?? 0;
    frameRun.value = state.session?.run ?? 0;
  }

  // If another run has started in the meantime, wait for its first frame.
  const showSoon = throttleTextUpdates((state) => frameRun.value === state.session?.run && showFrame(state));

  /** The live world, or the picture that a question has put in its place, until the run moves on. */
  function present(): World | null {
    const [live, picture] = [feed.state.world, supposed.value];
    return picture?.live === live && picture.world.seq === live.seq ? picture.world : live;
  }

  /** Draws a state that a question supposes in place of the paused live run; `null` ends that. */
  function suppose(picture: World | null): void {
    const live = feed.state.world;
    if (picture === null && supposed.value === null) return;
    supposed.value = picture && live && { live, world: { ...picture, seq: live.seq } };
    show();
  }

  /** Points `world` at the past moment or the live run. Live changes trigger nothing while the past is shown. */
  function show(): void {
    const shown = past.value?.world ?? present();
    if (past.value !== null && world.value === shown) return;
    world.value = hasRejoined(shown, past.value?.at ?? feed.state.now) ? { ...shown!, splitUntil: 0 } : shown;
    triggerRef(world);
    worldVersion.value++;
  }

  /** Whether an outage that split the islands has ended by `now`, µs, with no event since that would tell the world. */
  function hasRejoined(shown: World | null, now: number): boolean {
    return shown !== null && shown.at < shown.splitUntil && shown.splitUntil < now;
  }

  function setPlaybackShown(told: FeedState): void {
    const next = asked.overlay(told.playback, told.frame);
    const shown = playback.value;
    // Most frames repeat the same playback; avoid triggering its dependents.
    if (next.playing !== shown.playing || next.speed !== shown.speed) playback.value = next;
  }

  /**
   * Awaits a request, and shows a toast if it fails.
   * @param what the action as an imperative, for the toast's title
   */
  async function withErrorToast<T>(what: string, request: Promise<IpcResult<T>>): Promise<IpcResult<T>> {
    try {
      const answer = await request;
      if (!answer.ok && answer.error !== CANCELLED)
        ui.toast({
          tone: 'refused',
          title: failureTitle(what),
          detail: asSentences(answer.error),
          topic: answer.topic,
        });
      return answer;
    } catch (error) {
      const detail =
        `Synod's main process did not answer. Try again, or save the run and restart Synod. ${error instanceof Error ? error.message : ''}`.trim();
      ui.problem({ title: failureTitle(what), detail });
      return { ok: false, error: detail };
    }
  }

  function refuse(what: string, why: string): void {
    ui.toast({ tone: 'hint', title: what === '' ? why : failureTitle(what), detail: what === '' ? '' : why });
  }

  async function branchOff(what: string, seq: number): Promise<boolean> {
    const shownAt = frameNow.value;
    if (!(await forkAt(what, seq, true))) return false;
    await new Promise<void>((resolve) => {
      const stop = watch([past, () => session.value?.run], () => past.value === null && resolve(stop()), {
        flush: 'sync',
      });
      if (past.value === null) resolve(stop());
    });
    // A branch begins at its last event, but the user acts at the time on the clock, such as a note's.
    const by = Math.floor(shownAt - feed.state.now);
    if (by > 0 && !world.value?.byHand) await withErrorToast(what, bridge.request('playback:advance', { by }));
    // A presented trace has its own sign of the branch.
    if (ui.isPresentation && world.value?.byHand) return true;
    ui.toast({
      tone: 'done',
      title: 'A new branch starts here',
      detail: 'The previous branch is kept under Branches.',
    });
    return true;
  }

  /** By hand, a command that a trace can say is taken as a step, so that it is written down. */
  function asStep(given: CommandInput): CommandInput {
    // To a challenge, cutting off a region is another move than a partition.
    const isOwnMove = session.value?.header.challenge !== undefined && given.type.endsWith('-region');
    const step = world.value?.byHand && !isOwnMove ? stepForCommand(world.value, given) : null;
    return step === null ? given : { type: 'step', step };
  }

  /** Whether the run's challenge, if it has one, lists the move. The window leaves out the controls of other moves. */
  function allows(move: ChallengeMove): boolean {
    return session.value?.header.challenge?.moves.includes(move) ?? true;
  }

  /**
   * Sends a command to the cluster, or several as one act. In the past, it first forks a branch at the shown moment.
   * @param what the action as an imperative, such as `Crash n1`, for the toast if it is refused
   * @returns the command's position in the run; `null` if it was refused
   */
  async function command(given: CommandInput | CommandInput[], what = 'Run the command'): Promise<CommandPlace | null> {
    if (locked.value !== null) {
      refuse(what, locked.value);
      return null;
    }
    const isByHand = world.value?.byHand === true;
    const all: CommandInput[] = [];
    for (const one of [given].flat()) {
      const said = asStep(one);
      const impossible = said !== one && said.type === 'step' ? whyNotStep(world.value!, said.step) : null;
      if (impossible !== null) {
        refuse('', asSentences(impossible));
        return null;
      }
      const forbidden = session.value && world.value && whyAgainstRulesAt(session.value.header, world.value, said);
      if (forbidden !== null) {
        ui.toast({ tone: 'hint', title: 'That move is not allowed', detail: asSentences(forbidden) });
        return null;
      }
      all.push(said);
    }
    const [argument, ...rest] = all;
    if (argument === undefined) return null;
    if (past.value !== null && rest.length === 0) {
      const { at, seq } = past.value;
      if (argument.type === 'step' && followsAhead(argument.step)) return { at, seq };
    }
    if (past.value !== null || keepsBranch.value) {
      // Several commands can be given before the branch exists; they share one fork.
      branching.value ??= branchOff(what, past.value?.seq ?? liveSeq.value).finally(() => (branching.value = null));
      if (!(await branching.value)) return null;
    }
    const live = feed.state.world;
    const joins =
      argument.type === 'step' &&
      freshRun !== session.value?.run &&
      live !== null &&
      !notedSteps.value.includes(live.steps.length) &&
      canJoin(live, argument.step);
    const sent = joins ? { ...argument, step: { ...argument.step, joins } } : argument;
    const answer = await withErrorToast(
      what,
      rest.length === 0 ? bridge.request('session:command', sent) : bridge.request('session:commands', all),
    );
    if (!answer.ok) return null;
    freshRun = null;
    changes.value++;
    if (!isByHand && !playing.value && all.some(({ type }) => NEED_A_STEP.has(type))) {
      await withErrorToast(what, bridge.request('playback:step', { due: true }));
    }
    return answer.value;
  }

  /**
   * Changes playback optimistically, so that a second key press builds on the first. Starting playback returns to the
   * live run.
   */
  async function setPlayback(patch: WindowArgument<'playback:set'>): Promise<void> {
    if (patch.playing === true) showLive();
    if (patch.playing !== undefined) wasPlaying = playsAfterRestart = false;
    if (isWallClock.value) {
      replaySpeed.value = patch.speed ?? replaySpeed.value;
      return;
    }
    const { until: _, ...change } = patch;
    asked.request(change);
    setPlaybackShown(feed.state);
    const answer = await withErrorToast(
      patch.speed !== undefined ? 'Change the speed' : patch.playing === true ? 'Play' : 'Pause',
      bridge.request('playback:set', patch),
    );
    if (asked.onReply(answer.ok ? answer.value : null)) setPlaybackShown(feed.state);
  }

  /** Pauses, then runs one node step or network event; with `hidden` message kinds, up to the next that shows. */
  async function step(hidden?: number[]): Promise<void> {
    // The step pauses by itself, but the next key press must already see the pause.
    if (playing.value) void setPlayback({ playing: false });
    wasPlaying = playsAfterRestart = false;
    await withErrorToast('Step', bridge.request('playback:step', hidden && { hidden }));
  }

  function backfill(moment: TimelineMoment): void {
    feed.backfill(moment);
    backfills.value++;
  }

  /** Pauses for a drag on the timeline, and remembers to resume. */
  function hold(): void {
    if (past.value !== null || !playing.value) return;
    void setPlayback({ playing: false });
    wasPlaying = true;
  }

  /**
   * Remembers whether the run is playing. Call before a seek, since the pause that it causes can arrive before its
   * reply.
   */
  function leaveLive(): void {
    if (past.value === null && playing.value) wasPlaying = true;
  }

  /** Shows a past moment. The main process pauses the run for a seek, and this shows the pause immediately. */
  function showPast(moment: PastMoment): void {
    leaveLive();
    past.value = moment;
    if (!isRecording.value) asked.expectPause();
    setPlaybackShown(feed.state);
    show();
  }

  function showLive(): void {
    if (past.value === null) return;
    past.value = null;
    show();
  }

  /**
   * Leaves the past, and resumes if the run was playing before.
   * @param held whether the user is still dragging the timeline, which keeps the run paused
   */
  function goLive(held = false): void {
    if (wasPlaying && !held) void setPlayback({ playing: true });
    else showLive();
  }

  /**
   * Starts a new branch after `seq` events, by default at the shown moment.
   * @param isForAct whether a command follows, with which the fork is undone
   */
  function fork(seq = past.value?.seq ?? liveSeq.value, isForAct = false): Promise<boolean> {
    return forkAt('Fork the run', seq, isForAct);
  }

  /** Restarts the run in a new branch, without the user's commands. */
  async function restart(): Promise<boolean> {
    playsAfterRestart = true;
    const begun = await forkAt('Restart the run', 0);
    if (begun && playsAfterRestart) await setPlayback({ playing: true });
    return begun;
  }

  async function forkAt(what: string, seq: number, isForAct = false): Promise<boolean> {
    if (session.value === null) return false;
    const fork = {
      run: session.value.run,
      seq,
      ...(past.value && { pastSeq: past.value.seq }),
      ...(isForAct && { isForAct }),
      // The later notes of a lecture are about what the detour leaves.
      ...((keepsBranch.value || (ui.isPresentation && isForAct)) && { isDetour: true }),
    };
    const forked = await switchRun(what, bridge.request('branch:fork', fork));
    if (!forked) return false;
    changes.value++;
    freshRun = session.value.run;
    return true;
  }

  /** Shows the run that a request returns. Returns false if the request failed or the user cancelled. */
  async function switchRun(what: string, request: Promise<IpcResult<SessionInfo | null>>): Promise<boolean> {
    const answer = await withErrorToast(what, request);
    if (!answer.ok || answer.value === null) return false;
    feed.begin(answer.value);
    return true;
  }

  /** Returns a node's memory and disk at the shown moment, or `null` if they are unavailable. */
  async function inspect(node: NodeId): Promise<NodeInspection | null> {
    const moment = past.value;
    const shown = session.value;
    const request =
      moment === null || shown === null
        ? bridge.request('node:inspect', { node })
        : bridge.request('timeline:inspect', { run: shown.run, seq: moment.seq, node });
    await Promise.allSettled([request]);
    // Discard the reply if another moment or run is shown by now.
    if (moment?.seq !== past.value?.seq || shown?.run !== session.value?.run) return null;
    const answer = await withErrorToast(`Inspect ${nameOf(node)}`, request);
    return answer.ok ? answer.value : null;
  }

  /** Returns the world for painters. It can be slightly ahead of `world`, which is throttled. */
  function painted(): World | null {
    return changing ? world.value : (past.value?.world ?? present());
  }

  /** Returns the shown virtual time (µs), interpolated between frames, for painters. */
  function now(): number {
    return past.value?.at ?? clock.read(performance.now());
  }

  watch(
    [protocol, traits.program, traits.hasLogs],
    ([{ clients, name }, program, log]) =>
      (ui.runFeatures = {
        clients: clients > 0,
        program: program !== null,
        log,
        forks: !isWallClock.value,
        rules: rulesIn(name).length > 0,
      }),
    { immediate: true, flush: 'sync' },
  );

  return {
    session,
    past,
    world,
    protocol,
    face,
    ...traits,
    actors,
    nodes,
    clients,
    playing,
    speed,
    speedLock,
    fast: computed(() => isFast(playback.value)),
    /** Returns the text update interval for `throttledTogether`, wall ms; 0 while paused. */
    updateInterval: (ms: number, fastMs: number): number => (!playing.value ? 0 : isFast(playback.value) ? fastMs : ms),
    frameNow,
    horizon,
    /** Whether a question is open, so that the window must show facts only (src/view/model/withheld.ts). */
    withholds: computed(() => future.isQuestionOpen),
    liveSeq,
    liveNow,
    liveChosen,
    frameRun,
    backfills,
    jumps,
    changes,
    notedSteps,
    askedTypes,
    locked,
    notice,
    branching,
    keepsBranch,
    /** The contents of `rows`, `losses` and `arrivals` are not reactive. Read them after `world` changes. */
    rows,
    liveWorld: () => feed.state.world,
    liveRows: () => feed.state.rows,
    losses,
    arrivals,
    begin: (begun: SessionInfo) => feed.begin(begun),
    attach: () => feed.attach(),
    detach: () => feed.stop(),
    withErrorToast,
    refuse,
    allows,
    command,
    followAheadWith: (follow: typeof followsAhead) => void (followsAhead = follow),
    setPlayback,
    step,
    backfill,
    hold,
    leaveLive,
    showPast,
    goLive,
    fork,
    restart,
    switchRun,
    newRun: (choices: WindowArgument<'session:new'>) =>
      switchRun('Start a new run', bridge.request('session:new', choices)),
    inspect,
    painted,
    paintedVersion,
    worldVersion,
    suppose,
    isSupposed: computed(() => supposed.value !== null),
    now,
  };
});

export type RunStore = ReturnType<typeof useRun>;

function failureTitle(action: string): string {
  return `Could not ${action.charAt(0).toLowerCase()}${action.slice(1)}`;
}
