import { hasAbleIsland, headline, canDecideAt } from '#renderer/features/experiments/headline.ts';
import { latencyIn, type Service } from '#cluster/results/summary.ts';
import type { RunEvent } from '#cluster/events/events.ts';
import { Measures } from '#features/experiments/compare/measures.ts';
import { isClient, type NodeId } from '#protocols/kit/protocol.ts';
import { survivalQuantile } from '#test/support/protocols/survival.ts';
import { configurationsOf } from './islands.ts';
import { isMembershipChange, type DiskHolder } from './ledger.ts';
import type { AuditScene } from './scene.ts';

const FAULTS = ['crash', 'partition', 'cut', 'mend', 'fault', 'hold'];
/** Event types that are too frequent to recheck the leader after each one. */
const ROUTINE = ['send', 'deliver', 'lost', 'timer', 'setTimer', 'cancelTimer', 'save', 'decided', 'apply'];

export class ServiceAudit {
  readonly #scene: AuditScene;
  readonly #measures: Measures;
  /** The alternating times at which the cluster gained and lost a leader with a quorum. */
  readonly #turns: number[] = [];
  /** The leader at each gain, and at each loss with the last event at which it had its quorum. */
  readonly #begins: { node: NodeId; seq: number }[] = [];
  readonly #ends: { node: NodeId; since: number }[] = [];
  #latest = { node: 0, since: 0 };
  #groups: readonly (readonly NodeId[])[];
  /** The stalled servers after the last complete instant, and whether each still works. */
  #stalled = new Map<NodeId, boolean>();
  #instant: { at: number; stalled: Map<NodeId, boolean>; leader: NodeId | null } | null = null;

  constructor(scene: AuditScene) {
    this.#scene = scene;
    this.#measures = new Measures(scene.header);
    this.#groups = [scene.header.nodes];
  }

