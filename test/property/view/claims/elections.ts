import type { ClaimFields } from '#protocols/kit/face/claim.ts';
import type { Candidacy } from '#protocols/kit/face/election.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { compareRanks, sameRank, type Rank } from '#protocols/kit/votes/rank.ts';
import { cardOf } from '#view/stage/nodes/cards.ts';
import type { AuditScene } from './scene.ts';

/** For each protocol and election stage, the message types of the request and of the reply that grants it. */
const KINDS: Record<string, readonly [string, string]> = {
  'paxos vote': ['prepare', 'promise'],
  'multipaxos vote': ['prepare', 'promise'],
  'multipaxos pre-vote': ['prevote', 'prevoted'],
  'raft vote': ['request-vote', 'vote'],
  'raft pre-vote': ['pre-vote', 'pre-voted'],
  'zab vote': ['new-epoch', 'ack-epoch'],
  'zab nomination': ['vote', 'vote'],
};

// oxlint-disable-next-line no-explicit-any -- raw messages and records of four protocols
type RawFields = Record<string, any>;

function packetsAbout(scene: AuditScene, { stage, rank, slot }: Candidacy, from: NodeId, kind: string) {
  return scene.messages(from, kind).filter(({ message }: { message: RawFields }) => {
    if (stage === 'nomination') return message.round === rank.round && message.choice.leader === rank.node;
    if (message.ballot) return sameRank(message.ballot, rank) && (message.instance ?? 0) === slot;
    return (message.term ?? message.epoch) === rank.round;
  });
}

function diskBefore({ ledger }: AuditScene, node: NodeId, before: number): RawFields {
  let disk: RawFields = {};
  for (const event of ledger.events.slice(0, before)) {
    if (!('node' in event) || event.node !== node) continue;
    if (event.type === 'removed' || (event.type === 'start' && event.disk === 'erased')) disk = {};
    if ('records' in event) for (const { key, value } of event.records) disk[key] = value;
  }
  return disk;
}

export function promiseOn(disk: RawFields, slot: number): Rank {
  const [round = 0, node = 0] = disk.ballot ??
    disk[`acceptor/${slot}`]?.promised ?? [disk.term?.term ?? disk.accepted?.epoch];
  return { round, node };
}

function recencyOf(disk: RawFields): number {
  const entries = Object.entries(disk).flatMap(([key, entry]) =>
    key.startsWith('log.') && entry ? entry.term * 1e6 + Number(key.slice(4)) : [],
  );
  return Math.max(disk.snapshot ? disk.snapshot.term * 1e6 + disk.snapshot.upTo : 0, ...entries);
}

export function isTrueCampaign(claim: ClaimFields['campaign'], scene: AuditScene): boolean {
  const { stage, rank, since, outcome } = claim;
  const { protocol } = scene.header;
  const own = scene.ledger.events.slice(since).filter((event) => 'node' in event && event.node === rank.node);
  const crash = own.find(({ type }) => type === 'crash')?.seq ?? Infinity;
  const isWithin = ({ seq }: { seq: number }): boolean => seq > since && seq < crash;
  if (!packetsAbout(scene, claim, rank.node, KINDS[`${protocol} ${stage}`]![0]).some(isWithin)) return false;
  if (crash === Infinity ? outcome === 'crashed' : outcome === 'open') return false;
  const offices = own.flatMap((event) => (event.type === 'lead' && event.on && isWithin(event) ? event.rank : []));
  if (stage !== 'vote') {
    const next = scene.messages(rank.node, KINDS[`${protocol} vote`]![0]);
    // A leader can answer for its old round in the same step in which it gives up.
    const leading = scene
      .messages(rank.node, 'vote')
      .filter(({ message }: { message: RawFields }) => message.mode === 'leading' && message.round >= rank.round);
    const hasAdvanced = offices.length > 0 || [...next, ...leading].some(isWithin);
    return hasAdvanced ? outcome !== 'open' : outcome !== 'won';
  }
  const hasWon =
    protocol === 'paxos'
      ? packetsAbout(scene, claim, rank.node, 'accept').some(isWithin)
      : offices.some((office) => sameRank(office, rank));
  return hasWon === (outcome === 'won') || !scene.isSound;
}

export function isTrueStance(claim: ClaimFields['stance'], scene: AuditScene): boolean {
  const { stage, rank, since, until, state } = claim;
  const [request, grant] = KINDS[`${scene.header.protocol} ${stage}`]!;
  const { events } = scene.ledger;
  return claim.nodes.every((node) => {
    const requests = packetsAbout(scene, claim, rank.node, request).filter(
      ({ to, seq }) => to === node && seq > since && seq < until,
    );
    const grants = packetsAbout(scene, claim, node, grant).filter(
      ({ to, message }) => to === rank.node && message.granted !== false && message.counts !== false,
    );
    const arrivals = requests.flatMap(({ arrived }) => arrived ?? []);
    const causes = requests.flatMap(({ lost }) => (lost === undefined ? [] : (events[lost] as RawFields).cause));
    const isSaved = ({ seq }: { seq: number }): boolean =>
      stage !== 'vote' || !scene.isSound || promiseOn(diskBefore(scene, node, seq), claim.slot).round === rank.round;
    switch (state) {
      case 'granted':
        return grants.some((one) => one.arrived! < until && isSaved(one));
      case 'grant late':
        return grants.some(({ arrived }) => arrived! >= until);
      case 'grant stalled':
        return grants.some(scene.ledger.isStalled);
      case 'request stalled':
        return arrivals.length === 0 && requests.some(scene.ledger.isStalled);
      case 'grant lost':
        return grants.some(({ lost }) => lost !== undefined);
      case 'grant under way':
        return grants.some(({ arrived, lost }) => (arrived ?? lost) === undefined);
      case 'refused':
        if (stage === 'nomination')
          return arrivals.length > 0 && prefersRival(claim, scene, node, requests[0]!.message);
        return arrivals.some((seq) => !scene.isSound || ruleApplies(claim, scene, node, seq));
      case 'silent':
        return arrivals.length > 0 && (stage === 'pre-vote' || !grants.some(({ seq }) => seq > since && seq < until));
      case 'request late':
        return arrivals.length > 0 && arrivals.every((seq) => seq >= until);
      case 'request under way':
        return requests.length > 0 && arrivals.length + causes.length === 0;
      case 'cut off':
        return (
          arrivals.length === 0 &&
          (causes.includes('cut') || (causes.includes('broken') && wereSeparated(scene, rank.node, node, until)))
        );
      default:
        return (
          arrivals.length === 0 &&
          causes.some((cause) => cause !== 'cut' && state === (cause === 'dead' ? 'down' : 'request lost'))
        );
    }
  });
}

