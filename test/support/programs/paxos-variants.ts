/** The variants of test/programs/paxos-variants.py. */
import { join } from 'node:path';
import { root } from '#build/setup/paths.mjs';
import { PYTHON } from '../system.ts';

/** Each classic mistake, with the check that it fails. */
export const paxosMistakes = {
  'promise-not-saved': 'PromiseKept',
  'promise-not-compared': 'PromiseKept',
  'vote-not-saved': 'PromiseTruthful',
  'lower-vote-overwrites': 'PromiseTruthful',
  'reports-promised-ballot': 'PromiseTruthful',
  'ballot-shared': 'OneValuePerBallot',
  'ballot-reused-after-timeout': 'OneValuePerBallot',
  'ballot-reused-after-restart': 'OneValuePerBallot',
  'own-value': 'ProposalSafe',
  'first-vote': 'ProposalSafe',
  'commonest-vote': 'ProposalSafe',
  'old-promises': 'ProposalSafe',
  'votes-added-up': 'LearnedChosen',
};

export const correctPaxosVariants = [
  'plain',
  'repeats',
  'no-nacks',
  'vote-without-prepare',
  'keeps-all-votes',
  'waits-for-more',
  'one-learner',
  'promise-with-vote',
  'own-acceptor',
  'numbered-from-zero',
];

export const variantsFolder = join(root, 'test', 'programs');

/** The command to run in `variantsFolder`. */
export const variantCommand = (name: string): string => `${PYTHON} paxos-variants.py --variant=${name}`;
