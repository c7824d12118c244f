/** Which entries are safe? By Log Matching, the safe entries of a log are a prefix of it. */
import { nodeList } from '../../../kit/face/listing.ts';
import { distinctFrom } from '../../../kit/practice.ts';
import type { ExactAnswers, PracticeOption, PracticeQuestion, QuestionKind } from '../../../kit/practice.ts';
import { nameOf } from '../../../kit/protocol.ts';
import { isAhead, type TermLog } from '../given/rules.ts';
import { campaignOf, hasConflict, holdersOf, isMajorityOf, keyOf, logsOf, nodesOf, prefixOf } from './logs.ts';
import { refusedText, supportersOf, type ServerLog } from './logs.ts';

/** Returns how many entries of a log the misconception takes for safe; null if it says nothing about this log. */
type Belief = (log: TermLog, servers: readonly ServerLog[]) => number | null;

const onMajority = (log: TermLog, servers: readonly ServerLog[]): number =>
  prefixOf(log, (index) => isMajorityOf(servers, holdersOf(servers, log, index)));

/** Each correction fits whether the belief claims too much or too little. */
const misconceptions: readonly (readonly [Belief, string])[] = [
  [onMajority, 'An entry on a majority can still be replaced, if a log without it ends in a later term.'],
  [
    (log, servers) => prefixOf(log, (index) => holdersOf(servers, log, index).length === servers.length),
    'An entry can be safe before every server has it.',
  ],
  [
    (log, servers) =>
      prefixOf(log, (index) => servers.every((one) => (one.log[index - 1] ?? log[index - 1]) === log[index - 1])),
    'A conflicting entry in another log, or the lack of one, decides nothing. What counts is who can be elected.',
  ],
  [
    (log, servers) => (servers.some((one) => isAhead(one.log, log)) ? null : log.length),
    'The server with the newest log need not be the next leader.',
  ],
  [
    (log, servers) => (servers.some((one) => one.log.length > log.length) ? null : log.length),
    'The server with the longest log need not be the next leader.',
  ],
  [
    (_log, servers) => {
      const latest = Math.max(...servers.map((one) => one.log.at(-1) ?? 0));
      return servers.some((one) => one.log[onMajority(one.log, servers) - 1] === latest) ? null : 0;
    },
    'An entry can be safe although no entry of the latest term is on a majority.',
  ],
  [
    (log, servers) => {
      const outlasts = (one: ServerLog) => servers.filter((voter) => voter.log.length <= one.log.length);
      const believed = servers.filter((one) => isMajorityOf(servers, outlasts(one)));
      return prefixOf(log, (index) => holdersOf(believed, log, index).length === believed.length);
    },
    'The lengths of the logs do not say who can be elected: the term of the last entry counts first.',
  ],
  [
    (log) => (new Set(log).size < 2 ? null : log.indexOf(log.at(-1)!)),
    'It does not matter whether entries of a later term follow in this log. What counts is who can be elected.',
  ],
];

export const whichEntriesAreSafe: QuestionKind = ({ nodes, state, exact, isNew }) => {
  const servers = logsOf(state, nodes);
  if (!hasConflict(servers) || !isNew(keyOf(servers))) return [];
  return servers
    .filter(({ log }, i) => servers.findIndex((one) => String(one.log) === String(log)) === i)
    .flatMap((asked) => questionAbout(asked, servers, exact) ?? []);
};

