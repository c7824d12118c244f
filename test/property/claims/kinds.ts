/**
 * The kinds of claims that the runs of each protocol must make. A sentence that is reworded no longer matches its
 * phrase, and is then missing here instead of passing unread.
 */
const at = (place: string, ...kinds: string[]): string[] => kinds.map((kind) => `${place}: ${kind}`);

const ALL = [
  ...at('headline', 'knowers'),
  ...at('island', 'count', 'able', 'unable'),
  ...at('panel', 'cell', 'knowers'),
  ...at('summary', 'knowers', 'packets'),
  ...at('why', 'has reasons', 'undecided', 'answer missing', 'down', 'loss'),
];
const QUORUMS = [
  ...ALL,
  'decision',
  ...at('headline', 'value', 'quorum', 'share', 'final'),
  ...at('panel', 'voters'),
  ...at('story', 'quorum'),
  ...at('summary', 'decision', 'voters'),
  ...at('tooltip', 'vote', 'holders'),
  ...at('why', 'share', 'last vote', 'proposer', 'answered', 'cut off'),
  ...at('violation', 'learner'),
];
const LOGS = [
  ...QUORUMS,
  'decision with a new disk',
  ...at('headline', 'leader', 'no leader', 'progress', 'tally'),
  ...at('island', 'leader', 'new disk'),
  ...at('why', 'leader', 'no leader', 'office'),
];
const ENTRIES = [...LOGS, 'panel: entry', 'why: joint share', 'violation: committed'];

export const requiredKinds: Readonly<Record<string, readonly string[]>> = {
  paxos: [
    ...QUORUMS,
    ...at('headline', 'voters', 'binding vote', 'two values', 'undecided', 'saving'),
    ...at('why', 'wish', 'report', 'empty report', 'first vote', 'refused', 'frozen'),
    ...at('violation', 'holder', 'report'),
  ],
  multipaxos: [...LOGS, ...at('violation', 'holder')],
  raft: [
    ...ENTRIES,
    'headline: copies',
    ...at('why', 'one subject', 'electors'),
    ...at('violation', 'holder', 'leader'),
  ],
  zab: [...ENTRIES, 'headline: takeover', 'story: takeover', 'why: takeover'],
  twophase: [...ALL, 'outcome', ...at('headline', 'commit', 'abort', 'refusal'), ...at('why', 'in doubt', 'messages')],
};
