import { stateOf } from '../../../kit/given.ts';
import type { PracticeKit } from '../../../kit/practice.ts';
import { majorityOf } from '../../../kit/votes/quorum.ts';
import { nextItem, shuffled } from '../../../util/random.ts';
import { whoCanBeElected } from './electable.ts';
import { campaignOf, isMajorityOf, logsOf, nodesOf, supportersOf } from './logs.ts';
import { whichEntriesAreSafe } from './safe.ts';

const ENTRIES_MAX = 7;
const TERM_MAX = 9;

export const raftPractice: PracticeKit = {
  config: { electionMin: '5 min', electionMax: '10 min', preVote: false, checkQuorum: false, load: { sessions: 0 } },
  sizes: [5, 5, 7],
  rules: 'Each box is an entry and shows its term. The members never change, and no disk is ever lost.',
  kinds: [whoCanBeElected, whichEntriesAreSafe],

  turn(state, nodes, random) {
    const servers = logsOf(state, nodes);
    const electable = servers.filter((one) => isMajorityOf(servers, supportersOf(servers, one)));
    // Logs diverge when a server wins that is behind others, so the older of two random candidates stands.
    const [candidate] = [nextItem(random, electable), nextItem(random, electable)].sort(
      (a, b) => supportersOf(servers, a).length - supportersOf(servers, b).length,
    );
    const { node, term } = candidate!;
    const others = shuffled(random, supportersOf(servers, candidate!)).filter((one) => one.node !== node);
    const voters = others.slice(0, majorityOf(nodes.length) - 1);
    const isBehind = voters.some((one) => one.term > term);
    return { node, voters: [node, ...nodesOf(voters)], command: campaignOf(node), isBehind };
  },

  /** Every server has heard of the latest term. The answers depend on the logs alone, and one campaign shows them. */
  present(state, nodes) {
    const servers = logsOf(state, nodes);
    const term = Math.max(...servers.map((one) => one.term));
    if (term > TERM_MAX || servers.some(({ log }) => log.length > ENTRIES_MAX)) return null;
    return stateOf(servers, ({ log }) => ({ term, log }));
  },
};
