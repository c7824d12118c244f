/** The forms in which stories about replicated logs are told. */
import type { CampaignStep, MemberStep } from '#protocols/kit/log-steps.ts';
import { ProtocolError } from '#protocols/kit/protocol.ts';
import { checkOperation } from '#protocols/log-service/check.ts';
import { STEP_SLOT_MAX } from '#cluster/step-syntax/step-schema.ts';
import { actor, ownRound, subject, type Form } from './form.ts';
import { nodes } from './nodes.ts';
import { NEXT_ID, operation, quotedOperation } from './operations.ts';
import { anyOf, either, once, optional, set, verb, type Rule } from './rules.ts';
import { rank, unchecked } from './terms.ts';
import { isKeyword, RANK_WORDS } from '#cluster/step-syntax/vocabulary.ts';
import { operationProblem } from '#cluster/by-hand/request-step.ts';

const isNoName: Rule = (cursor) => cursor.roster.node(cursor.word().text) === null;

/** Stays `all` in the step, so that it includes the servers that have joined. */
const allOthers: Rule = [
  isNoName,
  either(
    [
      optional('all'),
      optional('the|its'),
      isNoName,
      either('others|rest', [optional('other'), 'followers|peers|servers|nodes']),
    ],
    'all|everyone|everybody|everyone else',
  ),
  (cursor) => cursor.isAtEnd || isKeyword(cursor.word().key),
  set({ isToAll: true }),
];
const listed = nodes('to', ({ roster, found }) => roster.scope.nodes.filter((node) => !found.from?.includes(node)));
const peers = once('to', once('isToAll', either(allOthers, listed)));

const round: Rule = [optional('of'), rank];
const votes: Rule = [optional('a|the|its|their'), 'votes|vote|promises|promise|support'];
const leader: Rule = [optional('as'), optional('the|a'), optional('new'), 'leader'];
const election: Rule = [optional('the|an|a'), optional('new'), 'election|campaign'];
const voters: Rule = [either([optional('with|by'), votes, 'from|of'], 'by|with|from|among'), peers];
const campaignParts = anyOf(round, voters, 'again|only');
const askingParts = anyOf(round, 'again');
/** A candidate that is given no voters asks nobody yet. */
const orNobody = optional(once('to', once('isToAll', set({ to: [] }))));

function campaignStep(type: CampaignStep['type']): Form['step'] {
  return (match) => ({ type, node: actor(match), to: match.to, round: ownRound(match) });
}

const ENTRY = 'entry|entries|index|slot|slots|instance|proposal|proposals|transaction|transactions|log';
const entryNoun: Rule = [optional('all'), optional('the|its'), optional('new|whole'), ENTRY, anyOf(ENTRY)];
const oneSlotOnly: Rule = (cursor) =>
  !cursor.roster.log?.hasGaps || cursor.fail('a number names one slot. Take a step for each, or leave the number out');
const index = once(
  'slot',
  optional(either(['up to|through|until', oneSlotOnly], 'at|in')),
  optional(entryNoun),
  (cursor) => {
    const [, first, last] = /^(?:(\d+)(?:[-–]|\.\.))?#?(\d+)$/.exec(cursor.word().key) ?? [];
    if (last === undefined || cursor.at === cursor.found.listEnd || (first && !oneSlotOnly(cursor))) return false;
    const slot = Number(last);
    const isValid = slot >= Math.max(1, Number(first ?? 1)) && slot <= STEP_SLOT_MAX;
    return isValid ? cursor.take(1, { slot }) : cursor.fail(`${cursor.quoted} is no place in a log, which begins at 1`);
  },
);
const noContents: Rule = (cursor) =>
  cursor.found.listEnd !== cursor.at &&
  cursor.fail(`${cursor.quoted} is not expected: name one entry by its number, or none for the whole log`);
