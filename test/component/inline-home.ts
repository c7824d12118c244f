/** What a person writes on the timeline, asks of the future and takes home, for the bridge of component tests. */
import type {
  CompareResults,
  Decision,
  FutureAnswer,
  RunNote,
  SessionInfo,
  WindowArgument,
  WindowChannel,
} from '../../src/contract/index.ts';
import { windowRequests } from '../../src/contract/index.ts';
import { toScenario } from '../../src/scenario/to-scenario.ts';
import type { InlineCluster } from '../../src/host/inline.ts';

interface Parts {
  readonly picked: string | null;
  readonly saved: Map<string, string>;
  readonly cluster: InlineCluster;
  readonly title: string;
  readonly session: SessionInfo;
}

const channels = [
  'notes:set',
  'copy',
  'run:export',
  'run:command',
  'run:save-scenario',
  'picture:save',
  'future:ask',
  'future:cancel',
  'future:open',
  'future:decision',
  'future:disaster',
  'future:adversary',
] as const;
type HomeChannel = (typeof channels)[number];

export function isOfHome(channel: WindowChannel): channel is HomeChannel {
  return (channels as readonly string[]).includes(channel);
}

/** Comparisons run on a thread of their own, and there is none here. */
export function isOfComparison(channel: WindowChannel): channel is keyof CompareResults {
  return channel.startsWith('compare:');
}

export class InlineHome {
  notes: readonly RunNote[] = [];
  /** What stands on the clipboard. */
  copied: WindowArgument<'copy'> | null = null;
  answer: FutureAnswer = {
    canChange: false,
    outcomes: [{ id: null, value: 'red', entry: null, free: false, steps: 0, restarted: [], elected: null }],
    proof: { quorum: [1, 2, 3], rank: { round: 1, node: 1 } },
    breach: null,
    bounds: null,
  };
  decision: Omit<Decision, 'slot'> = { seq: 40, at: 900_000, exact: true, otherwise: 'blue', free: false };

  executeCommand(channel: HomeChannel, argument: unknown, bridge: Parts): unknown {
    const { picked, saved, cluster } = bridge;
    switch (channel) {
      case 'notes:set':
        this.notes = windowRequests[channel].parse(argument).notes;
        return null;
      case 'copy':
        this.copied = windowRequests[channel].parse(argument);
        return null;
      case 'run:command':
        return 'synod run';
      case 'run:export':
        if (picked !== null) saved.set(picked, windowRequests[channel].parse(argument).format);
        return picked;
      case 'picture:save':
        if (picked !== null) saved.set(picked, String(windowRequests[channel].parse(argument).data));
        return picked;
      case 'run:save-scenario': {
        const { title = bridge.title, about, expect } = windowRequests[channel].parse(argument) ?? {};
        if (picked !== null)
          saved.set(
            picked,
            toScenario(cluster.run(), {
              title,
              until: cluster.now,
              notes: this.notes,
              ...(about !== undefined && { about }),
              ...(expect !== undefined && { expect }),
            }),
          );
        return picked;
      }
      case 'future:ask':
        return this.answer;
      case 'future:decision':
        return { ...this.decision, slot: windowRequests[channel].parse(argument).slot };
      case 'future:disaster':
        return { steps: 0, impossible: false };
      case 'future:adversary':
        return { steps: 3, beaten: true };
      case 'future:cancel':
        return null;
      case 'future:open':
        return bridge.session;
    }
  }
}
