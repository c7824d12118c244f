import { chosenStatement, conflictOf, isDecided, votersFor } from '#view/model/headline/chosen.ts';
import { chosenEntry } from '#view/model/entries.ts';
import { serverRows } from '#view/model/server-rows.ts';
import { readable } from '#view/model/words.ts';
import { slotTipFactsOf } from '#renderer/panels/rows/slot-facts.ts';
import { decisionStatement } from '#view/model/node-log/outcome-lines.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { isSameVote, nodesOf, type LedgerVote } from './ledger.ts';
import { checkStatement } from './truth.ts';
import type { AuditScene } from './scene.ts';

/** Checks that a slot shows as decided exactly if the reference decides it, by the same votes. */
export function checkChosen(scene: AuditScene, slot: number): void {
  const { world, ledger, face } = scene;
  const chosen = world.chosen.get(slot);
  if (chosen !== undefined) {
    checkStatement(scene, 'panel', chosenStatement(world, chosen));
    checkStatement(scene, 'story', decisionStatement(world, chosen));
    if (chosen.conflict !== null) checkStatement(scene, 'panel', conflictOf(world, chosen).detail);
  }
  if (world.votes === null || chosen?.conflict) return;
  const real = ledger.decision(slot);
  scene.equal(
    real?.groups.flat().some(({ disk }) => disk > 1) ? 'decision with a new disk' : 'decision',
    chosen && isDecided(chosen) ? [chosen.value, chosen.seq, chosen.rank, chosen.quorum] : undefined,
    real && [real.entry.value, real.seq, real.by.rank, real.quorum],
    slot,
  );
  if (chosen === undefined || real === undefined) return;
  const rank = chosenEntry(world, slot);
  if (face.entries !== undefined)
    scene.recordClaim(
      'panel: entry',
      ledger.decided.some(({ entry }) => isSameVote(entry, { ...real.entry, rank: rank! })),
      { slot, rank },
    );
  checkCredited(scene, 'panel', slot, votersFor(world, chosen));
}

export function checkCredited(scene: AuditScene, place: string, slot: number, credited: readonly NodeId[]): void {
  const { entry, quorum } = scene.ledger.decision(slot)!;
  // There may be several matching decisions, because a broken protocol can commit the same value twice in a slot.
  const decided = scene.ledger.decided.filter((one) => one.entry.slot === slot && one.entry.value === entry.value);
  const saved = scene.ledger.votes.filter((vote) =>
    scene.face.entries === undefined ? isSameVote(vote, entry) : decided.some((one) => isSameVote(vote, one.entry)),
  );
  const voters = [...quorum, ...nodesOf(saved.filter(({ counts }) => counts))];
  const claim = { slot, credited, voters };
  scene.recordClaim(`${place}: voters`, includes(nodesOf(saved), credited) && includes(credited, voters), claim);
}

export function checkCells(scene: AuditScene, slots: readonly number[]): void {
  const { world, face } = scene;
  const rows = serverRows(world);
  const votes = scene.onDisks().filter(({ slot }) => slots.includes(slot));
  const isSteady = (node: NodeId): boolean => scene.isSteady(node);
  const shows = ({ node, slot }: LedgerVote): boolean => rows.some((row) => row.node === node && row.slots.has(slot));
  const column = face.table.columns.find(({ title }) => title === 'Accepted') ?? face.table.columns[0]!;
  for (const own of votes.filter((vote) => isSteady(vote.node) && shows(vote))) {
    const { node, slot, value } = own;
    const cell = column.cell(world.nodes.get(node)!, slot);
    if (typeof cell !== 'string') {
      const isValue = readable(face, cell.text).endsWith(readable(face, value));
      scene.recordClaim('panel: cell', isValue && cell.rank?.text === face.rank(own.rank).text, { own, cell });
    }
    const row = rows.find((one) => one.node === node)!;
    // A learner's cell shows the learned value, regardless of its vote.
    if (face.entries === undefined && (row.slots.get(slot)!.chosen?.value ?? value) !== value) continue;
    const facts = slotTipFactsOf(world, rows, slot, row);
    const entry = [readable(face, value), face.entries === undefined ? null : face.rank(own.rank)];
    scene.equal('tooltip: vote', [facts.value, facts.own], entry, own);
    const deciding = facts.chosen && face.entries === undefined ? scene.ledger.decision(slot)?.entry : undefined;
    const holders = votes.filter((vote) =>
      deciding === undefined
        ? isSameVote(vote, own)
        : vote.slot === slot &&
          vote.value === value &&
          scene.ledger.votes.some((cast) => cast.node === vote.node && isSameVote(cast, deciding)),
    );
    const compacted = facts.chosen ? rows.filter(({ snapshot }) => snapshot >= slot) : [];
    scene.recordClaim(
      'tooltip: holders',
      includes(nodesOf([...holders, ...compacted]), facts.voters.filter(isSteady)) &&
        includes(facts.voters, nodesOf(holders.filter(shows)).filter(isSteady)),
      { own, claimed: facts.voters, real: nodesOf(holders) },
    );
  }
}

function includes(all: readonly NodeId[], some: readonly NodeId[]): boolean {
  return some.every((node) => all.includes(node));
}
