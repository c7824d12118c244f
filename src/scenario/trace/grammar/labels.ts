/** What a slide puts around its steps: bullets, numbers, times and headings. */

const BULLETS = /^(?:[\s\u200B•◦▪▫‣⁃·∙●○■□◆◇❖►▶▸➢➤✓✔→⇒>–—①-⒛❶-➓\p{Co}]|\uFE0F|[-=]+>|[-*+−]+(?=[\s\p{L}]|$))+/u;

const NUMBER = String.raw`\d+(?:[.:]\d+)*[a-z]?`;
const TIME = String.raw`(?:(?:at )?(?:time t|time|t)|step|phase|event)\s*[=_#]?\s*\p{N}+(?:\.\d+)?(?: ?ms| ?s|[a-z])?`;
const LABEL = `(?:${TIME}|#?${NUMBER}|[a-z]|[ivx]{2,5})`;
/** A label with a mark of its own: `(2)`, `b)`, `3.`, `t1:`. In `(A) and (B) crash`, the brackets hold a node. */
const MARKED = new RegExp(
  String.raw`^(?:[([]${LABEL}[)\]][.:]?|${LABEL}(?:\.?\)|\.(?![.\d]))|(?:${TIME}|#?${NUMBER}|e\d+)(?:\s*:|\s+[-–—|](?=\s+\D)))(?!\s*(?:[,&]|and\b))`,
  'iu',
);
/** A label without a mark, unless it counts what follows. */
const BARE = new RegExp(
  String.raw`^(?:${TIME},?|#?${NUMBER}|o)\s+(?=[\p{L}"])(?!(?:and|of|nodes|participants|\p{L}+[eo]rs)\b)`,
  'iu',
);

function withoutBullets(line: string): string {
  // Markdown sets a message, or a whole step, as code.
  return line.replace(BULLETS, '').replace(/^([^"`]*)`([^`]*\([^`]*)`/, '$1$2');
}

function withoutMarkedLabels(line: string): string {
  const rest = withoutBullets(line.replace(MARKED, ''));
  return rest === line ? line : withoutMarkedLabels(rest);
}

/**
 * Returns the parts of a line that may be its step, the likeliest first. What looks like a label is a node only if the
 * step has no other subject, as in `(2) crashes`.
 */
export function withoutLabel(line: string, isName: (word: string) => boolean): string[] {
  const whole = withoutBullets(line);
  const rest = withoutMarkedLabels(whole);
  const startsWithName = (text: string): boolean => isName(/^\p{L}[^\s,:]*/u.exec(text)?.[0] ?? '');
  const bare = startsWithName(rest) ? rest : rest.replace(BARE, '');
  return [...new Set([startsWithName(bare) ? bare : rest, bare, withoutBullets(whole.replace(MARKED, '')), whole])];
}

const FRAME =
  /^(?:$|#|\/\/|%%|(?:trace\s*:\s*\|?-?|```\w*|sequenceDiagram|autonumber|@(?:start|end)uml|phase \d[ab]?:?)$)/i;

/** Mermaid's shading, and a rule or heading such as `--- Phase 1 ---`. `loop` and `alt` change the meaning, so they are refused. */
const DECORATION = /^(?:rect rgba?\([\d\s,.]*\)|end|[-=─]{3,}(?: ?(?:phase|round) \d+[ab]? ?[-=─]*)?)$/i;

/** Unlike `participant crashes`, a declaration names a node with a capital, a digit or one letter. */
const DECLARATION = /^(?:participant|actor) (?:\p{Lu}\S*|\S*\d|\S|\S+ as .*)$/u;

/** Whether a line is the note of a sequence diagram. Unlike a comment, it may tell of an event. */
export function isDiagramNote(line: string): boolean {
  return /^\s*note (?:over|left of|right of) /i.test(line);
}

/** Whether a line has no step: it is empty, a comment, or the frame of a pasted scenario or sequence diagram. */
export function isBlank(line: string): boolean {
  return [FRAME, DECORATION, DECLARATION].some((pattern) => pattern.test(line.trim())) || isDiagramNote(line);
}
