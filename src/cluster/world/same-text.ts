/** Compares texts, ignoring Unicode composition, the kind and number of spaces, and the two forms of the micro sign. */
export function looksSame(a: string, b: string): boolean {
  return a === b || normalizeText(a) === normalizeText(b);
}

function normalizeText(text: string): string {
  return text.normalize('NFC').replace(/\s+/gu, ' ').trim().replaceAll('\u00b5', '\u03bc');
}
