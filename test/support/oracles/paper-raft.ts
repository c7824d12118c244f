/** Figure 2 of the Raft paper, with RPCs as calls. It imports nothing. An entry is its term. */
interface Server {
  up: boolean;
  leads: boolean;
  currentTerm: number;
  votedFor: number | null;
  log: number[];
  commitIndex: number;
  matchIndex: number[];
}

export class PaperRaft {
  /** From index 1. */
  readonly servers: Server[];
  readonly ids: number[];
  /** The longest prefix that a leader has committed. */
  committed: number[] = [];
  /** The rules that have decided something. */
  readonly seen = new Set<string>();

  constructor(count: number) {
    this.servers = Array.from({ length: count + 1 }, () => {
      return { up: true, leads: false, currentTerm: 0, votedFor: null, log: [], commitIndex: 0, matchIndex: [] };
    });
    this.ids = Array.from({ length: count }, (_, at) => at + 1);
  }

  #isMajority = (count: number): boolean => 2 * count > this.ids.length;

  #observe(server: Server, term: number): void {
    if (term > server.currentTerm) Object.assign(server, { currentTerm: term, votedFor: null, leads: false });
  }

  #isUpToDate(candidate: readonly number[], { log }: Server): boolean {
    const [theirs, own] = [candidate.at(-1) ?? 0, log.at(-1) ?? 0];
    return theirs > own || (theirs === own && candidate.length >= log.length);
  }

  /** Whether these voters elect the candidate in a term that is high enough. */
  canWin(id: number, voters: readonly number[]): boolean {
    const grants = (voter: number) =>
      this.servers[voter].up && this.#isUpToDate(this.servers[id].log, this.servers[voter]);
    return this.#isMajority(1 + voters.filter(grants).length);
  }

  campaign(id: number, term: number, voters: readonly number[]): void {
    const own = Object.assign(this.servers[id], { currentTerm: term, votedFor: id, leads: false });
    const log = [...own.log];
    let votes = 1;
    for (const voter of voters.map((one) => this.servers[one])) {
      if (!voter.up || own.currentTerm > term) continue;
      this.#observe(voter, term);
      this.#observe(own, voter.currentTerm);
      if (voter.currentTerm > term) this.seen.add('stale candidate');
      else if (voter.votedFor !== null) this.seen.add('one vote per term');
      else if (!this.#isUpToDate(log, voter)) this.seen.add('election restriction');
      else {
        voter.votedFor = id;
        // Section 8: a new leader appends an empty entry.
        if (this.#isMajority(++votes) && !own.leads)
          Object.assign(own, { leads: true, matchIndex: [], log: [...log, term] });
      }
    }
  }

  request(id: number): void {
    this.servers[id].log.push(this.servers[id].currentTerm);
  }

  replicate(id: number, to: number, upTo = this.servers[id].log.length): void {
    const [leader, follower] = [this.servers[id], this.servers[to]];
    if (!follower.up) return;
    this.#observe(follower, leader.currentTerm);
    this.#observe(leader, follower.currentTerm);
    if (!leader.leads) return void this.seen.add('deposed');
    for (const [at, term] of leader.log.slice(0, upTo).entries()) {
      if (follower.log[at] === term) continue;
      if (at < follower.log.length) this.seen.add('overwritten');
      follower.log = [...follower.log.slice(0, at), term];
    }
    leader.matchIndex[to] = upTo;
    for (let index = leader.commitIndex + 1; index <= leader.log.length; index++) {
      if (!this.#isMajority(1 + leader.matchIndex.filter((match) => match >= index).length)) break;
      if (leader.log[index - 1] === leader.currentTerm) leader.commitIndex = index;
      else if (index === upTo && index > this.committed.length) this.seen.add('older term on a majority');
    }
    if (leader.commitIndex > this.committed.length) this.committed = leader.log.slice(0, leader.commitIndex);
  }

  toggle(id: number): void {
    Object.assign(this.servers[id], { up: !this.servers[id].up, leads: false, commitIndex: 0 });
  }
}