const replicationParts = anyOf(
  index,
  ['to|→|on|onto|with', peers],
  entryNoun,
  unchecked(optional('of|from|in'), (cursor) => RANK_WORDS.includes(cursor.word().key), rank),
  'only|again|it|them|everything',
  noContents,
);

const client: Rule = [optional('a|the|another'), isNoName, 'client'];
const isAsked: Rule = either(
  [subject(), verb('is asked|is told|was asked|is then asked'), optional('by', client)],
  [either([client, 'asks|tells'], [isNoName, 'ask|tell']), subject(), set({ hasVerb: true })],
);
const noOperation: Rule = (cursor) =>
  (cursor.isAtEnd || cursor.word().key !== '') &&
  cursor.fail(
    `${cursor.isAtEnd ? 'the operation is missing' : `${cursor.quoted} is not an operation`}; there are ` +
      (cursor.roster.requests
        ? 'put 1 = 3, get 1 and cas 1: 3 -> 4'
        : 'put x = 1, get x, cas, begin, write, commit, abort, add, remove and transfer'),
  );
/** Only a text that begins with one of these verbs. `A commit 2` would be about an entry. */
const operationWith = (verbs: string): Rule => [
  (cursor) => verbs.split('|').includes(cursor.word().key),
  set({ hasVerb: true }),
  operation,
];

const unnamed: Rule = (cursor) => {
  const { roster } = cursor;
  if (cursor.isAtEnd || !isNoName(cursor) || roster.role(cursor.word().key)) return false;
  const next = roster.name(Math.max(...roster.scope.nodes) + 1);
  return cursor.fail(`${cursor.quoted} is not in this run's "names"; the next server is ${next}`);
};
const CLUSTER = 'the cluster|the configuration|the ensemble';
const handover: Rule = [optional('the|its'), optional('leadership|lead'), 'to|→', nodes('to')];

function change(type: MemberStep['type'], asked: string, done: string, member: Rule) {
  const step: Form['step'] = (match) => ({
    type,
    node: actor(match),
    member: match.to!.length === 1 ? match.to![0]! : match.refuse('this step is about one server at a time'),
  });
  const spellings = [
    [isAsked, 'to', verb(asked), member],
    [subject(), verb(done), member],
  ];
  return { needs: 'log' as const, spellings, step };
}

