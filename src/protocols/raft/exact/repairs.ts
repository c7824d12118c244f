/**
 * Finds who can be elected after partial repairs. The paper lets a leader send any number of entries (section 5.3). A
 * follower that gets only the first conflicting one drops its own tail, so its log can become less up to date, and it
 * then votes for candidates that it refused before. Those can repair logs in turn.
 */
import { nodeList } from '#protocols/kit/face/listing.ts';
import { nameOf, type NodeId } from '#protocols/kit/protocol.ts';
import { majorityOf } from '#protocols/kit/votes/quorum.ts';
import { assert } from '#util/assert.ts';
import { isAtLeastAsUpToDate, type LogEnd } from './logs.ts';

/** A server's log. All logs start at the same index, and `null` stands for a compacted entry. */
export interface HeldLog {
  readonly node: NodeId;
  readonly log: readonly (number | null)[];
}

/** Two logs that can both win, and the leader's entry at their first conflict. */
interface Fork {
  readonly leader: HeldLog;
  readonly rival: HeldLog;
  readonly cut: LogEnd;
}

const endOf = ({ log }: HeldLog): LogEnd => ({ index: log.length, term: log.at(-1) ?? 0 });
const compareEnds = (a: LogEnd, b: LogEnd): number => a.term - b.term || a.index - b.index;
const reaches = (held: HeldLog, end: LogEnd): boolean => isAtLeastAsUpToDate(endOf(held), end);

const cutLog = ({ leader, rival, cut }: Fork): HeldLog => ({ node: rival.node, log: leader.log.slice(0, cut.index) });

/** The logs that a majority would vote for. A server that has several possible logs votes with its oldest. */
export function winnersNow(logs: readonly HeldLog[]): HeldLog[] {
  const oldest = logs
    .toSorted((a, b) => compareEnds(endOf(a), endOf(b)))
    .filter(({ node }, at, all) => all.findIndex((one) => one.node === node) === at);
  const needed = endOf(oldest[majorityOf(oldest.length) - 1]!);
  return logs.filter((one) => reaches(one, needed));
}

/**
 * The logs that can win after any number of repairs. A winner's log is only ever cut back to a conflict with another
 * winner, so no log below the lowest such cut can win. With one log for each server, all others can: see `repairsFor`.
 * The shortest log that a repair can leave is listed too.
 */
export function winnersEver(logs: readonly HeldLog[]): HeldLog[] {
  for (let winners = winnersNow(logs); ;) {
    const fork = lowestFork(winners);
    if (fork === null) return winners;
    const more = logs.filter((one) => reaches(one, fork.cut));
    if (more.length <= winners.length) return [...winners, cutLog(fork)];
    winners = more;
  }
}

function lowestFork(winners: readonly HeldLog[]): Fork | null {
  let lowest: Fork | null = null;
  for (const leader of winners)
    for (const rival of winners) {
      const at = leader.log.findIndex((term, i) => term !== null && (rival.log[i] ?? term) !== term);
      if (at < 0) continue;
      const cut = { index: at + 1, term: leader.log[at]! };
      if (lowest === null || compareEnds(cut, lowest.cut) < 0) lowest = { leader, rival, cut };
    }
  return lowest;
}

/**
 * Returns sentences that lead to the election of a log that is wanted, or null if nothing does.
 * @param logs one for each server
 * @param skipped the number of entries before these logs
 */
export function repairsFor(
  isWanted: (held: HeldLog) => boolean,
  logs: readonly HeldLog[],
  skipped: number,
): string[] | null {
  if (!winnersEver(logs).some(isWanted)) return null;
  const play = new RepairPlay(logs, skipped);
  while (!winnersNow(play.logs).some(isWanted)) {
    const fork = lowestFork(winnersNow(play.logs))!;
    const helped = play.logs.filter((one) => reaches(one, fork.cut));
    // Where one round is not enough, it helps the server whose conflict with the leader allows the lowest next cut.
    const [next] = helped
      .flatMap((one) => lowestFork([fork.leader, one]) ?? [])
      .sort((a, b) => compareEnds(a.cut, b.cut))
      .map(({ leader, rival }) => (leader === fork.leader ? rival : leader));
    play.makeElectable([...helped, cutLog(fork)].find(isWanted) ?? next!, fork);
  }
  return [...play.sentences, `${play.election(winnersNow(play.logs).find(isWanted)!.node)}.`];
}

class RepairPlay {
  logs: readonly HeldLog[];
  readonly sentences: string[] = [];
  readonly #skipped: number;

  constructor(logs: readonly HeldLog[], skipped: number) {
    this.logs = logs;
    this.#skipped = skipped;
  }

  election(node: NodeId): string {
    assert(
      winnersNow(this.logs).some((one) => one.node === node),
      'every leader of a counter-example has a majority',
    );
    const own = this.logs.find((one) => one.node === node)!;
    const willing = this.logs.filter((one) => one !== own && reaches(own, endOf(one)));
    const voters = willing.slice(0, majorityOf(this.logs.length) - 1).map((one) => one.node);
    return `${nameOf(node)} wins with the ${voters.length === 1 ? 'vote' : 'votes'} of ${nodeList(voters)}`;
  }

  makeElectable(outsider: HeldLog, { leader, rival, cut }: Fork): void {
    const refusers = this.logs.filter((one) => !reaches(outsider, endOf(one)));
    const missing = majorityOf(this.logs.length) - (this.logs.length - refusers.length);
    assert(missing > 0, 'every round of repairs makes another server electable');
    const holdsCut = ({ log }: HeldLog): boolean => log[cut.index - 1] === cut.term;
    const followers = refusers
      .filter((one) => one !== leader)
      .sort((a, b) => Number(holdsCut(a)) - Number(holdsCut(b)))
      .slice(0, missing);
    // A follower truncates only at a conflict, so the rival must first overwrite those that agree with the leader.
    if (followers.some(holdsCut)) {
      if (!reaches(leader, endOf(rival))) this.#appendAlone(leader);
      this.#repair(rival, followers.filter(holdsCut), cut.index);
    }
    this.#repair(leader, followers, cut.index);
  }

  /** An entry of a new term keeps the leader electable while its voters are overwritten. */
  #appendAlone({ node, log }: HeldLog): void {
    this.sentences.push(`${this.election(node)}, and appends an entry that reaches nobody.`);
    const term = Math.max(...this.logs.map((one) => endOf(one).term)) + 1;
    this.logs = this.logs.map((one) => (one.node === node ? { node, log: [...log, term] } : one));
  }

  #repair(leader: HeldLog, followers: readonly HeldLog[], length: number): void {
    const nodes = followers.map(({ node }) => node).sort((a, b) => a - b);
    const log = leader.log.slice(0, length);
    this.sentences.push(
      `${this.election(leader.node)}, and repairs ${nodeList(nodes)} only up to entry ${this.#skipped + length} of term ${log.at(-1)}.`,
    );
    this.logs = this.logs.map((one) => (nodes.includes(one.node) ? { node: one.node, log } : one));
  }
}
