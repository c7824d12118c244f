/** The account as `--json` and the library give it. src/entry/library/types.ts documents the fields. */
import type { AnyProtocol } from '#protocols/kit/protocol.ts';
import { faceOf } from '#protocols/kits.ts';
import type { IslandRow, Period } from './period.ts';

/** The field has this name in every protocol. */
export const CAMPAIGNS_FIELD = 'ballots';

export function periodsJson(periods: readonly Period[], protocol: AnyProtocol) {
  return periods.map(({ from, to, seq, act, isByHand, islands }) => ({
    from,
    to,
    seq,
    act,
    islands: islands.map((row) => rowJson(row, protocol, isByHand)),
  }));
}

function rowJson(row: IslandRow, protocol: AnyProtocol, isByHand: boolean) {
  const { nodes, down, clients, quorum, asked, answered, lost, waiting, failed, earlier, catchUps } = row;
  const { elections, outcome } = faceOf(protocol);
  return {
    nodes,
    down,
    clients,
    quorum,
    asked,
    answered,
    lost,
    waiting,
    failed,
    latency: isByHand ? null : row.latency,
    [CAMPAIGNS_FIELD]: elections ? row.campaigns : null,
    won: protocol.leaders ? row.won : null,
    aborts: outcome ? row.aborts : null,
    decisions: row.chosen.count,
    earlier,
    catchUps: catchUps.map(({ node, learned, left, us }) => ({ node, learned, left, us })),
    behind: row.behind,
    discarded: row.discards.map(({ node, count }) => ({ node, count })),
    blocked: row.blocked.nodes,
  };
}
