/** The checks that only the fuzzer makes. They judge a whole run, so no scenario can expect them. */
export const LIVENESS = 'Liveness';
export const MESSAGE_COST = 'MessageCost';
export const RESPONSE_TIME = 'ResponseTime';
export const JOIN_TIME = 'JoinTime';
export const NO_EXCEPTION = 'NoException';
/** Only for programs: every server is of use again after healing. */
export const RECOVERY = 'Recovery';

export const fuzzerChecks: readonly string[] = [LIVENESS, MESSAGE_COST, RESPONSE_TIME, JOIN_TIME, NO_EXCEPTION];
