/**
 * Decides which entries can still be committed at an index. A committed entry is in the log of every later leader
 * (paper, section 5.4.3), so the possible entries are those of the contenders that can win an election.
 */
import { nodeList } from '#protocols/kit/face/listing.ts';
import { MEMBERS_CHANGE, type ExactKit, type PaperOutcome, type PossibleOutcome } from '#protocols/kit/proofs/exact.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { textOf } from '#protocols/log-service/command.ts';
import { entryAt } from '../../log-family/machine/log.ts';
import { termAt } from '../machine/log.ts';
import { ENTRIES_MAX, type RaftMessage } from '../machine/messages.ts';
import type { ServerState } from '../machine/state.ts';
import { contendersOf, type Contender, type RaftDriver, type RaftClusterState } from './contenders.ts';
import { electorsOf, endOf, majorityWith } from './logs.ts';
import { repairsFor, winnersEver, winnersNow, type HeldLog } from './repairs.ts';
import { commitUpTo, elect, electLater } from './schedules.ts';

type RaftOutcome = PossibleOutcome<ServerState, RaftMessage>;

const NEW_ENTRY = { value: '', entry: null, free: true };
const WHOLE_REPAIRS = `In Synod a leader repairs a log with up to ${ENTRIES_MAX} entries at once, but in the paper it may stop after any entry.`;

export const raftExact: ExactKit<ServerState, RaftMessage> = {
  electable: (clusterState) =>
    clusterState.servers.some(changesMembers) ? MEMBERS_CHANGE : electable(votersIn(clusterState)),
  analyse(clusterState, index) {
    if (clusterState.servers.some(changesMembers)) return MEMBERS_CHANGE;
    const voters = votersIn(clusterState);
    const contenders = contendersOf(voters, clusterState);
    const canWin = ({ server }: Contender): boolean => electorsOf(server.node, endOf(server), voters) !== null;
    const winners = contenders.filter(canWin);
    const outcomes = winners.map((winner) => outcomeOf(winner, voters, index));
    const argument = argumentOf(voters, outcomes);
    const compacted = Math.min(...contenders.map(({ server }) => server.compacted));
    const skipped = Math.max(0, compacted - 1);
    const logs = contenders.map(({ server }) => heldLog(server, skipped));
    const termIn = ({ log }: HeldLog): number | null => log[index - 1 - skipped] ?? null;
    const isNew = (held: HeldLog): boolean => !winners.some(({ server }) => termAt(server, index) === termIn(held));
    const terms = [...new Set(winnersEver(logs).filter(isNew).map(termIn))];
    if (terms.length === 0) return { outcomes, argument };
    // Synod's own repairs are partial too if they do not fit into a message, and such a one may be in flight.
    if (contenders.some(({ server }) => server.last - compacted >= ENTRIES_MAX) || winnersNow(logs).some(isNew))
      return { outside: 'the logs conflict, and are too long to be repaired with one message' };
    const present = voters.map((one) => heldLog(one, skipped)).sort((a, b) => a.node - b.node);
    const further = terms.map((term): PaperOutcome => {
      const holder = contenders.find(({ server }) => termAt(server, index) === term);
      const repairs = repairsFor((held) => termIn(held) === term, present, skipped);
      const entry = term === null ? `a new entry ${index}` : `its entry ${index} of term ${term}`;
      const example = repairs && `${repairs.join(' ')} It can then commit ${entry}.`;
      return { ...(holder === undefined ? NEW_ENTRY : heldAt(holder.server, index)), example };
    });
    return { outcomes, argument, paper: { reason: WHOLE_REPAIRS, outcomes: further } };
  },
};

function votersIn({ servers }: RaftClusterState): readonly ServerState[] {
  return servers.filter(({ node, founders }) => founders.includes(node));
}

function changesMembers({ configs, leading }: ServerState): boolean {
  return configs.at(-1)!.index > 0 || (leading !== null && leading.change !== null);
}

function electable(voters: readonly ServerState[]): NodeId[] {
  const nodes = voters.flatMap((one) => (electorsOf(one.node, endOf(one), voters) === null ? [] : one.node));
  return nodes.sort((a, b) => a - b);
}

function outcomeOf({ server, reach }: Contender, voters: readonly ServerState[], index: number): RaftOutcome {
  const electors = electorsOf(server.node, endOf(server), voters)!;
  const followers = majorityWith(server.node, voters, ({ term }) => term <= server.term);
  const schedule = (majority: readonly NodeId[], lead?: typeof elect) => (driver: RaftDriver) => {
    reach(driver);
    lead?.(driver, majority);
    commitUpTo(driver, majority, index);
  };
  const schedules = [
    ...(server.mode === 'leader' && followers !== null ? [schedule(followers)] : []),
    schedule(electors, elect),
  ];
  const held = heldAt(server, index);
  // If only a new leader's no-op can go here, it takes two different terms to show that the entry is open.
  return { ...held, schedules: held.free ? [...schedules, schedule(electors, electLater)] : schedules };
}

function heldAt(server: ServerState, index: number): Omit<RaftOutcome, 'schedules'> {
  const entry = entryAt(server, index);
  if (entry === undefined) return NEW_ENTRY;
  return { value: textOf(entry.command), entry: { round: entry.term, node: entry.leader }, free: false };
}

function heldLog(server: ServerState, skipped: number): HeldLog {
  const log = Array.from({ length: server.last - skipped }, (_, at) => termAt(server, skipped + at + 1));
  return { node: server.node, log };
}

function argumentOf(voters: readonly ServerState[], outcomes: readonly RaftOutcome[]): string {
  const can = electable(voters);
  const who =
    can.length === voters.length
      ? 'Any server can win an election.'
      : `Only ${nodeList(can)} can win an election; the other logs are less up to date than those of a majority.`;
  const isFinal = outcomes.every(({ entry }) => entry !== null && entry.round === outcomes[0]!.entry?.round);
  const holds = can.length === 1 ? `${nodeList(can)} holds it` : 'They all hold it';
  const why = isFinal
    ? `${holds}, and a leader never overwrites its own entries.`
    : 'A leader commits only what its own log holds, or what it appends.';
  return `${who} ${why} No packet in flight and no election in progress leads to anything else.`;
}