/** Whether a partition or a cut has blocked the way from one node to another before an event. */
function wereSeparated({ ledger }: AuditScene, from: NodeId, to: NodeId, before: number): boolean {
  const { events } = ledger;
  const blocked = new Set(
    events.flatMap((one) => ('cause' in one && one.cause === 'cut' ? (one as RawFields).packet : [])),
  );
  return events
    .slice(0, before)
    .some(
      (event) =>
        (event.type === 'partition' && !event.groups.some((group) => group.includes(from) && group.includes(to))) ||
        (event.type === 'send' && event.node === from && event.to === to && blocked.has(event.packet)),
    );
}

/**
 * Returns whether the reason given for a voter's refusal matches that voter's disk at the time when the request
 * arrived.
 */
function ruleApplies(
  { rule, rival, rank, slot, since, stage }: ClaimFields['stance'],
  scene: AuditScene,
  node: NodeId,
  seq: number,
): boolean {
  const disk = diskBefore(scene, node, seq);
  const promised = promiseOn(disk, slot);
  const isNewer = (): boolean => recencyOf(disk) > recencyOf(diskBefore(scene, rank.node, since));
  if (rule === 'higher rank') return compareRanks(promised, rank) > 0 && sameRank(promised, rival ?? promised);
  if (rule === 'newer log') return isNewer();
  if (rule === 'already voted') {
    const vote = disk.term?.vote[0];
    return promised.round === rank.round && (vote === undefined || vote === (rival?.node ?? vote));
  }
  // The disk does not record contact with a leader, so this reason is accepted if the reply states it or no other
  // reason applies.
  const reply = [...scene.ledger.packets.values()].find(
    (one) => one.node === node && one.to === rank.node && one.seq > seq,
  );
  const { why, granted } = reply ? scene.decode(reply) : ({} as RawFields);
  if (stage === 'vote') return why === 'leader';
  const isInferred = rule === 'has leader' && scene.header.protocol === 'raft';
  return granted === false && !(isInferred && (isNewer() || promised.round >= rank.round));
}

function prefersRival(
  { rule, rival, rank }: ClaimFields['stance'],
  scene: AuditScene,
  node: NodeId,
  own: RawFields,
): boolean {
  const recency = ({ current, last }: RawFields): number => current * 1e12 + last.epoch * 1e6 + last.counter;
  return scene.messages(node, 'vote').some(({ message: { round, mode, choice } }: { message: RawFields }) => {
    if (rule === 'higher rank') return round === rival!.round && round > rank.round;
    if (choice.leader !== rival!.node) return false;
    if (rule === 'has leader') return mode !== 'looking';
    const lead = recency(choice) - recency(own.choice);
    return round === rank.round && (rule === 'newer log' ? lead > 0 : lead === 0 && choice.leader > rank.node);
  });
}

export function areErased({ nodes, before }: ClaimFields['erased'], { ledger }: AuditScene): boolean {
  return nodes.every((node) => {
    const start: RawFields | undefined = ledger.events
      .slice(0, before)
      .findLast((event) => event.type === 'start' && event.node === node && event.disk === 'erased');
    const admitted = `n${node}@${start?.incarnation}`;
    return (
      start !== undefined &&
      !ledger.decided.some(({ seq, entry }) => seq < before && entry.value.split(' ').includes(admitted))
    );
  });
}

export function checkPromises(scene: AuditScene, slot: number): void {
  const { world, cluster, face } = scene;
  if (!scene.isSound || face.promised === undefined) return;
  for (const node of cluster.scheduler.servers.filter((one) => scene.isSteady(one))) {
    const card = cardOf(world, world.nodes.get(node)!, { slot, picked: false, now: world.at, leaving: new Map() });
    const { state, rank, aside } = card.disc;
    // A disc that has learned a value shows no rank, and one that follows a leader shows that leader's.
    if (state === 'filled' && !card.counts) {
      scene.equal('node: no promise once learned', [rank, aside], ['', ''], node);
      continue;
    }
    const own = state === 'neutral' && card.otherSlot !== '' ? Number(card.otherSlot.split(' ')[1]) : slot;
    const saved = promiseOn(Object.fromEntries(cluster.stored(node).map(({ key, value }) => [key, value])), own);
    const promise = saved.round === 0 ? '' : face.rank(saved).text;
    if (state !== 'neutral' && aside === '')
      scene.recordClaim(
        'node: no higher promise',
        promise === rank ||
          (card.counts && face.rank(saved).order <= face.rank(cluster.views.get(node)!.replica!.leaderRank!).order),
        node,
      );
    else scene.equal('node: promise', state === 'neutral' ? rank : aside.split(' ')[1], promise, node);
  }
}
