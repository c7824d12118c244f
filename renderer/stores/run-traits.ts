/** The capabilities of the shown run. A built-in protocol declares them; a program's are inferred from its reports. */
import { computed, shallowRef, watch, type Ref } from 'vue';
import type { SessionInfo } from '#cluster/events/frames.ts';
import type { World } from '#cluster/world/world.ts';
import type { AnyProtocol } from '#protocols/kit/protocol.ts';
import { whyUnavailable, type Feature } from '#protocols/program/availability.ts';
import { programOf } from '#protocols/program/config.ts';
import { asSentences } from '#view/model/moment-text.ts';
import { lastSlotOf } from '#view/model/proposal-slot.ts';
import { hidesVotes } from '#protocols/kit/face/face.ts';
import { faceOf } from '#protocols/kits.ts';

export function runTraits(
  session: Ref<SessionInfo | null>,
  world: Ref<World | null>,
  protocol: Readonly<Ref<AnyProtocol>>,
) {
  const program = computed(() => session.value && programOf(session.value.header));
  const isWallClock = computed(() => program.value?.mode === 'wall-clock');
  // These flags stay set while the past is shown, so that scrubbing does not change the layout.
  const reportedLeader = shallowRef(false);
  const reportedLog = shallowRef(false);

  watch(
    () => JSON.stringify(session.value?.header),
    () => (reportedLeader.value = reportedLog.value = false),
    { flush: 'sync' },
  );
  watch(
    world,
    (shown) => {
      if (shown === null || program.value === null) return;
      reportedLeader.value ||= shown.terms.length > 0;
      reportedLog.value ||= [...shown.nodes.values()].some(({ view }) => (view?.replica?.highest ?? 0) > 0);
    },
    { flush: 'sync' },
  );

  return {
    /** The user's program; `null` for a built-in protocol. */
    program,
    isWallClock,
    /** The highest slot in which a value can be proposed; 0 for a program that takes no requests. */
    lastSlot: computed(() => (session.value === null ? Infinity : lastSlotOf(session.value.header))),
    /** Whether the run has no votes from which *Why?* could explain a decision. */
    hidesVotes: computed(() => hidesVotes(faceOf(protocol.value))),
    /** Whether a wall-clock program's processes are running. They cannot be paused. */
    isRecording: computed(() => isWallClock.value && session.value!.readOnly === ''),
    hasLeaders: computed(() => (program.value === null ? protocol.value.leaders : reportedLeader.value)),
    hasLogs: computed(() => (program.value === null ? protocol.value.leaders : reportedLog.value)),
    /** Returns a sentence that says why this run lacks the feature, or `null` if it has it. */
    whyNot(feature: Feature): string | null {
      const reason = session.value && whyUnavailable(session.value.header, feature);
      return reason && asSentences(reason);
    },
  };
}
