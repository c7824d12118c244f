/** Plays futures of one moment of a run, and measures how long one island's askers wait in them. Times are virtual µs. */
import type { Command } from '#cluster/commands/commands.ts';
import type { RunEvent } from '#cluster/events/events.ts';
import { InlineCluster, type ClusterCheckpoint } from '#cluster/inline/inline.ts';
import { connected, normalise } from '#cluster/network/topology.ts';
import { REQUEST_EVENTS, RequestWatch } from '#cluster/results/requests.ts';
import type { RunHeader } from '#cluster/setup/run.ts';
import { createNodeState } from '#cluster/state/node-state.ts';
import type { World } from '#cluster/world/world.ts';
import { ACTORS_MAX, CLIENT_FIRST, isClient, type NodeId } from '#protocols/kit/actors.ts';
import { createRandom, mix, type Random } from '#util/random.ts';
import type { RunMoment } from '../futures/moment.ts';

type Nodes = readonly NodeId[];

export interface Outcome {
  readonly meanWait: number;
  /** The time until the first answer; `null` if none came. */
  readonly firstAnswer: number | null;
  /** The share of the ended requests that were refused or aborted. */
  readonly failed: number;
  /** How long the future was played, and whether its limit of events ended it. */
  readonly length: number;
  readonly isCutShort: boolean;
}

/** A future pauses this often, to ask again if nobody waits, and to count its events. */
const LOOKS = 50;
const PUT = { type: 'operate', operation: { type: 'put', key: 'x', value: '0' } };

export class IslandFutures {
  readonly island: Nodes;
  readonly #askers: NodeId[];
  readonly #world: World;
  readonly #header: RunHeader;
  readonly #start: ClusterCheckpoint;

