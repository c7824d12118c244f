/** Splits a line into words. Every character ends up in a word, in the punctuation before one, or in the comment. */
import { wordKey } from './vocabulary.ts';

export interface Word {
  /** As typed, without quotes. */
  readonly text: string;
  /** In lower case, and → or ← for any arrow. Empty if the word was quoted, so that it is never a keyword. */
  readonly key: string;
  /** The spaces and punctuation since the previous word. */
  readonly before: string;
  readonly inBrackets: boolean;
}

const QUOTED =
  /"(?:[^"\\]|\\.)*"|[“”„‟][^“”]*[“”]|[“„][^"]*"|[‘‚][^‘’]*[‘’]|«[^»]*»|»[^«]*«|‹[^›]*›|›[^‹]*‹|「[^」]*」|『[^』]*』|＂[^＂]*＂|``[^'`]*''|`[^`']*[`']|'[^']*'|’[^’]*’/u;
const RIGHT =
  /[-–—−=~─]{1,9}>{1,2}|[-–—─]{0,9}[→⇒⟶⟹➔➜➝➞➙➡⮕⇨⇾↦⟼⇢⇝↝⭢🡒🡢🡪►▶\uF0E0\uF0E8\uF0AE]\uFE0F?|\$?\\(?:to|rightarrow)\b\$?/u;
const LEFT = /<{1,2}[-–—−=─]{1,9}(?![->=\d])|[←⇐⟵⟸⬅⇦⇠\uF0DF]\uFE0F?/u;
const PUNCTUATION = /[\s,;:=&()[\]{}⟨⟩〈〉（），：；、\u200B\u200E\u200F\u2060]|\*\*|!(?![\p{L}\p{N}=])/u;
const SIGN = /<[-=]+>|[-–—─]{2,}|[|‖<>!"“”„‘«»`]/u;
const BREAK = [RIGHT, LEFT, PUNCTUATION, /[|‖<>!"“”„‘«»`]/u].map(({ source }) => source).join('|');
const TOKEN = new RegExp(
  Object.entries({ comment: /(?:#(?!\d)|\/\/).*/, quoted: QUOTED, right: RIGHT, left: LEFT, punctuation: PUNCTUATION })
    .map(([name, { source }]) => `(?<${name}>${source})`)
    .concat(SIGN.source, `.+?(?=${BREAK}|$)`)
    .join('|'),
  'gsu',
);

export const OPENING = /[([{<⟨〈（]/;
export const CLOSING = /[)\]}>⟩〉）]/;
export const COMMA = /[,;&，；、]/;

export function wordsOf(line: string): Word[] {
  const words: Word[] = [];
  const open: string[] = [];
  let before = '';
  for (const { 0: text, groups, index } of line.matchAll(TOKEN)) {
    const { comment, quoted, right, left, punctuation } = groups!;
    if (comment !== undefined) break;
    const isAngle = text === '<' ? line.includes('>', index) : text === '>' && open.at(-1) === '<';
    if (punctuation !== undefined || isAngle) {
      if (OPENING.test(text)) open.push(text);
      if (CLOSING.test(text)) open.pop();
      before += text.normalize('NFKC');
      continue;
    }
    const key = quoted ? '' : right ? '→' : left ? '←' : wordKey(text);
    words.push({ text: quoted ? unquoted(text) : text, key, before, inBrackets: open.length > 0 });
    before = '';
  }
  return withoutFullStop(words);
}

/** Returns a line's comment with its `#`, or '' if it has none. */
export function commentOf(line: string): string {
  return (
    [...line.matchAll(TOKEN)]
      .at(-1)
      ?.groups!.comment?.trimEnd()
      .replace(/^\/\/\s*/, '# ') ?? ''
  );
}

export function withoutComment(line: string): string {
  const comment = [...line.matchAll(TOKEN)].at(-1)?.groups!.comment;
  return comment === undefined ? line : line.slice(0, line.lastIndexOf(comment)).trimEnd();
}

export function withoutFullStop(words: Word[]): Word[] {
  const last = words.at(-1);
  if (last === undefined || last.key === '' || !last.text.endsWith('.')) return words;
  const text = last.text.slice(0, -1);
  return text === '' ? words.slice(0, -1) : [...words.slice(0, -1), { ...last, text, key: wordKey(text) }];
}

function unquoted(text: string): string {
  try {
    return JSON.parse(text) as string;
  } catch {
    return text.startsWith('``') ? text.slice(2, -2) : text.slice(1, -1);
  }
}

/** Quotes typed text for a message. */
export function quoteInput(text: string): string {
  return JSON.stringify(text.slice(0, 40));
}

/** Returns consecutive words with the punctuation between them. */
export function joinWords(words: readonly Word[]): string {
  return words.map(({ text, before }, at) => (at === 0 ? text : before + text)).join('');
}
