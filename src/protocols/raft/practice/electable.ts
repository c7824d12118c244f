/** Who can be elected? */
import { nodeList } from '../../../kit/face/listing.ts';
import { distinctFrom, type PracticeOption, type PracticeQuestion, type QuestionKind } from '../../../kit/practice.ts';
import { nameOf } from '../../../kit/protocol.ts';
import { majorityOf } from '../../../kit/votes/quorum.ts';
import { isAhead } from '../given/rules.ts';
import { campaignOf, hasConflict, holdersOf, isMajorityOf, keyOf, logsOf, nodesOf, supportersOf } from './logs.ts';
import { refusedText, type ServerLog } from './logs.ts';

interface Misconception {
  readonly correction: string;
  canWin(candidate: ServerLog, servers: readonly ServerLog[]): boolean;
}

const lastTerm = ({ log }: ServerLog): number => log.at(-1) ?? 0;

/** The belief that a candidate wins if a majority passes this test. */
function byVotes(grants: (voter: ServerLog, candidate: ServerLog) => boolean): Misconception['canWin'] {
  return (candidate, servers) =>
    isMajorityOf(
      servers,
      servers.filter((voter) => grants(voter, candidate)),
    );
}

const longerIsNewer: Misconception = {
  correction: 'The longer log is not always the newer one: the term of the last entry counts first.',
  canWin: byVotes((voter, candidate) => voter.log.length <= candidate.log.length),
};

const majorityEntriesCount: Misconception = {
  correction: 'Voters compare last entries only. They do not check for the entries that a majority holds.',
  canWin: (candidate, servers) =>
    servers.every(({ log }) =>
      log.every((term, at) => candidate.log[at] === term || !isMajorityOf(servers, holdersOf(servers, log, at + 1))),
    ),
};

/** The more specific come first, because a wrong option gets the correction of the first that leads to it. */
const misconceptions: readonly Misconception[] = [
  longerIsNewer,
  majorityEntriesCount,
  {
    correction: 'The term of the last entry counts first, and the length only between equal terms.',
    canWin: byVotes(
      (voter, candidate) => (candidate.log.length - voter.log.length || lastTerm(candidate) - lastTerm(voter)) >= 0,
    ),
  },
  {
    correction: 'When two logs end in the same term, the longer one is newer.',
    canWin: byVotes((voter, candidate) => lastTerm(voter) <= lastTerm(candidate)),
  },
  {
    correction: 'A log as new as the voter’s own is good enough.',
    canWin: byVotes((voter, candidate) => voter === candidate || isAhead(candidate.log, voter.log)),
  },
  {
    correction: 'A candidate’s own vote counts towards its majority.',
    canWin: byVotes((voter, candidate) => voter !== candidate && !isAhead(voter.log, candidate.log)),
  },
  {
    correction: 'A majority of voters is enough, so the winner need not have the newest log of all.',
    canWin: (candidate, servers) => supportersOf(servers, candidate).length === servers.length,
  },
  {
    correction: 'A server does not vote for just anybody who asks first: it refuses an older log.',
    canWin: () => true,
  },
  {
    correction:
      'A voter compares the last term and the length. It does not need its own entries to be in the candidate’s log.',
    canWin: byVotes((voter, candidate) => voter.log.every((term, at) => candidate.log[at] === term)),
  },
];

const SETTING =
  'The servers have these logs, there is no leader, and no packet is in flight. Any server may be the first to time out.';

/** A state, and the servers that the exact analysis finds electable in it. */
interface Election {
  readonly servers: readonly ServerLog[];
  readonly winners: readonly ServerLog[];
}

export const whoCanBeElected: QuestionKind = ({ nodes, state, exact, isNew }) => {
  const servers = logsOf(state, nodes);
  const electable = hasConflict(servers) && isNew(keyOf(servers)) ? exact.electable() : null;
  if (electable === null) return [];
  const election = { servers, winners: servers.filter(({ node }) => electable.includes(node)) };
  const pairs = servers.flatMap((one, i) => servers.slice(i + 1).map((other) => [one, other]));
  return [aboutAll(election), ...pairs.flatMap((pair) => aboutPair(election, pair))];
};

/**
 * Unless logs are equal, exactly a majority of the servers can win, so the size of an option hints at the answer. A set
 * asks this where the misconceptions make up for that, and about a pair otherwise.
 */
