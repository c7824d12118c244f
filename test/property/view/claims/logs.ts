import { sameRank } from '#protocols/kit/votes/rank.ts';
import { logExtent, serverRows, type ServerRow } from '#view/model/server-rows.ts';
import { leaderOf } from '#view/model/leader.ts';
import { marksOf, type DrawnLogCell } from '#view/stage/rows/logs.ts';
import { rowsTable } from '#view/stage/rows/table.ts';
import { breadth } from '#test/support/breadth.ts';
import { logCells } from '#test/support/view/log-cells.ts';
import { isSameVote, type LedgerVote } from './ledger.ts';
import type { AuditScene } from './scene.ts';

/** This exceeds the number of slots in a server's own view, so the check also covers cells that come from elsewhere. */
const COLUMNS = 24;

type ServerLogRow = ServerRow & { readonly cells: readonly DrawnLogCell[] };

export function checkLogs(scene: AuditScene): void {
  const servers = serverRows(scene.world);
  const first = Math.max(1, logExtent(servers).highest + 1 - COLUMNS);
  const leader = leaderOf(scene.world)?.node;
  const rows = servers.map((row) => ({
    ...row,
    ...marksOf(scene.world, row),
    cells: logCells(scene.world, row, first),
  }));
  const disks = scene.onDisks().filter(({ slot }) => slot >= first);
  for (const row of rows.filter(({ node }) => scene.isSteady(node))) {
    const disk = disks.filter(({ node, slot }) => node === row.node && slot > row.snapshot);
    if (scene.face.entries === undefined) checkVotes(scene, row, disk);
    else checkEntries(scene, row, disk);
    if (row.match === undefined || !scene.isSteady(leader!)) continue;
    const { match, next } = (scene.cluster.inspect(leader!).memory as never)['reign']['followers'][`n${row.node}`];
    scene.equal('logs: marks', [row.match, row.next], [match, next], row.node);
  }
  // Laying out the whole table at every moment would slow the quick suite.
  if (scene.world.seq % breadth(4, 1) === 0 && servers.every(({ node }) => scene.isSteady(node))) checkHeadings(scene);
}

/** Checks the verdict above each column, and that the logs are said to diverge where the disks first differ. */
function checkHeadings(scene: AuditScene): void {
  const { columns, notes, rows } = rowsTable(scene.world, { width: 724, height: 200 });
  for (const { from, to, verdict } of columns)
    if (from === to) scene.equal('logs: cells', verdict !== 'open', scene.ledger.decision(from) !== undefined, from);
  if (scene.face.entries === undefined) return;
  const disks = scene
    .onDisks()
    .filter(({ node, slot }) => rows.some((row) => row.node === node && slot > row.snapshot));
  const latest = new Map(disks.map((entry) => [entry.slot, entry]));
  const differing = disks.filter((own) => {
    const isCompacted = rows.some(({ snapshot }) => snapshot >= own.slot);
    return !isSameVote(own, (isCompacted && scene.ledger.decision(own.slot)?.entry) || latest.get(own.slot)!);
  });
  const said = notes.find(({ kind }) => kind === 'diverge')?.slot ?? Infinity;
  scene.equal('logs: marks', said, Math.min(...differing.map(({ slot }) => slot)), 'divergence');
}

/**
 * Checks that a row matches the disk, and that a cell is shown as chosen exactly if the reference committed that entry.
 */
function checkEntries(scene: AuditScene, { node, cells }: ServerLogRow, disk: LedgerVote[]): void {
  const shown = cells.filter(({ state }) => state !== 'removed');
  const stateOf = (own: LedgerVote) =>
    scene.ledger.decided.some(({ entry }) => isSameVote(entry, own)) ? 'chosen' : 'held';
  scene.equal(
    'logs: cells',
    shown.map(({ slot, rank, value, state }) => [slot, rank, value, state]),
    disk.sort((a, b) => a.slot - b.slot).map((own) => [own.slot, own.rank, own.value, stateOf(own)]),
    node,
  );
}

function checkVotes(scene: AuditScene, { node, up, cells }: ServerLogRow, disk: readonly LedgerVote[]): void {
  scene.recordClaim(
    'logs: cells',
    disk.every(({ slot }) => cells.some((cell) => cell.slot === slot)),
    { node, cells, disk },
  );
  for (const cell of cells) {
    const { slot, rank, value, state } = cell;
    const own = disk.find((vote) => vote.slot === slot);
    const decided = scene.ledger.decision(slot)?.entry;
    const shows = (vote: LedgerVote): boolean => vote.value === value && rank !== null && sameRank(vote.rank, rank);
    const wasCast = scene.ledger.votes.some((vote) => vote.node === node && vote.slot === slot && shows(vote));
    const hasLearned = up && decided?.value === value && scene.ledger.knowers(slot, value).includes(node);
    const isRight =
      state === 'hole'
        ? own === undefined
        : own?.value === value
          ? shows(own)
          : hasLearned && (rank === null || wasCast);
    scene.recordClaim('logs: cells', isRight && (state === 'chosen') === (decided?.value === value), {
      node,
      cell,
      own,
      decided,
    });
  }
}
