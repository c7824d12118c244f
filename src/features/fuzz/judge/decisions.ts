/** Waits for a healed cluster without clients to decide, and says when it does not. */
import { secondsText } from '#cluster/checks/incident/incident.ts';
import type { AnswerCounts } from '#cluster/checks/linearizability/answered.ts';
import { readEvents, type LogMark } from '#cluster/events/event-log.ts';
import { nameOf, type NodeId } from '#protocols/kit/protocol.ts';
import { LIVENESS } from '../checks.ts';
import type { JudgedRun } from './judged-run.ts';

/**
 * How long a healed cluster may fail to decide: `us`, or a number of its longest timers if that is longer. Without
 * nacks, a proposer catches up with its rivals by one round per timer, so their requests and their head start count too.
 */
const PATIENCE = { us: 60_000_000, timers: 10, most: 3_600_000_000 };
const LOOK_US = 20_000;
/** Out of alphabetical order, so that a later value is not always the greater one. */
const VALUES = ['red', 'blue', 'yellow', 'green', 'pink', 'amber', 'white', 'cyan', 'olive', 'black', 'teal', 'gold'];

/** Returns the value of a run's proposal with this number, from 0. No two are the same. */
export function proposedValue(number: number): string {
  return VALUES[number % VALUES.length]! + (Math.floor(number / VALUES.length) || '');
}

interface Proposal {
  readonly node: NodeId;
  readonly slot: number;
  readonly seq: number;
  /** `lost`: its server has crashed. */
  state: 'open' | 'answered' | 'refused' | 'lost';
}

export class DecisionWatch {
  private readonly run: JudgedRun;
  private readonly proposals = new Map<number, Proposal>();
  private readonly learners = new Set<NodeId>();
  private read: LogMark;
  private longestTimer = 0;
  private firstDecisionAt: number | undefined;

  constructor(run: JudgedRun) {
    this.run = run;
    this.read = run.cluster.scheduler.log.mark();
  }

  /** What takes the place of the clients' results. */
  outcome(): { answered: AnswerCounts; firstSuccessAt: number; unserved: [] } {
    this.catchUp();
    const invoked = this.proposals.size;
    const answered = this.count(({ state }) => state === 'answered');
    return {
      answered: {
        invoked,
        answered,
        succeeded: answered,
        failed: 0,
        unknown: invoked - answered,
        share: answered / (invoked || 1),
      },
      firstSuccessAt: this.firstDecisionAt ?? 0,
      unserved: [],
    };
  }

  /** Returns whether the cluster decides, and reports it if not; null if the run ended first. */
  *awaiting(): Generator<void, boolean | null> {
    const { nodes, config } = this.run;
    if (!(yield* this.advance(1))) return null;
    if (!config.instances) return yield* this.awaitingCommit();
    const used = [...new Set([...this.proposals.values()].map(({ slot }) => slot))];
    const last = Math.max(1, ...used);
    const others = [...used.filter((slot) => slot !== last), ...(last < config.instances ? [last + 1] : [])];
    // One request at a time, because rivals may preempt each other for ever.
    for (const [node, slot] of [
      ...nodes.map((one) => [one, last] as const),
      ...others.map((one) => [nodes[one % nodes.length]!, one] as const),
    ]) {
      const answers = yield* this.asking(node, slot);
      if (!answers) return answers;
    }
    return true;
  }

  private *asking(node: NodeId, slot: number): Generator<void, boolean | null> {
    const { cluster } = this.run;
    const [from, since] = [this.proposals.size, cluster.now];
    // A program may keep only the first of several requests for an instance.
    const answers = () => this.count((one) => one.node === node && one.slot === slot && one.state === 'answered');
    const before = answers();
    const asked = () => [...this.proposals.values()].slice(from);
    let given = 0;
    const isAnswered = yield* this.waiting(() => {
      if (answers() > before) return true;
      if (asked().length === given && asked().at(-1)?.state !== 'open')
        cluster.command({ type: 'propose', node, slot, value: proposedValue(from + given++) });
      return false;
    });
    if (isAnswered !== false) return isAnswered;
    const how = asked().some(({ state }) => state === 'refused') ? 'answered only with errors' : 'did not answer';
    const text = `${nameOf(node)} was asked to propose in instance ${slot} at ${secondsText(since)}, and ${how}`;
    return this.fail(text, since, slot, asked()[0]?.seq);
  }

  private *awaitingCommit(): Generator<void, boolean | null> {
    const { cluster, nodes } = this.run;
    const [since, seq] = [cluster.now, cluster.scheduler.log.seq - 1];
    const commits = yield* this.waiting(() => this.firstDecisionAt !== undefined);
    if (commits === false) return this.fail('no server reported a committed or learned value', since, 1, seq);
    // The others need not learn it, but they get the time to contradict it.
    const end = cluster.now + Math.max(LOOK_US, 3 * this.longestTimer);
    const isOver = () => this.learners.size === nodes.length || cluster.now >= end;
    return commits && (yield* this.waiting(isOver)) !== null ? true : null;
  }

  private *waiting(holds: () => boolean): Generator<void, boolean | null> {
    const { cluster, nodes, silentUntil } = this.run;
    const since = Math.max(cluster.now, silentUntil);
    const timers = PATIENCE.timers + this.proposals.size;
    while (!holds()) {
      const waited = cluster.now - since;
      const left =
        Math.min(PATIENCE.most, Math.max(PATIENCE.us, timers * this.longestTimer + nodes.length * since)) - waited;
      if (left <= 0) return false;
      if (!(yield* this.advance(Math.min(left, Math.max(LOOK_US, Math.floor(waited / 16)))))) return null;
    }
    return true;
  }

  private *advance(us: number): Generator<void, boolean> {
    if (!(yield* this.run.advance(us))) return false;
    this.catchUp();
    this.run.restart();
    return true;
  }

  private fail(what: string, since: number, slot: number, seq: number | undefined): false {
    const { cluster } = this.run;
    const text = `${what} in ${Math.floor((cluster.now - since) / 1e6)} s without a fault`;
    const lines = [text, ...cluster.warnings.slice(0, 1).map((warning) => warning.text)];
    this.run.report({ check: LIVENESS, slot, text: lines.join('\n'), events: [seq ?? cluster.scheduler.log.seq - 1] });
    return false;
  }

  private count(matches: (proposal: Proposal) => boolean): number {
    return [...this.proposals.values()].filter(matches).length;
  }

  private catchUp(): void {
    const { log } = this.run.cluster.scheduler;
    for (const event of readEvents(log.since(this.read)!)) {
      if (event.type === 'request') {
        const { instance: slot } = JSON.parse(event.body) as { readonly instance?: number };
        if (slot) this.proposals.set(event.request, { node: event.node, slot, seq: event.seq, state: 'open' });
      } else if (event.type === 'reply' && this.proposals.has(event.request)) {
        this.proposals.get(event.request)!.state = event.reply.ok ? 'answered' : 'refused';
      } else if (event.type === 'crash') {
        this.learners.delete(event.node);
        for (const one of this.proposals.values())
          if (one.node === event.node && one.state === 'open') one.state = 'lost';
      } else if (event.type === 'chosen' || event.type === 'decided') {
        this.learners.add(event.node);
        this.firstDecisionAt ??= event.at;
      } else if (event.type === 'setTimer') this.longestTimer = Math.max(this.longestTimer, event.due - event.at);
    }
    this.read = log.mark();
  }
}