function aboutAll(election: Election): PracticeQuestion {
  const { servers, winners } = election;
  const optionOf = (believed: readonly ServerLog[]) => option(nodeList(nodesOf(believed)), servers, believed);
  const wrong = misconceptions.flatMap(({ correction, canWin }) => {
    const believed = servers.filter((one) => canWin(one, servers));
    const missed = servers.find((one) => believed.includes(one) !== winners.includes(one));
    if (missed === undefined || believed.length === 0) return [];
    return { ...optionOf(believed), why: `${correction} ${resultText(servers, missed)}` };
  });
  // The closest calls on both sides of the line teach the most.
  const sorted = newestFirst(servers);
  const line = sorted.findLastIndex((one) => winners.includes(one));
  const right = optionOf(winners);
  return {
    ...questionOf(election, sorted.slice(line, line + 2)),
    interest: 1.8,
    say: `${SETTING} Which servers can win the next election?`,
    right,
    wrong: distinctFrom(right, wrong),
  };
}

/** Asks about two servers that the misconceptions misjudge. Any of the four answers can be the right one. */
function aboutPair(election: Election, pair: readonly ServerLog[]): PracticeQuestion[] {
  const { servers, winners } = election;
  const errors = pair.map((one) => misconceptions.find(({ canWin }) => canWin(one, servers) !== winners.includes(one)));
  if (errors.includes(undefined) || String(pair[0]!.log) === String(pair[1]!.log)) return [];
  const [first, second] = nodesOf(pair).map(nameOf);
  const texts = [
    `Neither ${first} nor ${second}`,
    `${first}, but not ${second}`,
    `${second}, but not ${first}`,
    `Both ${first} and ${second}`,
  ];
  const options = texts.map((text, mask) => {
    const believed = pair.filter((_, i) => (mask & (1 << i)) !== 0);
    const missed = pair.findIndex((one) => believed.includes(one) !== winners.includes(one));
    const why = missed < 0 ? '' : `${errors[missed]!.correction} ${resultText(servers, pair[missed]!)}`;
    return { own: option(text, pair, believed), why };
  });
  const question = questionOf(election, pair);
  return [
    {
      ...question,
      interest: Number(errors.some((error) => error === longerIsNewer || error === majorityEntriesCount)),
      say: `${SETTING} Which of ${first} and ${second} can win the next election?`,
      point: [...question.point, first!, second!],
      right: options.find(({ why }) => why === '')!.own,
      wrong: options.flatMap(({ own, why }) => (why === '' ? [] : { ...own, why })),
      needsAllOptions: true,
    },
  ];
}

/** @param shown the servers whose elections are played: the losers among them campaign, and then one winner */
function questionOf({ servers, winners }: Election, shown: readonly ServerLog[]) {
  const losers = shown.filter((one) => !winners.includes(one));
  const winner = newestFirst(shown).findLast((one) => winners.includes(one));
  const candidates = winner === undefined ? losers : [...losers, winner];
  const rule = `Voters compare last entries, first by term and then by index: in the question’s state, the logs from newest to oldest were ${orderText(newestFirst(servers))}.`;
  return {
    key: keyOf(servers),
    hint: `A candidate needs ${majorityOf(servers.length)} votes. Work out who would refuse it.`,
    point: ['logs'],
    explain: `${rule} A candidate needs ${majorityOf(servers.length)} votes, its own included, so ${nodeList(nodesOf(winners))} could win.`,
    way: {
      stages: candidates.map(({ node }) => [campaignOf(node)]),
      until: winner === undefined ? refusedText(servers, losers.at(-1)!) : `${nameOf(winner.node)} leads`,
      expect: losers.map(({ node }) => `never ${nameOf(node)} leads`),
    },
  };
}

function option(text: string, asked: readonly ServerLog[], believed: readonly ServerLog[]): PracticeOption {
  const others = asked.filter((one) => !believed.includes(one));
  const sentence = (some: readonly ServerLog[], verb: string) =>
    some.length === 0 ? [] : [`${nodeList(nodesOf(some))} ${verb} be elected`];
  return {
    text,
    size: believed.length,
    form: `${believed.length} of ${asked.length === 2 ? 'a pair' : 'all'}`,
    expect: [...sentence(believed, 'can'), ...sentence(others, 'cannot')],
  };
}

function newestFirst(servers: readonly ServerLog[]): ServerLog[] {
  return servers.toSorted((a, b) => lastTerm(b) - lastTerm(a) || b.log.length - a.log.length);
}

function resultText(servers: readonly ServerLog[], candidate: ServerLog): string {
  const supporters = supportersOf(servers, candidate);
  const name = nameOf(candidate.node);
  if (!isMajorityOf(servers, supporters))
    return `${name} could not win, because ${nodeList(nodesOf(servers.filter((one) => !supporters.includes(one))))} had newer logs.`;
  return `${name} could win with its own vote and those of ${nodeList(nodesOf(supporters.filter((one) => one !== candidate)))}.`;
}

/** Writes `n1 > n5 > n2 = n3`. */
function orderText(sorted: readonly ServerLog[]): string {
  return sorted
    .map(({ node, log }, i) => `${i === 0 ? '' : isAhead(sorted[i - 1]!.log, log) ? ' > ' : ' = '}${nameOf(node)}`)
    .join('');
}