  take(event: RunEvent): void {
    const { protocol, ledger } = this.#scene;
    this.#measures.take(event);
    if ('groups' in event) this.#groups = event.groups;
    if (!protocol.leaders) return;
    if (this.#instant !== null && this.#instant.at < event.at) {
      this.#turn(this.#instant.leader, this.#instant.at, event.seq);
      [this.#stalled, this.#instant] = [this.#instant.stalled, null];
    }
    if (!ROUTINE.includes(event.type)) this.#turn(this.#leaderOf(ledger.groupsAt(0)), event.at, event.seq);
    const { electionMin, syncLimit } = this.#scene.world.config as Record<string, number>;
    const stalled = new Map(
      [...ledger.servers.values()]
        .filter(({ unsynced, sync }) => unsynced.length > 0 && sync.us >= (electionMin ?? syncLimit!))
        .map(({ node, sync }) => [node, sync.background]),
    );
    const isSame = String([...stalled]) === String([...this.#stalled]);
    this.#instant = isSame ? null : { at: event.at, stalled, leader: this.#leaderOf(ledger.groupsAt(0), stalled) };
  }

  #turn(leader: NodeId | null, at: number, seq: number): void {
    if ((leader !== null) !== (this.#turns.length % 2 === 1)) {
      this.#turns.push(at);
      if (leader === null) this.#ends.push(this.#latest);
      else this.#begins.push({ node: leader, seq });
    }
    if (leader !== null) this.#latest = { node: leader, since: seq };
  }

  /** @param printed the numbers to check, if not the window's own */
  check(printed?: Service, now = this.#scene.world.at): void {
    const scene = this.#scene;
    const { world, ledger, protocol } = scene;
    const { service: shown, leaderless, median, decisions, aborts = 0 } = this.#measures.measured(now, []);
    const service = printed ?? shown;
    // Without leaders, the headline repeats the island captions, which are checked separately.
    if (!protocol.leaders) {
      const learned = ledger.events.filter((event) => event.type === 'chosen' || event.type === 'decided');
      // Quorums that miss each other can choose two values in one slot, and both count.
      const count = (some: readonly { slot: number; value: string }[]): number =>
        new Set(some.map(({ slot, value }) => `${slot} ${value}`)).size;
      // What the given disks had chosen is no decision of the run.
      const given = ledger.decided.filter(({ seq }) => ledger.events[seq]!.type === 'given').map(({ entry }) => entry);
      const counts =
        protocol.votes === undefined
          ? ['commit ', 'abort '].map((word) => count(learned.filter(({ value }) => value.startsWith(word))))
          : [count(ledger.decided.map(({ entry }) => entry)) - count(given), 0];
      if (scene.isSound) scene.equal('service: decisions', [decisions, aborts], counts, null);
      return;
    }
    const { answered, unfinished, outage, failover } = service;
    scene.equal(
      'service: operations',
      {
        answered,
        unfinished,
        latency: latencyIn(service, 'median'),
        slowest: latencyIn(service, 'max'),
        wait: median,
        outage: outage?.us ?? 0,
      },
      operationNumbers(ledger.events, now),
      null,
    );
    if (!scene.isSound) return;

    const able = canDecideAt(world, this.#measures.gaps, world.at);
    const text = headline(['A', 'B'].map((title) => ({ title, able, leaderless: hasAbleIsland(world) })));
    const can = text === 'Both can decide.';
    const isTrue = configurationsOf(scene, [...ledger.servers.keys()]).some(
      (groups) => (this.#leaderOf(groups) !== null) === can,
    );
    scene.recordClaim(`compare: ${can ? 'can' : 'cannot'} decide`, isTrue, text);

    // The time without a leader cannot be checked exactly here: no event marks the end of a freeze or a flap, and a
    // membership change takes effect at no single moment.
    if (
      ledger.votes.some(isMembershipChange) ||
      ledger.events.some((one) => one.type === 'fault' && one.fault === 'freeze') ||
      [scene.header.network, ...ledger.events.map((one) => one.settings)].some((one) => one?.flapping?.down > 0)
    )
      return;
    const times = [0, ...this.#turns];
    const gaps = times.flatMap((from, i) => (i % 2 === 0 ? (times[i + 1] ?? now) - from : []));
    scene.equal(
      'service: no leader',
      leaderless,
      gaps.reduce((sum, us) => sum + us),
      times,
    );
    // A gap is a failover if its leader did not lead through it, or another led after it, or still could.
    const failovers = this.#ends.flatMap((before, i) => {
      const next = this.#begins[i + 1];
      const hasEnded = ledger.events.some(
        ({ type, node, on, seq }) =>
          node === before.node &&
          seq >= before.since &&
          seq <= (next?.seq ?? Infinity) &&
          (type === 'crash' || (type === 'lead' && !on)),
      );
      return hasEnded || (next === undefined ? this.#isVacant() : next.node !== before.node) ? gaps[i + 1]! : [];
    });
    if (gaps.length > 1 || failover !== null)
      scene.equal(
        'service: failover',
        failover?.us ?? null,
        failovers.length === 0 ? null : Math.max(...failovers),
        times,
      );
  }

  #areLinked(a: NodeId, b: NodeId): boolean {
    const scene = this.#scene;
    const reaches = (from: NodeId, to: NodeId): boolean => !scene.ledger.isCut(from, to) && !scene.losesAll(from, to);
    return (
      a === b ||
      (this.#groups.some((group) => group.includes(a) && group.includes(b)) && reaches(a, b) && reaches(b, a))
    );
  }

  /** Whether no leader reaches a quorum, whatever the disks do, while the other servers form one. */
  #isVacant(): boolean {
    const { ledger } = this.#scene;
    const others = ledger.responsiveServers().filter(({ leads }) => leads === null);
    const heardBy = (node: NodeId) => others.filter((other) => this.#areLinked(node, other.node));
    const voters = ledger.groupsAt(0);
    return (
      this.#leaderOf(voters, new Map()) === null && others.some(({ node }) => ledger.formQuorum(voters, heardBy(node)))
    );
  }

  #leaderOf(voters: DiskHolder[][], stalled = this.#stalled): NodeId | null {
    const scene = this.#scene;
    const up = scene.ledger.responsiveServers();
    const able = up.filter(
      ({ node, leads }) =>
        leads !== null &&
        stalled.get(node) !== false &&
        scene.ledger.formQuorum(
          voters,
          up.filter((other) => !stalled.has(other.node) && this.#areLinked(node, other.node)),
        ),
    );
    const electedAt = (node: NodeId): number =>
      scene.ledger.events.findLastIndex((one) => one.type === 'lead' && one.node === node);
    return able.map(({ node }) => node).sort((a, b) => electedAt(b) - electedAt(a))[0] ?? null;
  }
}

function operationNumbers(events: readonly RunEvent[], now: number) {
  const ends = events
    .filter((event) => event.type === 'return' || event.type === 'crash')
    .filter(({ node }) => isClient(node));
  const all = events
    .filter((event) => event.type === 'invoke')
    .map(({ seq, at, node, session, sequence, operation }) => {
      const end = ends.find(
        (one) =>
          one.seq > seq &&
          one.node === node &&
          (one.type === 'crash' || (one.session === session && one.sequence === sequence)),
      );
      return {
        seq,
        at,
        isWrite: JSON.parse(operation).type !== 'get',
        end: end ?? { type: 'none', seq: Infinity, at: now },
      };
    });
  const answered = all.filter(({ end }) => end.type === 'return');
  const sofar = all.flatMap(({ isWrite, at, end }) =>
    isWrite ? { us: end.at - at, open: end.type !== 'return' } : [],
  );
  // Writes that have not waited yet, as By hand, have no time by themselves. In a bound, they count.
  const quantile = (share: number) => {
    const estimate = survivalQuantile(
      sofar.filter(({ us, open }) => us > 0 || !open),
      share,
    );
    return estimate?.open
      ? survivalQuantile(
          sofar.map(({ us }) => ({ us, open: true })),
          share,
        )
      : estimate;
  };
  const waitingAfter = (seq: number) => all.filter((one) => one.seq <= seq && seq < one.end.seq);
  const reliefs = all
    .filter(({ isWrite, end }) => {
      const rest = waitingAfter(end.seq);
      return rest.length === 0 || (end.type === 'return' && (isWrite || rest.every((one) => !one.isWrite)));
    })
    .map(({ end }) => end)
    .sort((a, b) => a.seq - b.seq);
  const writes = answered.flatMap(({ isWrite, end }) => (isWrite ? end.at : []));
  const fault = events.find(({ type, at }) => FAULTS.includes(type) || (at > 0 && ['network', 'link'].includes(type)));
  const start = writes.length === 0 ? 0 : Math.min(...writes, fault?.at ?? Infinity);
  const waits = [...all, ...reliefs]
    .filter(({ seq }) => waitingAfter(seq).length > 0)
    .map(({ seq, at }) => reliefs.find((relief) => relief.seq > seq)!.at - Math.max(at, start));
  return {
    answered: answered.length,
    unfinished: all.length - answered.length,
    latency: quantile(0.5),
    slowest: quantile(1),
    wait: quantile(0.5),
    outage: Math.max(0, ...waits),
  };
}
