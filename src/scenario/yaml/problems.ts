/** Translates the YAML parser's errors, which speak of implicit keys and flow maps, into plain messages. */
import { isCollection, isScalar, visit, type Document, type YAMLError } from 'yaml';

interface YamlProblem {
  /** A character offset in the text. */
  readonly offset: number;
  readonly message: string;
}

const COLON = 'a field needs a colon and a space after its name, as in "nodes: 3"';
const ALIGNED = 'this line is not indented like the others that it belongs to';
const COMMA = 'a comma is missing between two fields or entries';

const meanings: readonly (readonly [RegExp, string])[] = [
  [/^Implicit (?:map )?keys need/, COLON],
  [/^Nested mappings are not allowed/, 'text with a colon and a space in it needs quotation marks around it'],
  [/must start at the same column|^Sequence item without -/, ALIGNED],
  [/^Missing space after :/, COLON],
  [/^Missing ,/, COMMA],
  [/^Block collections are not allowed within flow/, `${COMMA}, or text with a colon in it needs quotation marks`],
  [/^Unexpected (?:,|empty item) in/, 'there is nothing before this comma'],
  [
    /^Unexpected \S+ at node end/,
    `there is more after the closing quotation mark: put apostrophes around all of it, as in '"two words" chosen'`,
  ],
  [/^Plain value cannot start with .*?(\S)$/, 'text that begins with $1 needs quotation marks around it'],
  [/^Unresolved tag: (.*)$/, 'text that begins with ! needs quotation marks around it: $1'],
  [
    /^Invalid escape sequence (.*)$/,
    '$1 is not an escape sequence: for a backslash write two, or put apostrophes around the text',
  ],
  [/^Comments must be separated/, 'a comment needs a space before its #'],
  [/^Source contains multiple documents/, '"---" begins a second document: a file holds one scenario'],
];

/** Messages about unclosed quotes and brackets, which the parser reports at the end of the file. */
const unclosed: readonly (readonly [RegExp, string])[] = [
  [/^Missing closing (["'])quote/, 'the text that begins here has no closing $1'],
  [/^Flow (?:map|sequence) .*(\S)$/, 'what begins here has no closing $1'],
];

export function yamlProblem(
  { message, pos: [offset] }: YAMLError,
  document: Document.Parsed,
  text: string,
): YamlProblem {
  const line = text.lastIndexOf('\n', offset - 1) + 1;
  const [indentation] = /^[ \t]*/.exec(text.slice(line, line + 1000))!;
  if (indentation.includes('\t')) return { offset, message: 'a tab indents this line: use spaces' };
  if (message.startsWith('Nested mappings') && !/:(?:\s|$)/.test(text.slice(offset).split('\n', 1)[0]!)) {
    return { offset, message: 'the next line is indented as if it belonged to this one' };
  }
  const opened = meaningOf(message, unclosed);
  if (opened !== null) {
    const start = openedBefore(document, offset);
    const hidesEnd = /^[[{].* #.*[\]}]/.test(text.slice(start, start + 1000));
    const hint = hidesEnd ? '. A # starts a comment: put text with one in quotation marks' : '';
    return { offset: start, message: opened + hint };
  }
  return { offset, message: meaningOf(message, meanings) ?? message.slice(0, 1).toLowerCase() + message.slice(1) };
}

function meaningOf(message: string, known: typeof meanings): string | null {
  const found = known.find(([form]) => form.test(message));
  return found === undefined ? null : message.replace(new RegExp(`${found[0].source}.*`, 's'), found[1]);
}

function openedBefore(document: Document.Parsed, offset: number): number {
  let last = 0;
  visit(document, {
    Node: (_key, node) => {
      const opens = isCollection(node) ? node.flow === true : isScalar(node) && node.type?.startsWith('QUOTE') === true;
      if (opens && node.range != null && node.range[0] < offset && node.range[2] >= offset)
        last = Math.max(last, node.range[0]);
    },
  });
  return last === 0 ? offset : last;
}
