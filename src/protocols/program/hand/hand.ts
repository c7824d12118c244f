/** By hand, for a user's program. */
import type { HandKit } from '#kit/trace.ts';
import { storeRequests } from './requests.ts';

export const storeHand: HandKit = { timeouts: [''], placeOf: () => ({}), requests: storeRequests };
