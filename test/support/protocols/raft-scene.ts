import { createHeader } from '#cluster/setup/run.ts';
import { nodeSetup } from '#cluster/state/node-state.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { diskRecord, entryRecord, termRecord } from '#protocols/raft/machine/records.ts';
import type { ServerState } from '#protocols/raft/machine/state.ts';
import { NO_OP } from '#protocols/log-service/command.ts';
import type { Logs } from '../oracles/paper-futures.ts';

/** Returns a function that starts `count` real Raft servers from logs, in term 9, without a cluster around them. */
export function raftStarter(count: number): (logs: Logs) => ServerState[] {
  const raft = protocolNamed('raft');
  const header = createHeader(raft, { nodes: count, seed: 1, config: { preVote: false, checkQuorum: false } });
  return (logs) =>
    logs.map((log, at) => {
      const entries = log
        .split('')
        .map(Number)
        .map((term, i) => entryRecord(i + 1, { term, leader: 1, command: NO_OP }, term));
      const state = raft.init(nodeSetup(header, header.config, at + 1, 1));
      raft.step(state, { type: 'start', stored: [diskRecord(1, true), termRecord(9, null), ...entries] });
      return state as ServerState;
    });
}
