/** Edits the text of a scenario, lesson or comparison for handing out. All that is played or shown stays as written. */
import { isPair, isSeq, Parser, visit, type CST, type Document, type Scalar } from 'yaml';
import { withoutComment } from '#cluster/step-syntax/words.ts';
import { flawCode } from '#protocols/kit/mutants/hidden-flaw.ts';
import { comparisonIn } from '../comparisons/comparison.ts';
import { isComparison, readScenarioSource, scenarioIn } from '../parse.ts';
import type { Scenario } from '../schema.ts';
import { isBlank } from '../trace/read-step.ts';

interface TextEdit {
  readonly from: number;
  readonly to: number;
  readonly text: string;
}

/**
 * Returns the text without comments, with a hidden flaw's code for its name, and with a challenge's explanation sealed.
 * @throws ScenarioError if the text is not valid.
 */
export function publicText(text: string, name: string): string {
  return readScenarioSource(text, name, (written) => {
    const { document, given } = written;
    // Until the file is read as valid, its text and the names of its fields may still be corrected.
    const read = isComparison(given) ? comparisonIn(written) : scenarioIn(written);
    const spoilers = 'challenge' in read ? spoilerEdits(document, read) : [];
    const comments = [...new Parser().parse(written.text)].flatMap((token) => commentEdits(token, written.text));
    return edited(written.text, [...spoilers, ...stepEdits(document), ...comments]);
  });
}

function spoilerEdits(document: Document, { challenge, mutant }: Scenario): TextEdit[] {
  const { hidden, explanation } = challenge ?? {};
  return [
    ...(hidden === true ? [replacement(document.get('mutant', true) as Scalar, flawCode(mutant!))] : []),
    ...(explanation ? [replacement(document.getIn(['challenge', 'explanation'], true) as Scalar, explanation)] : []),
  ];
}

/** Finds YAML's comments anywhere in a token of its syntax tree. A comment on a line of its own takes the line along. */
function commentEdits(token: unknown, text: string): TextEdit[] {
  if (typeof token !== 'object' || token === null) return [];
  const { type, offset, source } = token as CST.SourceToken;
  if (type !== 'comment') return Object.values(token).flatMap((part) => commentEdits(part, text));
  const lineStart = text.slice(0, offset).lastIndexOf('\n') + 1;
  const kept = text.slice(lineStart, offset).trimEnd();
  return [{ from: lineStart + kept.length, to: offset + source.length + Number(kept === ''), text: '' }];
}

/** Steps have comments and headings of their own, which are text to YAML. */
function stepEdits(document: Document): TextEdit[] {
  const edits: TextEdit[] = [];
  visit(document, {
    Scalar(role, node, path) {
      const field = path.findLast((one) => isPair(one) && /^(?:trace|step)$/.test(String(one.key)));
      if (field === undefined || role === 'key' || typeof node.value !== 'string' || !node.range) return;
      const parent = path.at(-1);
      // YAML reads `P1: prepares 1` as a map, whose value is only the end of a step.
      const isWhole = parent === field || isSeq(parent);
      const rows = node.value.split('\n').filter((row) => !isWhole || row.trim() === '' || !isBlank(row));
      const steps = rows.map(withoutComment).join('\n');
      if (steps !== node.value) edits.push(replacement(node, steps));
    },
  });
  return edits;
}

function replacement({ range, type }: Scalar, value: string): TextEdit {
  // The range of a block includes its last line break.
  return { from: range![0], to: range![1], text: JSON.stringify(value) + (type?.startsWith('BLOCK') ? '\n' : '') };
}

/** An edit that lies inside an earlier one is left out. */
function edited(text: string, edits: readonly TextEdit[]): string {
  let [result, at] = ['', 0];
  for (const edit of edits.toSorted((a, b) => a.from - b.from)) {
    if (edit.from < at) continue;
    result += text.slice(at, edit.from) + edit.text;
    at = edit.to;
  }
  return result + text.slice(at);
}
