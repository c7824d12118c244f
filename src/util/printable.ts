/**
 * Escapes untrusted text, above all for a terminal, where it could otherwise move the cursor, overwrite output or reverse the text
 * direction. The escapes are JSON's, so JSON output keeps its meaning.
 */

/** Control characters except tab and line feed, and bidirectional controls (Unicode UAX 9). */
const CONTROLS = /(?![\t\n])\p{Cc}|\p{Bidi_Control}/gu;
const BREAKS = /[\n\u2028\u2029]/g;

export function printable(text: string): string {
  return text.replace(CONTROLS, escaped);
}

/** Also escapes line breaks, so that the text cannot fake a separate line. */
export function printableLine(text: string): string {
  return printable(text).replace(BREAKS, escaped);
}

const INVISIBLES = /[^\P{Cc}\t\n]|[\p{Bidi_Control}\u2028\u2029\u206a-\u206f\ufff9-\ufffb]/gu;
const DIRECTION_MARKS = '\u061c\u200e\u200f';
const RTL_LETTER = /(?=\p{L})[\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufefc]/u;
/** How far a direction mark may stand from a letter of its text, as after a bracket or a number. */
const MARK_REACH = 8;

/**
 * Escapes untrusted text for the window, a page or a picture, where a control character would be drawn as a box, or
 * reverse the rest of its line. Right-to-left writing and the joiners of emoji stay as they are.
 */
export function visibleText(text: string): string {
  return text.replace(INVISIBLES, (character, at: number) => {
    // Right-to-left writing uses these marks, which reorder no more than its letters do.
    const isWriting =
      DIRECTION_MARKS.includes(character) && RTL_LETTER.test(text.slice(Math.max(0, at - MARK_REACH), at + MARK_REACH));
    return isWriting || text.startsWith('\r\n', at) ? character : escaped(character);
  });
}

function escaped(character: string): string {
  if (character === '\n') return String.raw`\n`;
  return String.raw`\u` + character.charCodeAt(0).toString(16).padStart(4, '0');
}