function questionAbout(asked: ServerLog, servers: readonly ServerLog[], exact: ExactAnswers): PracticeQuestion | null {
  const { log } = asked;
  const beliefs = misconceptions.flatMap(([belief, correction]) => {
    const count = belief(log, servers);
    return count === null ? [] : { count, correction };
  });
  // The analysis is the costly part, so it is not asked about a log on which the misconceptions mostly agree.
  if (new Set(beliefs.map(({ count }) => count)).size < 3) return null;
  const safe = safePrefix(log, exact);
  const winners = exact.electable();
  if (safe === null || winners === null) return null;
  const lacking = (index: number) => servers.filter((one) => one.log[index - 1] !== log[index - 1]);
  const isTrap = onMajority(log, servers) !== safe;
  // There is nothing to work out if the safe entries are on every server, and the next is only on a minority.
  if (!isTrap && (safe === 0 || lacking(safe).length === 0)) return null;
  const isWhole = safe === log.length;
  const [rival] = (isWhole ? lacking(safe) : lacking(safe + 1).filter(({ node }) => winners.includes(node))).sort(
    (a, b) => supportersOf(servers, b).length - supportersOf(servers, a).length,
  );
  // An entry that only a series of elections can replace has no way that fits into three sentences.
  if (rival === undefined) return null;

  const name = nameOf(rival.node);
  const voters = nodeList(nodesOf(supportersOf(servers, rival).filter((one) => one !== rival)));
  const unsafe = `${name} could win with the votes of ${voters}, and then replace entry ${safe + 1}.`;
  const kept = safe === 0 ? '' : `${keptText(safe, servers, lacking(safe))} `;
  const tooMany = `${name} could be elected without entry ${safe + 1}.`;
  const tooFew = `Every server that could be elected had entry ${safe}.`;
  const right = optionOf(log, safe);
  const wrong = beliefs.map(({ count, correction }) => ({
    ...optionOf(log, count),
    why: `${correction} ${count > safe ? tooMany : tooFew}`,
  }));
  // A new leader that has no entry at the index puts its no-op there.
  const replacement = `${nameOf(asked.node)} accepts entry ${safe + 1} of term ${rival.log[safe] ?? rival.term + 1}`;
  return {
    key: keyOf(servers),
    interest: Number(isTrap),
    say: `The servers have these logs, there is no leader, and no packet is in flight. An entry is safe if no later leader can replace it, whatever crashes and elections follow. Exactly which entries in the log of ${nameOf(asked.node)} are safe?`,
    hint: 'Find the servers that can be elected, and look at what their logs lack.',
    // The entry at which the answer is decided would give the answer away.
    point: ['logs', nameOf(asked.node), `entry ${isWhole ? safe : safe + 1} after the answer`],
    right,
    wrong: distinctFrom(right, wrong),
    explain: `In the question’s state, ${kept}${isWhole ? `A majority had to refuse ${name}.` : unsafe}`,
    way: {
      stages: [[campaignOf(rival.node)]],
      until: isWhole ? refusedText(servers, rival) : replacement,
      expect: [isWhole ? `never ${name} leads` : `${name} leads`],
    },
  };
}

/** Returns how many entries of the log are safe; null if the analysis has no verdict on one that matters. */
function safePrefix(log: TermLog, exact: ExactAnswers): number | null {
  for (const [at, term] of log.entries()) {
    const outcomes = exact.outcomes(at + 1);
    if (outcomes === null) return null;
    if (outcomes.isFree || outcomes.known.some(({ entry }) => entry?.round !== term)) return at;
  }
  return log.length;
}

function keptText(index: number, servers: readonly ServerLog[], lacking: readonly ServerLog[]): string {
  if (lacking.length === 0) return `entry ${index} was safe, because every server had it.`;
  const names = nodeList(nodesOf(lacking));
  const refusers = servers.filter(({ log }) => lacking.every((one) => isAhead(log, one.log)));
  return `entry ${index} was safe: only ${names} lacked it, and ${nodeList(nodesOf(refusers))} had newer logs, so no later leader could lack it.`;
}

function optionOf(log: TermLog, count: number): PracticeOption {
  const entry = (index: number) => `entry ${index} of term ${log[index - 1]}`;
  return {
    text: count === 0 ? 'None of them' : `Up to entry ${count}`,
    size: count,
    form: String(count),
    expect: [
      ...(count === 0 ? [] : [`${entry(count)} is safe`]),
      ...(count === log.length ? [] : [`${entry(count + 1)} is not safe`]),
    ],
  };
}
