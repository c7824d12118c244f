import { DEMO_CLIENT } from '#cluster/client/client-settings.ts';
import { SPEED_MIN } from '#cluster/events/frames.ts';
import { defaultNetwork } from '#cluster/network/settings.ts';
import type { ProgramTraits } from '#protocols/program/config.ts';

interface PaceChoices {
  readonly clients?: number | undefined;
  readonly paused?: boolean | undefined;
  readonly oneDecision?: boolean | undefined;
}

/** Returns what lets the user follow a program's first decision, and interfere with it. */
export function paceOf({ mode, instances }: ProgramTraits, { clients, paused = false, oneDecision }: PaceChoices) {
  if (mode === 'wall-clock') return { header: {}, playback: {} };
  if (instances)
    return {
      header: { network: defaultNetwork(), client: { enabled: !oneDecision, ...DEMO_CLIENT } },
      playback: { paused },
    };
  // A program that nobody asks acts on its own timers, which assume a fast network. So its clock is slowed instead.
  const isUnasked = instances === 0 || clients === 0;
  return { header: {}, playback: { paused, ...(isUnasked && { speed: SPEED_MIN }) } };
}
