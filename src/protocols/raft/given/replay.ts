/** Replays a history by the rules of the paper's figure 2, and words each step. It takes nothing on trust from the search. */
import { nodeList } from '#protocols/kit/face/listing.ts';
import { nameOf, type NodeId } from '#protocols/kit/protocol.ts';
import type { StateHistory } from '#protocols/kit/reachability.ts';
import { majorityOf } from '#protocols/kit/votes/quorum.ts';
import { assert } from '#util/assert.ts';
import { isAhead, startsWith, type GivenRaftCluster, type TermLog } from './rules.ts';

/** `nodes` receive the step's message. */
export type HistoryStep = { readonly nodes: readonly NodeId[] } &
  /** `node` gets their votes. To stand, it first times out until it is in this term. */
  (
    | { readonly type: 'stand' | 'vote'; readonly node: NodeId }
    /** The leader's log grows to `length` entries, of which it saves the first `saved`. */
    | { readonly type: 'append'; readonly length: number; readonly saved: number }
    | { readonly type: 'copy'; readonly length: number }
    | { readonly type: 'hear' }
  );

export interface HistoryTerm {
  readonly term: number;
  readonly steps: readonly HistoryStep[];
}

interface Disk {
  term: number;
  vote: NodeId | null;
  log: TermLog;
}

/** Fails an assertion if a step breaks a rule, or if the history does not end in the given state. */
export function replayHistory(history: readonly HistoryTerm[], given: GivenRaftCluster): StateHistory {
  const disks = new Map(given.map(({ node }): [NodeId, Disk] => [node, { term: 0, vote: null, log: [] }]));
  const steps = history.map((one) => {
    const replay = new TermReplay(one.term, disks);
    return `Term ${one.term}: ${one.steps.map((step) => replay.take(step)).join(' ')}`;
  });
  for (const { node, term, vote, log } of given) {
    const disk = disks.get(node)!;
    const isSame = disk.term === term && String(disk.log) === String(log) && (vote === undefined || disk.vote === vote);
    assert(isSame, 'a history ends in the given state');
  }
  const isPlain = history.every((one) =>
    one.steps.every((step) => step.type !== 'append' || step.saved === step.length),
  );
  return { steps, isPlain };
}

class TermReplay {
  readonly #term: number;
  readonly #disks: ReadonlyMap<NodeId, Disk>;
  /** The log with which each candidate asked for votes. */
  readonly #stood = new Map<NodeId, TermLog>();
  #leader: { readonly node: NodeId; log: TermLog } | null = null;

  constructor(term: number, disks: ReadonlyMap<NodeId, Disk>) {
    this.#term = term;
    this.#disks = disks;
  }

  take(step: HistoryStep): string {
    const { nodes } = step;
    const they = (verb: string): string => `${nodeList(nodes)} ${verb}${nodes.length === 1 ? 's' : ''}`;
    switch (step.type) {
      case 'stand':
        return this.#stand(step.node, nodes);
      case 'vote':
        for (const node of nodes) this.#vote(node, step.node);
        return `${they('now vote')} for ${nameOf(step.node)}.`;
      case 'append':
        return this.#append(step.length, step.saved);
      case 'copy':
        for (const node of nodes) this.#copy(node, step.length);
        return `${they('get')} its log up to entry ${step.length}.`;
      case 'hear':
        assert(this.#stood.size > 0, 'only a candidate starts a term');
        for (const node of nodes) this.#enter(node);
        return `${they('only hear')} of the term.`;
    }
  }

  #enter(node: NodeId): Disk {
    const disk = this.#disks.get(node)!;
    assert(disk.term <= this.#term, 'a server refuses messages of an earlier term');
    return disk.term === this.#term ? disk : Object.assign(disk, { term: this.#term, vote: null });
  }

  #stand(node: NodeId, voters: readonly NodeId[]): string {
    const { term, log } = this.#disks.get(node)!;
    assert(term < this.#term, 'a candidate raises its term');
    this.#stood.set(node, log);
    for (const voter of [node, ...voters]) this.#vote(voter, node);
    const votes =
      voters.length === 0 ? 'its own vote' : `the ${voters.length === 1 ? 'vote' : 'votes'} of ${nodeList(voters)}`;
    if (voters.length + 1 < majorityOf(this.#disks.size)) return `${nameOf(node)} stands, and gets only ${votes}.`;
    this.#leader = { node, log };
    return `${nameOf(node)} wins with ${votes}.`;
  }

  #vote(voter: NodeId, candidate: NodeId): void {
    const [disk, log] = [this.#enter(voter), this.#stood.get(candidate)];
    assert(disk.vote === null, 'a server votes once in a term');
    assert(log !== undefined && !isAhead(disk.log, log), 'a vote goes to a candidate whose log is up to date');
    disk.vote = candidate;
  }

  #append(length: number, saved: number): string {
    const leader = this.#leader;
    assert(leader !== null && leader.log.length <= saved, 'only a leader appends, and it deletes nothing');
    const first = leader.log.length + 1;
    const from = (index: number): string => (index === length ? `entry ${index}` : `entries ${index} to ${length}`);
    leader.log = Array.from({ length }, (_, at) => leader.log[at] ?? this.#term);
    this.#enter(leader.node).log = leader.log.slice(0, saved);
    if (saved === length) return `It appends ${from(first)}.`;
    return `It sends ${from(first)}, but crashes before it has saved ${from(saved + 1)} itself.`;
  }

  #copy(node: NodeId, length: number): void {
    assert(this.#leader !== null && length <= this.#leader.log.length, 'entries come from the leader’s log');
    const [disk, sent] = [this.#enter(node), this.#leader.log.slice(0, length)];
    assert(!startsWith(disk.log, sent), 'a follower truncates its log only at a conflict');
    disk.log = sent;
  }
}
