/** Warns about valid YAML that probably differs from what its author meant. Parsing is unaffected. */
import { isScalar, isSeq, visit, type Document, type Scalar } from 'yaml';
import { itemShapes, takesNumber, visitValues } from './shapes.ts';
import { isFreeText } from './shorthands.ts';
import { TEXT_FIELDS } from './source-text.ts';

interface YamlWarning {
  /** A character offset in the text. */
  readonly offset: number;
  readonly message: string;
}

/** Matches `#3`, `#tag` or `# 3` after a value, unlike an ordinary comment, which has a space and then words. */
const CUT_OFF = /[ \t](#(?:[\p{L}\p{N}].{0,40}| \d+(?::.{0,40}|$)))/mu;

export function yamlWarnings(document: Document.Parsed, text: string): YamlWarning[] {
  return [...cutOffTexts(document, text), ...splitDecimals(document, text)];
}

/** Finds text cut off by an unintended comment: in `title: Lab #3`, the title is "Lab". */
function cutOffTexts({ contents }: Document.Parsed, text: string): YamlWarning[] {
  const found: YamlWarning[] = [];
  if (!CUT_OFF.test(text)) return found;
  const following = new RegExp(`[ \\t]*${CUT_OFF.source}`, 'muy');
  visitValues(contents, (node, own, field) => {
    if (!isScalar(node) || node.type !== 'PLAIN' || node.value === null) return node;
    following.lastIndex = node.range![1];
    const comment = following.exec(text)?.[1]!.trim();
    if (comment === undefined) return node;
    const shapes = [...own, ...itemShapes(own)];
    const isProse = !takesNumber(shapes) && shapes.some((shape) => isFreeText(shape) && shape.maxLength !== undefined);
    if (isProse || [...TEXT_FIELDS, 'name'].includes(field))
      found.push({
        offset: node.range![1],
        message: `${JSON.stringify(comment)} was read as a comment, so it is not part of "${field}": put the whole text in quotation marks to keep it`,
      });
    return node;
  });
  return found;
}

/**
 * Finds decimal commas that split a list item, as in `[0,5 %, 1 %]`. Only lists with spaces after their other commas
 * are reported.
 */
function splitDecimals(document: Document.Parsed, text: string): YamlWarning[] {
  const found: YamlWarning[] = [];
  const sweep = document.get('sweep', true);
  if (sweep === undefined) return found;
  visit(sweep as Scalar, (_key, node) => {
    if (!isSeq(node) || node.flow !== true || !node.items.every(isScalar)) return;
    const list = text.slice(node.range![0], node.range![1]);
    const [, whole, fraction] = /[[\s](\d+),(\d[^,\]]*)/.exec(list) ?? [];
    if (whole === undefined || !/,\s/.test(list) || /["']/.test(list)) return;
    found.push({
      offset: node.range![0],
      message: `${whole},${fraction} was read as two values: write ${whole}.${fraction} for one, or put a space after the comma`,
    });
  });
  return found;
}
