/** Plays the seeded runs whose disks the questions are about. Leaders follow each other, and each reaches only a few. */
import { InlineCluster } from '../../host/inline.ts';
import type { RunHeader } from '../../engine/cluster/run.ts';
import type { GivenKit, GivenState } from '../../kit/given.ts';
import type { PracticeKit, PracticeTurn } from '../../kit/practice.ts';
import type { NodeId } from '../../kit/protocol.ts';
import { nextFloat, nextItem, type Random } from '../../util/random.ts';

/** The time that a packet takes in these runs, µs. It is so short that no timer fires during a turn. */
export const HOP_US = 1000;
/** Commands fall between two arrivals: a partition then loses exactly the packets that were sent last. */
const HALF_HOP = 0.5;
/** Enough for a new leader to find where a follower's log differs from its own. */
const REPAIR_HOPS = 8;
const WRITE_HOPS = 4;
/** The writes of one leader. Logs in which the longer is not the newer need both idle and busy leaders. */
const WRITES = [0, 0, 0, 1, 1, 2, 3];
const TURNS = 6;
/** The chance that a leader reaches a follower. The first leader does better, so that logs have a common start. */
const REACH = 0.22;
const FIRST_LOG_REACH = 0.55;

/** Yields what the disks hold after each turn of one run. */
export function* statesOfRun(
  header: RunHeader,
  kit: PracticeKit,
  given: GivenKit,
  random: Random,
): Generator<GivenState> {
  const run = new PracticeRun(header, random);
  let state: GivenState = {};
  for (let turn = 0; turn < TURNS; turn++) {
    run.play(kit.turn(state, header.nodes, random), turn === 0);
    state = given.fromDisks(new Map(header.nodes.map((node) => [node, run.cluster.stored(node)])), header.config)!;
    yield state;
  }
}

class PracticeRun {
  readonly cluster: InlineCluster;
  readonly #servers: readonly NodeId[];
  readonly #clients: readonly NodeId[];
  readonly #random: Random;

  constructor(header: RunHeader, random: Random) {
    this.cluster = new InlineCluster(header, { checks: false });
    this.#servers = header.nodes;
    this.#clients = this.cluster.scheduler.actors.filter((node) => !header.nodes.includes(node));
    this.#random = random;
    this.#wait(1);
  }

  play({ node, voters, command, isBehind }: PracticeTurn, isFirst: boolean): void {
    const { cluster } = this;
    const [client] = this.#clients;
    const reach = isFirst && client !== undefined ? FIRST_LOG_REACH : REACH;
    const drawReached = () => this.#servers.filter((one) => one === node || nextFloat(this.#random) < reach);
    this.#connect(voters);
    if (isBehind) {
      cluster.command(command);
      this.#wait(2 + HALF_HOP);
    }
    cluster.command(command);
    this.#wait(1 + HALF_HOP);
    // The votes are on their way back. The winner's first proposal then arrives only where it still has a link.
    let reached = drawReached();
    this.#connect([...voters, ...reached]);
    this.#wait(1);
    this.#connect(reached);
    this.#wait(REPAIR_HOPS);
    for (let left = client === undefined ? 0 : nextItem(this.#random, WRITES); left > 0; left--) {
      if (nextFloat(this.#random) < 0.5) reached = drawReached();
      this.#connect(reached);
      const operation = { type: 'put', key: 'x', value: String(cluster.now) };
      cluster.command({ type: 'request', node: client!, request: { type: 'operate', operation, server: node } });
      this.#wait(WRITE_HOPS);
    }
    this.#connect([]);
    for (const actor of [node, ...this.#clients]) {
      cluster.command({ type: 'crash', node: actor, point: 'now' });
      cluster.command({ type: 'restart', node: actor, disk: 'kept' });
    }
    this.#wait(1);
  }

  /** Puts the servers on one island with the clients, and every other server on its own. */
  #connect(servers: readonly NodeId[]): void {
    const island = [...this.#servers.filter((node) => servers.includes(node)), ...this.#clients];
    const rest = this.#servers.filter((node) => !servers.includes(node)).map((node) => [node]);
    this.cluster.command({ type: 'partition', groups: island.length === 0 ? rest : [island, ...rest] });
  }

  #wait(hops: number): void {
    this.cluster.runUntil(this.cluster.now + hops * HOP_US);
  }
}
