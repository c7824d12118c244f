import type { Face } from '#kit/face/face.ts';
import { breaches } from '../../paxos-family/face/breaches.ts';
import { rankOf } from '../../paxos-family/face/ranks.ts';
import { held, isBegun, roles, words } from '../../paxos-family/face/words.ts';
import { programFace } from '../face.ts';
import type { ProgramMessage } from '../messages.ts';
import { labelBreaches } from './unchecked.ts';

export const paxosProgramFace: Face = {
  ...programFace,
  words,
  roles,
  rank: rankOf,
  held,
  isBegun,
  owner: (message) => (message as ProgramMessage).labels?.[0]?.rank.node ?? null,
  breaches: { Agreement: breaches!.Agreement!, Validity: breaches!.Validity!, ...labelBreaches },
};