export const LOG_FORMS: readonly Form[] = [
  {
    syntax: 'NODE is elected [in term N] by NODES',
    isUsual: true,
    meaning: 'The node asks NODES for votes. The step is impossible unless it then leads',
    examples: [
      'A is elected in term 2 by B, C',
      'A becomes leader with votes from B and C',
      'A wins term 3',
      'B, C elect A',
    ],
    needs: 'log',
    spellings: [
      [
        subject(),
        optional('is|is then|gets|was'),
        verb('elected|re-elected|reelected'),
        optional(leader),
        campaignParts,
      ],
      [subject(), 'becomes|became|is', leader, set({ hasVerb: true }), campaignParts],
      [subject(), verb('wins|won|takes over'), optional(either(election, leader)), campaignParts],
      [optional(peers), verb('elect|elects|re-elect'), nodes('from'), optional(leader), campaignParts],
    ],
    step: campaignStep('elect'),
  },
  {
    syntax: 'NODE asks NODES for votes [in term N]',
    isUsual: true,
    meaning: 'The node campaigns, or goes on with its campaign. Its requests reach NODES, and their replies return',
    examples: ['A asks B for votes', 'A requests votes from B, C in term 2', 'A stands for election'],
    needs: 'log',
    spellings: [
      [
        subject(),
        verb('asks|asked'),
        peers,
        askingParts,
        either(['for', votes], 'to vote|to vote for it'),
        askingParts,
      ],
      [subject(), verb('asks for|requests|requested|solicits'), votes, campaignParts],
      [
        subject(),
        either(
          verb('campaigns|stands|stands for election|runs for leader|becomes candidate|becomes a candidate'),
          ['starts|begins|calls', election, set({ hasVerb: true })],
          [({ roster }) => !roster.hasPhases && roster.kinds.includes('promise'), verb('prepares')],
        ),
        campaignParts,
        orNobody,
      ],
    ],
    step: campaignStep('ask-votes'),
  },
  {
    syntax: 'NODE replicates [N] to NODES',
    isUsual: true,
    meaning:
      "The leader's entries reach NODES, and the replies return. N is the last entry to copy; where logs can have gaps, the only slot",
    examples: ['A replicates to all', 'A replicates 2 to B, C', 'A copies entry 2 to B only', 'A sends its log to C'],
    needs: 'log',
    spellings: [
      [subject(), verb('replicates|replicate|replicated|copies|syncs|synchronizes'), replicationParts],
      [subject(), 'sends|resends', (cursor) => !cursor.roster.kind(cursor.word().text), entryNoun, replicationParts],
    ],
    step(match) {
      const { to, isToAll, slot, refuse } = match;
      if (to === undefined && !isToAll) refuse('the receivers are missing');
      return { type: 'replicate', node: actor(match), to, index: slot };
    },
  },
  {
    syntax: 'NODE is asked to OPERATION',
    isRequest: true,
    isUsual: true,
    meaning:
      'A client asks the node: `put KEY = VALUE`, `get KEY`, `cas KEY: OLD -> NEW`, `begin`, `write KEY = VALUE in #ID`, `commit #ID` or `abort #ID`',
    examples: ['A is asked to put x = 1', 'a client reads x from B', 'A is asked for the next transaction ID'],
    needs: 'log',
    spellings: [
      [isAsked, 'to', either(operation, quotedOperation, noOperation)],
      [isAsked, 'for', NEXT_ID],
      [client, optional('sends'), operation, 'to|at|from|on|via|through', nodes('from')],
      [client, '→', nodes('from'), operation],
      [subject(), 'receives|proposes', operationWith('put|get|cas|write|read|set'), optional('from', client)],
      [subject(), operationWith('puts|writes|sets|appends|reads')],
    ],
    step(match) {
      try {
        return { type: 'operate', node: actor(match), operation: checkOperation(match.operation) };
      } catch (error) {
        if (!(error instanceof ProtocolError)) throw error;
        return match.refuse(operationProblem(error));
      }
    },
  },
  {
    syntax: 'NODE is asked to add NODE',
    meaning: 'The leader begins to make that server a member. A new server starts with an empty disk',
    examples: ['A is asked to add D', 'A adds D to the cluster'],
    ...change('add', 'add', 'adds', [either(unnamed, nodes('to')), optional('to', CLUSTER)]),
  },
  {
    syntax: 'NODE is asked to remove NODE',
    meaning: 'The leader begins to remove that member',
    examples: ['A is asked to remove B', 'A removes itself'],
    ...change('remove', 'remove', 'removes', [nodes('to'), optional('from', CLUSTER)]),
  },
  {
    syntax: 'NODE is asked to transfer to NODE',
    meaning: 'The leader begins to hand over, if its protocol can',
    examples: ['A is asked to transfer to C', 'A transfers leadership to C'],
    ...change('transfer', 'transfer|hand over', 'transfers|hands over', handover),
  },
];

const RESULTS: readonly (readonly [verbs: RegExp, advice: string])[] = [
  [/^(?:vote[sd]?|grants?|promises?|rejects?|refuses?|den(?:y|ies))$/, '"NODE asks NODES for votes"'],
  [/^(?:commit(?:s|ted)?|accepts?|acks?|acknowledges?|overwrites?|truncates?|chosen)$/, '"NODE replicates to NODES"'],
  [/^(?:learns?|appl(?:y|ies)|steps|catches|follows|joins|rejoins|heartbeats)$/, '"NODES talk"'],
];

/** For a verb that tells what a server decides by itself, returns the form that leads to it. */
export function causeOf(key: string): string | undefined {
  return RESULTS.find(([verbs]) => verbs.test(key))?.[1];
}
