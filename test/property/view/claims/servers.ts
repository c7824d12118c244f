import { latestVotes } from '#renderer/features/experiments/latest-votes.ts';
import { tablesOf } from '#renderer/panels/database/tables.ts';
import { readCommand } from '#protocols/log-service/command-json.ts';
import { applyOperation, createDatabase, readKey, type Database } from '#protocols/log-service/database/database.ts';
import { roleStates } from '#view/model/node-log/role-states.ts';
import { isSameVote, nodesOf } from './ledger.ts';
import type { AuditScene } from './scene.ts';
import { leadingRank } from './truth.ts';
import { waitsForDisk } from '#cluster/disk/saves.ts';

const DISK_FIELDS: Record<string, string> = {
  term: 'term',
  'voted for': 'vote',
  'current epoch': 'currentEpoch',
  promised: 'promised',
};

/** The lines of state above a node's log say what its disk has. */
function checkRoleStates(scene: AuditScene, node: number): void {
  const { world, protocol, cluster } = scene;
  const disk = protocol.disk(cluster.stored(node));
  for (const { role, text } of roleStates(world, protocol, node)) {
    const vote = /^promised (\S+), accepted (?:nothing|(".*") in (\S+)) \(instance (\d+)\)$/.exec(text);
    if (vote !== null) {
      const accepted = vote[2] === undefined ? null : { ballot: vote[3], value: JSON.parse(vote[2]) };
      scene.equal('node: line', { promised: vote[1], accepted }, disk.acceptor[vote[4]], { node, text });
    }
    const stated =
      /^(?:leads )?term (\d+)|^promised (\d[^,;]*)(?:;|$)/.exec(text) ?? (role === 'epoch' && /^(\d+)/.exec(text));
    if (!stated) continue;
    const saved = disk.term ?? disk.currentEpoch ?? disk.promised ?? 0;
    scene.equal('node: line', stated[1] ?? stated[2], String(saved), { node, text });
  }
}

export function checkNodePanel(scene: AuditScene): void {
  const { world, ledger, face, protocol, cluster } = scene;
  for (const { node, up, unsynced, sync, applied } of ledger.servers.values()) {
    const shown = world.nodes.get(node)!;
    scene.equal(
      'node: status',
      [shown.up, waitsForDisk(world.saves, node)],
      [up, unsynced.length > 0 && !sync.background],
      node,
    );
    if (scene.isSound && scene.isSteady(node)) checkRoleStates(scene, node);
    const replica = shown.view?.replica;
    if (replica === undefined || !scene.isSound || !scene.isSteady(node)) continue;
    const disk = protocol.disk(cluster.stored(node)) as Record<string, unknown> & { snapshot?: { upTo: number } };
    // The log keeps the last entries that the snapshot covers, so the compacted part can end before the snapshot does.
    scene.recordClaim('node: compacted', replica.snapshot <= (disk.snapshot?.upTo ?? 0), node);
    if (up) scene.equal('node: applied', replica.applied, applied, node);
    const plain = (value: unknown): string => String(value ?? '').replace(/^(0|–|none|nobody)$|@\d+$/, '');
    for (const { what, rank, text } of face.lines!(replica, up))
      if (what in DISK_FIELDS)
        scene.equal('node: line', plain(rank?.text ?? text), plain(disk[DISK_FIELDS[what]!]), { node, what });
  }
}

function databaseAt({ ledger }: AuditScene, applied: number): Database {
  const database = createDatabase();
  for (let slot = 1; slot <= applied; slot++) {
    const command = readCommand('', ledger.decision(slot)!.entry.command);
    if (command.type === 'operation')
      applyOperation(database, command.client, command.session, command.sequence, command.operation);
  }
  return database;
}

export function checkDatabasePanel(scene: AuditScene): void {
  const { servers, keys, counters } = tablesOf(scene.world);
  for (const [i, { node, seen, applied, leads, deposed }] of servers.entries()) {
    const rank = scene.ledger.servers.get(node)?.leads;
    const isInOffice = rank != null;
    // A broken protocol can elect two leaders in one term.
    const isRival = !scene.isSound && isInOffice && rank.round === leadingRank(scene)?.round;
    scene.recordClaim(
      'database: leader',
      leads ? leadingRank(scene)?.node === node || isRival : deposed === isInOffice,
      servers[i],
    );
    if (!seen || !scene.isSound) continue;
    const database = databaseAt(scene, applied);
    const { next, openCount, committed } = database.transactions;
    scene.equal(
      'database: counters',
      counters.map(({ cells }) => cells[i]!.text),
      [`#${next}`, `${openCount}`, `${committed}`],
      node,
    );
    for (const { label, cells } of keys)
      if (cells[i]!.state !== 'unseen')
        scene.equal('database: value', cells[i]!.text, readKey(database, label.replace(/^Key\s/, '')) ?? '(none)', {
          node,
          label,
        });
  }
}

export function checkComparePane(scene: AuditScene): void {
  const { ledger, face } = scene;
  const shown = latestVotes(scene.world);
  if (shown === null) return;
  const { stage, slot, given, voters } = shown;
  const rank = shown.rank.split(' ').at(-1);
  if (stage === 'promised') {
    const hasSaved = (node: number): boolean => {
      const disk = scene.protocol.disk(scene.cluster.stored(node)) as Record<string, unknown>;
      return parseInt(String(disk.term ?? disk.acceptedEpoch ?? disk.promised)) >= parseInt(rank!);
    };
    const isErased = (node: number): boolean => ledger.servers.get(node)?.disk !== 1;
    if (scene.isSound)
      scene.recordClaim(
        'compare: promises',
        given.every((node) => isErased(node) || hasSaved(node)),
        shown,
      );
    return;
  }
  const votes = ledger.votes.filter((vote) => vote.slot === slot && face.rank(vote.rank).text === rank);
  // A broken leader can propose two values in one rank.
  const isTrue = votes.some((one) => {
    const real = nodesOf(votes.filter((vote) => vote.counts && isSameVote(vote, one))).filter((node) =>
      voters.includes(node),
    );
    const isChosen = ledger.decided.some(({ entry }) => isSameVote(entry, one));
    return String(given) === String(real) && isChosen === (stage === 'chosen');
  });
  scene.recordClaim(`compare: ${stage}`, isTrue, shown);
}
