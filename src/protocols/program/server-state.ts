/** The state of a puppet: the simulated server that represents one process of a program. */
import type { Json, NodeView } from '../kit/protocol.ts';
import { forkPaged } from '#util/paged.ts';
import type { ProgramMessage } from './messages.ts';
import { serverName, type Setup } from './names.ts';
import { viewReport, type ProgramReport } from './report.ts';
import { viewSlots } from './labels/view.ts';
import { createPaxosPuppet, type PaxosPuppet } from './labels/state.ts';

export const OWN_TIMER = 'synod:';
export const OUTPUT_TIMER = `${OWN_TIMER}output`;

export type Envelope = Pick<ProgramMessage, 'src' | 'dest' | 'body'>;

export interface ProgramServerState {
  readonly setup: Setup;
  /** Whether the program has answered `init`. Until then, its messages wait in `inbox`. */
  isReady: boolean;
  inbox: Envelope[];
  /** Calls to services that are under way, by the name of their timer. */
  readonly calls: Map<string, Envelope>;
  /** Numbers of messages given to the program, messages printed by it, and lines that were ignored. */
  received: number;
  printed: number;
  mistakes: number;
  /** The time of the first client request since a wall-clock program last printed, µs. */
  silentSince: number | null;
  /** When the current count of lock-step steps began, µs, and the count. */
  burstFrom: number;
  burst: number;
  report: ProgramReport | null;
  readonly paxos: PaxosPuppet;
  /** The checks that the run's reports and labels had allowed at the last step. */
  checked: readonly string[];
}

export function initServer(setup: Setup): ProgramServerState {
  return {
    setup,
    isReady: false,
    inbox: [],
    calls: new Map(),
    received: 0,
    printed: 0,
    mistakes: 0,
    silentSince: null,
    burstFrom: 0,
    burst: 0,
    report: null,
    paxos: createPaxosPuppet(),
    checked: [],
  };
}

export function forkServer(state: ProgramServerState): ProgramServerState {
  const { inbox, calls, report } = state;
  return {
    ...state,
    inbox: [...inbox],
    calls: new Map(calls),
    paxos: { ...state.paxos },
    report: report && { ...report, log: forkPaged(report.log) },
  };
}

export function viewServer(state: ProgramServerState): NodeView {
  const { checked } = state;
  return { ...viewOf(state), ...(checked.length > 0 && { checked }) };
}

function viewOf({ report, setup, isReady, paxos }: ProgramServerState): NodeView {
  if (setup.config.instances !== undefined) return viewSlots(paxos);
  if (report !== null) return viewReport(report, setup);
  return {
    roles: [],
    leading: false,
    status: isReady ? 'running' : 'starting',
    slots: [],
    ...(!isReady && { isStarting: true }),
  };
}

export function memoryOfServer({ setup, received, printed, mistakes, report }: ProgramServerState): Json {
  return {
    name: serverName(setup, setup.node),
    messages: { received, printed, ignored: mistakes },
    ...(report && {
      reported: { role: report.role, term: report.term.round, commit: report.commit, last: report.last },
    }),
  };
}
