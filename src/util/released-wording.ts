/**
 * A few sentences have two wordings. People get the plain one. Text that is digested, or that programs read in JSON, CSV
 * and ShiViz, must stay as version 1.2.0 released it: with the numbers of sessions and disks, and with its words for a
 * heal, a leader's ballot and the end of By hand.
 */

let isReleased = false;

export function usesReleasedWording(): boolean {
  return isReleased;
}

/** The released wording holds until `build` returns, and so not across an `await`. */
export function withReleasedWording<T>(build: () => T): T {
  const outer = isReleased;
  isReleased = true;
  try {
    return build();
  } finally {
    isReleased = outer;
  }
}
