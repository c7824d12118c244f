import type { Face } from '../kit/face/face.ts';
import { attemptOf, preparingBids } from '../paxos-family/face/attempts.ts';
import { instanceFace, slotMeaning } from '../paxos-family/face/instance.ts';
import { islandOf } from '../paxos-family/face/island.ts';
import { instanceHeadline, instancePhase, pendingProposalOf } from '../paxos-family/face/now.ts';
import { explain, ownerOf, rankOf } from '../paxos-family/face/ranks.ts';
import { pill } from '../paxos-family/face/pill.ts';
import { ALL_ROLES, held, isBegun, roles, trying, words } from '../paxos-family/face/words.ts';
import type { PaxosRole } from '../paxos-family/view.ts';
import { LEARN } from './machine/learner.ts';
import { LATEST_SHOWN } from './machine/view.ts';
import type { PaxosMessage } from './machine/messages.ts';
import { breaches } from '../paxos-family/face/breaches.ts';
import { elections } from './elections.ts';
import { phases } from './phases.ts';

export const paxosFace: Face = {
  words: {
    ...words,
    crown: 'It has enough promises, and asks for votes.',
  },
  roles,
  rolesAt: (config, index) =>
    (config as { readonly roles?: readonly (readonly PaxosRole[])[] } | null)?.roles?.[index] ?? ALL_ROLES,
  costs: {
    agreement: 'Phase 1, phase 2 and nacks: what it takes to choose a value.',
    lesson:
      'Each instance starts with phase 1 and takes two round trips: prepare and promise, then accept and accepted.',
  },
  ...instanceFace(LATEST_SHOWN),
  rank: rankOf,
  elections,
  phases,
  breaches,
  asks(given, slot) {
    const message = given as PaxosMessage;
    return (message.type === 'prepare' || message.type === 'accept') && message.instance === slot;
  },
  reported(given, slot) {
    const message = given as PaxosMessage;
    const isReport = message.type === 'promise' && message.instance === slot && message.acceptedBallot.round > 0;
    return isReport ? message.acceptedBallot : null;
  },
  owner: ownerOf,
  cargo(message: PaxosMessage) {
    const [item, ...others] = message.type === 'learned' ? message.items : [];
    return item && others.length === 0 ? { carried: { slot: item.instance, value: item.value } } : null;
  },
  pill,
  pendingProposal: pendingProposalOf,
  now: instanceHeadline,
  phaseNow: instancePhase,
  explain: (text) => explain(text, slotMeaning),
  isBegun,
  held,
  bids: preparingBids,
  attempt: attemptOf,
  trying,
  gossip: { timer: LEARN, kind: 'query' },
  island: islandOf,
  stuck: 'no island can choose',
};
