import type { Mutant } from '#kit/mutants/mutant.ts';
import { paxosAcceptorMutants } from './acceptor.ts';
import { paxosProposerMutants } from './proposer.ts';

export const paxosMutants: readonly Mutant[] = [...paxosProposerMutants, ...paxosAcceptorMutants];
