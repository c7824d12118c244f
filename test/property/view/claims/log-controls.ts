/** Holds the roles, votes and buttons of the logs By hand against what the nodes saved and sent. */
import type { NodeId } from '#protocols/kit/protocol.ts';
import { rowsTable, type RowsTable } from '#view/stage/rows/table.ts';
import { isSameVote } from './ledger.ts';
import type { AuditScene } from './scene.ts';

export function checkLogControls(scene: AuditScene, table?: RowsTable): void {
  const { world, ledger } = scene;
  if (!world.byHand || world.openStep !== null) return;
  // A given disk enters the events only when its server first starts.
  if ([...world.nodes.values()].some(({ incarnation }) => incarnation === 0)) return;
  const { controls, rows, columns } = table ?? rowsTable(world, { width: 1064, height: 200 });
  if (controls === null || !rows.every(({ node }) => scene.isSteady(node))) return;
  const disks = scene.onDisks();
  const entryOf = (node: NodeId | null, slot: number) => disks.find((one) => one.node === node && one.slot === slot);
  rows.forEach((row, i) => {
    const { node } = row;
    const { status, answer, power } = controls.rows[i];
    const { up, leads } = ledger.servers.get(node)!;
    const said = [status[0].startsWith('down'), power.label === 'Restart', /^(leader|deposed)/.test(status[0])];
    scene.equal('logs: role', said, [!up, !up, up && leads !== null], status);
    const promise = scene.cluster.stored(node).flatMap((record) => scene.protocol.votes!.promiseOf?.(record) ?? [])[0];
    const [term = 0] = /\d+/.exec(status[0].replace(/island \d+/, '')) ?? [];
    scene.equal('logs: role', Number(term), promise?.round ?? 0, status);
    if (answer !== null && node !== controls.acting) {
      const round = / in \w+ (\d+)/.exec(controls.heading[0])?.[1];
      const isTrue = hasAnswered(scene, node, controls.acting!, answer.state, round);
      scene.recordClaim(`logs: ${answer.state}`, isTrue, [controls.heading[0], answer.sentence]);
    }
    for (const { from: slot } of columns) {
      const label = controls.entry(row, slot)?.label;
      const [own, leaders] = [entryOf(node, slot), entryOf(controls.acting, slot)];
      const isLearned = [...ledger.servers.values()].some(
        ({ learned, applied }) => learned.has(slot) || slot <= applied,
      );
      if (label && leaders && !isLearned)
        scene.equal(`logs: ${label}`, label === 'Confirm', own !== undefined && isSameVote(own, leaders), [node, slot]);
    }
  });
}

/** @param round the one that the column's heading names */
function hasAnswered(scene: AuditScene, voter: NodeId, candidate: NodeId, state: string, round?: string): boolean {
  const sent = (...kinds: string[]) =>
    kinds
      .flatMap((kind) => scene.messages(voter, kind))
      .flatMap(({ to, message }) => (to === candidate ? message : []));
  const isInRound = ({ term, ballot, epoch }) =>
    round === undefined || (term ?? ballot?.round ?? epoch) === Number(round);
  const preVotes = sent('pre-voted', 'prevoted');
  switch (state) {
    case 'voted':
      return sent('vote', 'promise', 'follower-info').some((one) =>
        scene.header.protocol === 'zab' ? (one.choice?.leader ?? candidate) === candidate : isInRound(one),
      );
    case 'pre-voted':
      return preVotes.some(({ granted }) => granted);
    case 'refused':
      // Multi-Paxos turns a prepare down in silence while it trusts a leader.
      return (
        sent('refuse').length > 0 ||
        preVotes.some(({ granted }) => !granted) ||
        scene.messages(candidate, 'prepare').filter(({ to, arrived }) => to === voter && arrived).length >
          sent('promise').length
      );
    case 'elsewhere':
      return scene.messages(voter, 'vote').some(({ message }) => message.choice.leader !== candidate);
    case 'absent':
      return !scene.ledger.servers.get(voter)!.up || !scene.shareIsland(voter, candidate) || scene.world.cuts.size > 0;
    default:
      return scene.ledger.servers.get(voter)!.up;
  }
}
