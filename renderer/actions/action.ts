import type { Component } from 'vue';
import type { MoveNeed } from '#cluster/commands/moves.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import type { Feature } from '#protocols/program/availability.ts';
import type { Chord } from './keys.ts';
import type { FeatureStores } from '../stores/feature-stores.ts';
import type { useBridge } from '../run/bridge.ts';
import type { useBranches } from '../stores/time/branches.ts';
import type { useColumn } from '../stores/column.ts';
import type { useDatabase } from '../stores/database.ts';
import type { useFiles } from '../stores/files.ts';
import type { useTimeline } from '../stores/time/timeline.ts';
import type { useByHand } from '../stores/by-hand/by-hand.ts';
import type { useLecture } from '../stores/by-hand/lecture.ts';
import type { useShownLesson } from '../stores/shown-lesson.ts';
import type { useMembers } from '../stores/members.ts';
import type { useNotes } from '../stores/notes.ts';
import type { useQuorums } from '../stores/quorums.ts';
import type { useRun } from '../stores/run.ts';
import type { useSelection } from '../stores/selection.ts';
import type { useStage } from '../stores/stage.ts';
import type { useStepping } from '../stores/time/stepping.ts';
import type { useUi } from '../stores/ui.ts';
import type { useWhatIf } from '../stores/by-hand/what-if.ts';
import type { useWhy } from '../stores/why.ts';

export const actionGroups = ['Playback', 'Time', 'Node', 'Network', 'Run', 'Window'] as const;
export type ActionGroup = (typeof actionGroups)[number];

export interface ActionContext extends FeatureStores {
  readonly bridge: ReturnType<typeof useBridge>;
  readonly run: ReturnType<typeof useRun>;
  readonly selection: ReturnType<typeof useSelection>;
  readonly ui: ReturnType<typeof useUi>;
  readonly column: ReturnType<typeof useColumn>;
  readonly byHand: ReturnType<typeof useByHand>;
  readonly lecture: ReturnType<typeof useLecture>;
  readonly lesson: ReturnType<typeof useShownLesson>;
  readonly whatIf: ReturnType<typeof useWhatIf>;
  readonly members: ReturnType<typeof useMembers>;
  readonly quorums: ReturnType<typeof useQuorums>;
  readonly stage: ReturnType<typeof useStage>;
  readonly stepping: ReturnType<typeof useStepping>;
  readonly timeline: ReturnType<typeof useTimeline>;
  readonly branches: ReturnType<typeof useBranches>;
  readonly files: ReturnType<typeof useFiles>;
  readonly database: ReturnType<typeof useDatabase>;
  readonly why: ReturnType<typeof useWhy>;
  readonly notes: ReturnType<typeof useNotes>;
  /** The node whose menu is open, or else the selected node. */
  readonly node: NodeId | null;
  readonly key: string | null;
}

export interface Action {
  readonly id: string;
  readonly group: ActionGroup;
  /** An imperative label, such as `Crash`. */
  readonly title: string | ((context: ActionContext) => string);
  /** One sentence for the tooltip, shown after the title. */
  readonly meaning: string;
  /** Other words by which *Find* knows it. */
  readonly keywords?: string;
  readonly icon: Component;
  readonly chords?: readonly Chord[];
  readonly chordsText?: string;
  /** Whether its keys also serve controls and scrolling, which come first outside a presentation. */
  readonly sharesKeys?: boolean;
  /** Whether the action appears in every node's context menu. */
  readonly perNode?: boolean;
  /** Whether the title has the node's name, or takes it as its object. Otherwise *Find* puts the name first. */
  readonly nodeInTitle?: 'named' | 'object';
  readonly tone?: 'danger';
  /** Marks a Node or Network action that does not change the run, and so stays available while the run is locked. */
  readonly looks?: boolean;
  readonly repeats?: boolean;
  /** Whether the action applies to the run's protocol. If not, lists omit it. @default true */
  readonly offered?: (run: ActionContext['run']) => boolean;
  /** A challenge must list one of these moves. Otherwise no control offers the action, and its key says why. */
  readonly moves?: MoveNeed['anyOf'] | ((run: ActionContext['run']) => MoveNeed['anyOf']);
  /** Returns another reason why the open lesson or challenge rules the action out, with the same effect; or `null`. */
  readonly forbidden?: (context: ActionContext) => string | null;
  /** A feature that runs of a user's program may lack. */
  readonly needs?: Feature;
  /** Returns why the action is unavailable now, or `null`. */
  readonly blocked?: (context: ActionContext) => string | null;
  /**
   * Whether `blocked` only greys the controls, and a key leaves the refusal to the main process. Its messages can arrive
   * after the frame that shows a change, and even after a later reply.
   */
  readonly asksAnyway?: boolean;
  readonly perform: (context: ActionContext) => unknown;
}
