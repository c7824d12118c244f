/** Holds claims about the phases of a ballot against the packets, searched naively. */
import { pillLabels } from '#renderer/stage/packets/packet-text.ts';
import type { ClaimFields } from '#protocols/kit/face/claim.ts';
import { compareRanks, formatRank, sameRank, type Rank } from '#protocols/kit/votes/rank.ts';
import { textOf } from '#protocols/log-service/command.ts';
import type { AuditScene } from './scene.ts';

const isAbout = (message, slot: number): boolean => (message.instance ?? message.slot ?? slot) === slot;

function requests(scene: AuditScene, name: 'prepare' | 'accept', rank: Rank, slot: number) {
  return scene
    .messages(rank.node, name)
    .filter(({ message }) => sameRank(message.ballot, rank) && isAbout(message, slot));
}

const valueIn = (message): string => message.value ?? textOf(message.command);

export function wasProposed({ slot, rank, value }: ClaimFields['proposed'], scene: AuditScene): boolean {
  return (
    requests(scene, 'accept', rank, slot).some(({ message }) => valueIn(message) === value) ||
    scene.ledger.votes.some((vote) => vote.slot === slot && sameRank(vote.rank, rank) && vote.value === value)
  );
}

export function wasForced(claim: ClaimFields['forced'], scene: AuditScene): boolean {
  const { slot, rank, value, node, vote } = claim;
  const own = scene.ledger.votes.filter((one) => one.slot === slot && one.node === rank.node);
  const begun = [...requests(scene, 'accept', rank, slot), ...own.filter((one) => sameRank(one.rank, rank))];
  // With a faulty disk, a proposer can use a ballot twice.
  const until = (scene.isSound ? Math.min : Math.max)(...begun.map(({ seq }) => seq));
  const reports = scene.header.nodes.concat([...scene.ledger.servers.keys()]).flatMap((voter) =>
    scene.messages(voter, 'promise').flatMap(({ message, arrived = Infinity }) => {
      if (arrived > until || !sameRank(message.ballot, rank) || !isAbout(message, slot)) return [];
      const item = message.items?.find((one) => one.slot === slot);
      if (item !== undefined) return { node: voter, rank: item.ballot, value: valueIn(item) };
      return message.acceptedBallot?.node > 0
        ? { node: voter, rank: message.acceptedBallot, value: message.acceptedValue }
        : [];
    }),
  );
  const held = scene.protocol.leaders ? own.filter((one) => compareRanks(one.rank, rank) < 0) : [];
  return (
    wasProposed(claim, scene) &&
    [...reports, ...held].some((one) => one.node === node && sameRank(one.rank, vote) && one.value === value) &&
    (!scene.isSound || reports.every((one) => compareRanks(one.rank, vote) <= 0))
  );
}

/** The promise with the vote had arrived before an accept left that carries another value. */
export function wasOverlooked({ slot, rank, node, vote }: ClaimFields['overlooked'], scene: AuditScene): boolean {
  const promised = scene.messages(node, 'promise').flatMap(({ message, arrived = Infinity }) => {
    const item = message.items?.find((one) => one.slot === slot) ?? {
      ballot: message.acceptedBallot,
      value: message.acceptedValue,
    };
    const isReport =
      sameRank(message.ballot, rank) && isAbout(message, slot) && item.ballot && sameRank(item.ballot, vote);
    return isReport ? { arrived, value: valueIn(item) } : [];
  });
  return (
    !scene.isSound &&
    requests(scene, 'accept', rank, slot).some(({ seq, message }) =>
      promised.some(({ arrived, value }) => arrived < seq && value !== valueIn(message)),
    )
  );
}

export function isInPhase({ slot, rank, phase, value }: ClaimFields['phase'], scene: AuditScene): boolean {
  const { ledger, protocol } = scene;
  if (!ledger.servers.get(rank.node)?.up) return false;
  // A step's packets leave only after its save.
  if (!scene.isSteady(rank.node)) return true;
  const own = ['prepare', 'accept'].flatMap((name) => scene.messages(rank.node, name));
  const last = own
    .filter(({ message }) => protocol.leaders || message.instance === slot)
    .sort((a, b) => a.seq - b.seq)
    .at(-1)?.message;
  return (
    last !== undefined &&
    sameRank(last.ballot, rank) &&
    (phase === 1 ? last.type === 'prepare' : last.type === 'accept' && (!scene.isSound || last.value === value))
  );
}

export function werePrepared(
  { slot, nodes, from, rank, count, since, until }: ClaimFields['prepared'],
  scene: AuditScene,
) {
  const all = [...scene.ledger.packets.values()]
    .filter(({ type, kind }) => type === 'send' && scene.protocol.messages[kind]!.name === 'prepare')
    .map((packet) => ({ seq: packet.seq, ...scene.decode(packet) }))
    .filter((message) => isAbout(message, slot));
  const firsts = all.filter((one, i) => all.findIndex(({ ballot }) => sameRank(ballot, one.ballot)) === i);
  // A proposer that has lost its round repeats ballots.
  const pool = scene.isSound && !scene.ledger.events.some(({ disk }) => disk === 'erased') ? firsts : all;
  const inside = pool.filter(({ seq, ballot }) => seq >= since && seq <= until && nodes.includes(ballot.node));
  const ballots = inside.map(({ ballot }) => ballot).sort((a, b) => a.round - b.round || a.node - b.node);
  const groups = scene.ledger.events.findLast((event) => 'groups' in event && event.seq < until)?.groups ?? [nodes];
  return (
    sameRank(ballots[0], from) &&
    sameRank(ballots.at(-1), rank) &&
    groups.some((group) => nodes.every((node) => group.includes(node))) &&
    (pool === all || inside.length === count)
  );
}

/** Returns the statements on the promises in flight, after checking that exactly those with a vote have one. */
export function reportsInFlight(scene: AuditScene) {
  if (scene.face.phases === undefined) return [];
  const { reportOf } = pillLabels(scene.protocol, scene.face, () => 1);
  return [...scene.world.packets.values()].flatMap((packet) => {
    const { type, items, acceptedBallot } = scene.decode(packet);
    const hasVote = type === 'promise' && (items?.length > 0 || acceptedBallot?.node > 0);
    const wordings = reportOf(packet);
    scene.equal('packet: labelled', wordings.length > 0, hasVote, packet.packet);
    return wordings.slice(0, 1);
  });
}

/** A step says that a proposer overlooks votes only of a mutant, and only if promises have brought it each of them. */
export function checkOverlooking(scene: AuditScene): void {
  const outcome = scene.world.names ? '' : (scene.world.steps.at(-1)?.outcome ?? '');
  for (const [sentence, node, votes] of outcome.matchAll(/n(\d+) hears of ((?:(?!\. ).)*), but overlooks/g)) {
    const heard = scene.header.nodes
      .flatMap((voter) => scene.messages(voter, 'promise'))
      .filter(({ to, arrived }) => to === Number(node) && arrived !== undefined)
      .map(({ message }) => `${message.acceptedValue} in ${formatRank(message.acceptedBallot)}`);
    const areHeard = votes!.split(/, | and /).every((vote) => heard.includes(vote.replaceAll('"', '')));
    scene.recordClaim('step: overlooks', scene.header.mutant !== undefined && areHeard, sentence);
  }
}
