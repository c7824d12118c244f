/** Matches the title of a finding's run, and captures the name of its check. */
export const FINDING_TITLE = /^(\w+) violated[,:].* seed \d+$/;
