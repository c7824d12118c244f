/**
 * Texts for people leave out bookkeeping, such as the numbers of sessions and disks. Texts that are digested, or that
 * programs read in JSON and exports, keep it, along with their released wording.
 */

let isKept = false;

export function keepsBookkeeping(): boolean {
  return isKept;
}

/** It holds until `word` returns, and so not across an `await`. */
export function withBookkeeping<T>(word: () => T): T {
  const outer = isKept;
  isKept = true;
  try {
    return word();
  } finally {
    isKept = outer;
  }
}
