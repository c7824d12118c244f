/** The value that two-phase commit stores for a decision: `commit red`. It has no notes of its own. */
import { anyText, oneOf, stored } from '../kit/sentences/template.ts';

export const decision = stored`${oneOf('outcome', 'commit', 'abort')} ${anyText('value')}`;