  /** @param island its servers and clients */
  constructor({ cluster, world }: RunMoment, island: Nodes) {
    this.island = island;
    this.#askers = [...this.island];
    this.#world = world;
    this.#header = { ...cluster.scheduler.header, script: [] };
    const { scheduler, ...rest } = cluster.checkpoint();
    this.#start = { ...rest, scheduler: { ...scheduler, monitor: undefined, script: undefined } };
    const hasClient = this.island.some((node) => isClient(node) && world.nodes.get(node)!.up);
    if (hasClient || cluster.scheduler.protocol.propose !== null) return;
    const client = Math.min(CLIENT_FIRST + this.#header.clients, ACTORS_MAX);
    this.#header = { ...this.#header, clients: client - CLIENT_FIRST + 1 };
    this.#start = withClient(this.#resume(0), client, this.island);
    this.#askers.push(client);
  }

  /**
   * Plays one future after a change. A request that is not served, such as an aborted transaction, waits on until the
   * island's next answer.
   * @param future selects the random draws; the same for every change
   * @param eventsMax ends the future early
   * @param unansweredMax takes its place until the first answer
   * @throws CommandError if the change is not possible
   */
  play(
    commands: readonly Command[],
    future: number,
    horizon: number,
    eventsMax = Infinity,
    unansweredMax = eventsMax,
  ): Outcome {
    const cluster = this.#resume(future);
    const { log, protocol } = cluster.scheduler;
    const [from, firstSeq] = [cluster.now, log.seq];
    const open = new Map<object, number>();
    const askers = new Set(this.#askers);
    const waits: number[] = [];
    let unserved: number[] = [];
    let [ended, failed] = [0, 0];
    let firstAnswer: number | null = null;
    let now = from;
    const requests = new RequestWatch(protocol, (record) => {
      if (!('request' in record) || !askers.has(record.request.node)) return;
      if (record.type === 'asked') return void open.set(record.request, unserved.shift() ?? now);
      const since = open.get(record.request);
      if (since === undefined) return;
      ended++;
      if (record.type === 'refused' || record.type === 'rejected') failed++;
      open.delete(record.request);
      // A busy node turns a request down at once, which is no short wait.
      if (record.type === 'refused' && since === now && open.size > 0) return;
      if (record.type !== 'answered') return void unserved.push(since);
      firstAnswer ??= now - from;
      waits.push(...[since, ...unserved].map((one) => now - one));
      unserved = [];
    });
    for (const event of openRequests(this.#world)) requests.take(event, this.#world);
    if (open.size === 0) unserved.push(from);

    const hasRoom = (): boolean => log.seq - firstSeq < (firstAnswer === null ? unansweredMax : eventsMax);
    const unread: RunEvent[] = [];
    log.watch(REQUEST_EVENTS, (event) => unread.push(event));
    for (const command of commands) cluster.command(command);
    for (let look = 1; look <= LOOKS && hasRoom(); look++) {
      if (open.size === 0 && unserved.length > 0) this.#ask(cluster, askers);
      const until = from + Math.ceil((look * horizon) / LOOKS);
      while (hasRoom() && cluster.runNextSlice(until));
      for (const event of unread.splice(0)) {
        now = event.at;
        requests.take(event, this.#world);
      }
    }
    const all = [...waits, ...[...open.values(), ...unserved].map((since) => from + horizon - since)];
    const length = cluster.now - from;
    return {
      meanWait: all.reduce((sum, one) => sum + one) / all.length,
      firstAnswer,
      failed: failed / Math.max(1, ended),
      length,
      isCutShort: length < horizon,
    };
  }

  /** Adds a request. An island without a proposer uses one that it reaches, if there is any. */
  #ask(cluster: InlineCluster, askers: Set<NodeId>): void {
    const { protocol, config, servers, router, nodes } = cluster.scheduler;
    const isUp = (node: NodeId): boolean => nodes.get(node)!.up;
    if (protocol.propose === null) {
      const node = this.#askers.find((one) => isClient(one) && isUp(one));
      return void (node && cluster.command({ type: 'request', node, request: PUT }));
    }
    const proposers = protocol.proposers(config, servers).filter(isUp);
    const node =
      proposers.find((one) => askers.has(one)) ??
      proposers.find((one) => this.island.some((own) => router.isOpen(own, one) && router.isOpen(one, own)));
    if (node === undefined) return;
    askers.add(node);
    cluster.command({ type: 'propose', node });
  }

  /** Returns a fork in which every generator is new: those of the links, the nodes and the automatic client. */
  #resume(future: number): InlineCluster {
    const seed = mix(this.#header.seed, future);
    let stream = 0;
    const fresh = (): Random => createRandom(seed, ++stream);
    const renewed = <State extends object>(state: State): State => ({
      ...state,
      ...('random' in state && { random: fresh() }),
      ...('copies' in state && { copies: fresh() }),
    });
    const { scheduler, runners, disks } = this.#start;
    const links = scheduler.router.links.map((link) => ({
      ...link,
      own: renewed(link.own),
      faults: link.faults.map(([name, state]) => [name, renewed(state)] as const),
    }));
    const checkpoint: ClusterCheckpoint = {
      scheduler: { ...scheduler, client: renewed(scheduler.client), router: { ...scheduler.router, links } },
      runners: runners.map(([node, data]) => [node, { ...data, state: renewed(data.state as object) }]),
      disks,
    };
    const run = { header: { ...this.#header, seed }, journal: [] };
    return InlineCluster.resume(run, checkpoint, { checks: false, unwatched: true, keepBytes: 0 });
  }
}

/** Returns the events that began the requests which still wait. */
function openRequests({ requests, operations, seq }: World) {
  const proposals = [...requests].map(([request, one]) => ({ type: 'request', seq, request, ...one }) as const);
  const invoked = [...operations.values()]
    .filter(({ result, lost }) => result === null && !lost)
    .map((one) => ({ type: 'invoke', ...one, node: one.client, at: one.from }) as const);
  return [...proposals, ...invoked] satisfies RunEvent[];
}

/** Only clients can ask a replicated log, so an island without one gets one that reaches only that island. */
function withClient(cluster: InlineCluster, client: NodeId, island: Nodes): ClusterCheckpoint {
  const { scheduler } = cluster;
  // A run that has all the clients that it can have gives up its last.
  if (scheduler.nodes.get(client)?.up) cluster.command({ type: 'crash', node: client, point: 'now' });
  const others = scheduler.router.groups.map((group) => group.filter((node) => node !== client));
  const groups = normalise(others.map((group) => (group.includes(island[0]!) ? [...group, client] : group)));
  const state = { ...createNodeState(client), incarnation: scheduler.nodes.get(client)?.incarnation ?? 0 };
  scheduler.populate(state, groups);
  scheduler.bringUp(state, 'new');
  const beyond = scheduler.servers.filter((node) => !island.includes(node) && connected(groups, node, client));
  scheduler.router.cut(beyond.map((to) => ({ from: client, to })));
  cluster.executeSlice(null);
  return cluster.checkpoint();
}
