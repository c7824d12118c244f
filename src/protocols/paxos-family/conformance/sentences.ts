/** Reads the stored violations that name the actions and variables of Paxos's specification, in the texts of every engine. */
import { released } from '#protocols/kit/sentences/table.ts';
import { clause, oneOf, rank, stored } from '#protocols/kit/sentences/template.ts';
import { withoutNames } from '#util/names.ts';
import { formatBallot, isBallot, type Ballot } from '../ballot.ts';

const [DONE, REST] = [clause('done'), clause('rest')];
const PHASE = oneOf('action', 'Phase1a', 'Phase1b', 'Phase2a', 'Phase2b');

const promiseText = (ballot: Ballot): string =>
  isBallot(ballot) ? withoutNames(() => formatBallot(ballot)) : 'nothing';

export const paxosViolations = {
  'no-phase': released(stored`${DONE}, which is no ${PHASE}: ${REST}`, {
    words: ({ done, rest }) => `${done}, but ${rest}`,
  }),
  'no-prepare': released(stored`${DONE}, which is not a Phase1a step`, { words: ({ done }) => done }),
  'no-ballot': released(stored`${DONE}, of which there is no Phase1a`, { words: ({ done }) => done }),
  'no-step': released(stored`${DONE}, which no step does${REST}`, { words: ({ done }) => done }),
  change: released(
    stored`${DONE}, which is ${oneOf('step', 'not a step of Consensus', 'no step of Consensus', 'no stutter')}${REST}`,
    { words: ({ done, rest }) => done + rest },
  ),
  promised: released(stored`${DONE}its maxBal was ${rank('ballot')}${REST}`, {
    words: ({ done, ballot, rest }) => `${done}it had promised ${promiseText(ballot)}${rest}`,
  }),
  'no-saved-promise': released(stored`${DONE}the ${oneOf('field', 'maxBal', 'promise')} on its disk is –${REST}`, {
    words: ({ done, rest }) => `${done}its disk holds no promise${rest}`,
  }),
  'saved-promise': released(stored`${DONE}the maxBal on ${REST}`, {
    words: ({ done, rest }) => `${done}the promise on ${rest}`,
  }),
  'raised-promise': released(stored`${DONE}makes its maxBal ${REST}`, {
    words: ({ done, rest }) => `${done}also promises ${rest}`,
  }),
  'lost-promise': released(stored`${DONE}disk holds –${REST}`, {
    words: ({ done, rest }) => `${done}disk holds no promise${rest}`,
  }),
  'other-proposal': released(stored`${DONE}the 2a of that ballot is for ${REST}`, {
    words: ({ done, rest }) => `${done}that ballot proposed ${rest}`,
  }),
  'unsafe-proposal': released(stored`${DONE}no phase-1 quorum ${REST}`, {
    words: ({ done, rest }) => `${done}no quorum ${rest}`,
  }),
};
