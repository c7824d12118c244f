import { pathOf, serversIn, stateOf } from '#protocols/kit/given.ts';
import type { GivenKit, GivenServer, GivenStart, GivenState } from '#protocols/kit/given.ts';
import type { NodeId, Saved } from '#protocols/kit/protocol.ts';
import { NO_BALLOT } from '../../paxos-family/ballot.ts';
import { lastRoundOf, promiseSchema, promiseText, readPromise } from '../../paxos-family/given/ballots.ts';
import { lowestPromises, withPromises } from '../../paxos-family/given/promises.ts';
import type { MultiPaxosConfig } from '../machine/config.ts';
import { describeDisk, diskOf, serversOnDisks } from './disks.ts';
import { sample } from './sample.ts';
import { form } from './form.ts';
import { logReachOf } from './reachability.ts';
import { checkWindow, rules, slotsOf, type GivenPaxosServer } from './rules.ts';
import { readVotes, SLOTS_MAX, voteText } from './votes.ts';

const scalars = [{ type: 'string' }, { type: 'number' }];
const voteSchema = {
  anyOf: [
    { type: 'string' },
    { type: 'null' },
    {
      type: 'object',
      properties: { ballot: { anyOf: scalars }, value: { anyOf: [...scalars, { type: 'boolean' }] } },
      required: ['ballot', 'value'],
      additionalProperties: false,
    },
  ],
} as const;

export const multipaxosGiven: GivenKit<MultiPaxosConfig> = {
  rules,
  fields: {
    promised: promiseSchema,
    accepted: {
      anyOf: [
        { type: 'array', items: voteSchema, maxItems: SLOTS_MAX },
        { type: 'object', propertyNames: { pattern: '^[1-9][0-9]*$' }, additionalProperties: voteSchema },
        { enum: ['none', null] },
      ],
      description: 'The last vote in each slot, from slot 1 on, such as `[A@1.1, none, no-op@2.2]`.',
    },
  },
  form,
  read,
  reach: (given, nodes, config) => logReachOf(statedServers(given, nodes), config),
  sample,
  fromDisks,
  describe: describeDisk,
};

function read(given: unknown, nodes: readonly NodeId[], config: MultiPaxosConfig): GivenStart {
  const stated = statedServers(given, nodes);
  const slots = slotsOf(stated, config);
  const ballots = stated.flatMap(({ promised = NO_BALLOT, votes }) => [
    promised,
    ...votes.flatMap((vote) => vote?.ballot ?? []),
  ]);
  const rounds = nodes.map((node) => lastRoundOf(node, ballots));
  const promises = lowestPromises(
    stated.map(({ promised }) => promised),
    slots,
    // A candidate promises its own ballot.
    rounds.map((round, at) => (round === 0 ? NO_BALLOT : { round, node: nodes[at]! })),
  );
  checkWindow(
    slots.map((slot) => withPromises(slot, promises)),
    config.window,
  );
  const complete = stated.map((server, at) => ({ ...server, promised: promises[at]! }));
  return {
    state: stateOf(stated, written),
    complete: stateOf(complete, written),
    disks: new Map(complete.map(({ node, promised, votes }, at) => [node, diskOf(promised, rounds[at]!, votes)])),
  };
}

function statedServers(given: unknown, nodes: readonly NodeId[]): GivenPaxosServer[] {
  const listed = serversIn(given, nodes, [
    ['promised', 'promise'],
    ['accepted', 'votes', 'log'],
  ]);
  return nodes.map((node) => {
    const { promised, accepted } = listed.get(node) ?? {};
    return {
      node,
      promised: readPromise(node, promised, nodes),
      votes: readVotes(pathOf(node, 'accepted'), accepted, nodes),
    };
  });
}

function fromDisks(disks: ReadonlyMap<NodeId, readonly Saved[]>): GivenState | null {
  const servers = serversOnDisks(disks);
  return servers && stateOf(servers, written);
}

function written({ promised, votes }: GivenPaxosServer): GivenServer {
  return {
    ...(promised !== undefined && { promised: promiseText(promised) }),
    ...(votes.length > 0 && { accepted: votes.map(voteText) }),
  };
}
