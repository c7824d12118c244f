/** Writes a practice set as one HTML page to print: the questions, or the answer key. */
import { givenKitOf } from '#cluster/setup/given.ts';
import type { GivenState } from '#protocols/kit/given.ts';
import type { Rank } from '#protocols/kit/votes/rank.ts';
import { escaped } from '#view/picture/svg.ts';
import { faceOf, protocolNamed } from '#protocols/kits.ts';
import { hashText } from '#util/random.ts';
import type { PreparedPractice } from './prepare.ts';
import type { SetQuestion } from './set.ts';

export const sheetParts = ['questions', 'key'] as const;
export type SheetPart = (typeof sheetParts)[number];

const LETTERS = 'abcd';
/** Light, so that the text in a box stays legible in a black and white print. */
const TINTS = ['#d7e6fb', '#fde3c0', '#d3efd6', '#f8d5df', '#e3dbf6', '#fbf3b9', '#cdeeee', '#e8dccf', '#e2e2e2'];

const STYLE = `
@page { margin: 16mm; @bottom-center { content: 'Page ' counter(page) ' of ' counter(pages); font: 9pt system-ui, sans-serif; } }
body { max-width: 180mm; margin: 0 auto; color: #111; background: #fff; font: 10.5pt/1.35 system-ui, sans-serif; }
@media screen { body { padding: 12mm; } }
header { display: flex; flex-wrap: wrap; justify-content: space-between; align-items: baseline; gap: 2mm 6mm; }
h1 { margin: 0; font-size: 15pt; }
h2 { margin: 0; font-size: inherit; }
p { margin: 0 0 2mm; }
header + p { margin: 2mm 0 4mm; }
.question, .answer { display: grid; grid-template-columns: 8mm 1fr; break-inside: avoid; }
.question { padding: 3.5mm 0; border-top: 1px solid #bbb; }
.answer { padding: 1.5mm 0; font-size: 9.5pt; }
.answer p { margin: 0; }
.answer .wrong { color: #444; }
.body { display: grid; grid-template-columns: 1fr minmax(min-content, 58mm); gap: 6mm; align-items: center; }
table { justify-self: start; border-collapse: separate; border-spacing: 2px; font-variant-numeric: tabular-nums; }
th, td { padding: 0 2mm; text-align: center; }
thead th { color: #444; font-size: 8.5pt; font-weight: 400; }
td.box { min-width: 5mm; height: 5.5mm; border: 1px solid #333; border-radius: 3px; white-space: nowrap; print-color-adjust: exact; -webkit-print-color-adjust: exact; }
td.box small { margin-left: 1.5mm; font-size: 8.5pt; }
ol { margin: 0; padding: 0; list-style: none; }
li { margin: 1.5mm 0; }
li::before { content: ''; display: inline-block; width: 3mm; height: 3mm; margin-right: 2mm; border: 1px solid #111; }
.answer .history { margin-left: 4mm; }
`;

export function sheetOf({ set, steps }: PreparedPractice, part: SheetPart): string {
  // The seed would let students generate the key, so only the key shows it. Browsers print the title on every page.
  const title = `${escaped(protocolNamed(set.protocol).title)} practice`;
  const articles = set.questions.map((question, i) => questionHtml(question, i + 1, set.protocol)).join('\n');
  // Matches a printed sheet to its key. It hashes the questions, so it reveals nothing about the seed that they do not.
  const code = `<span>Sheet ${hashText(articles).slice(0, 6).toUpperCase()}</span>`;
  const questions = `<main>
<header><h1>${title}</h1>${code}<span>Name: ______________________________</span></header>
<p>Tick one answer for each question. ${escaped(set.rules)}</p>
${articles}
</main>
`;
  const focus = set.focus === undefined ? '' : ` --focus ${set.focus}`;
  const key = `<section class="key">
<header><h1>Answer key: ${escaped(set.title)}</h1>${code}</header>
<p>To see the cluster play each answer: <code>synod practice ${set.protocol} --seed ${set.seed} --questions ${set.questions.length}${focus} --out set.yaml</code>, then <code>synod app set.yaml</code>.</p>
${set.questions.map((question, i) => answerHtml(question, i + 1, steps[i]!.history)).join('\n')}
</section>
`;
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${title}</title>
<style>${STYLE}</style>
</head>
<body>
${part === 'key' ? key : questions}</body>
</html>
`;
}

function questionHtml({ say, given, options }: SetQuestion, number: number, protocol: string): string {
  const items = options.map(({ text }, i) => `<li>(${LETTERS[i]}) ${escaped(text)}</li>`);
  return `<article class="question"><h2>${number}.</h2><div><p>${escaped(say)}</p>
<div class="body">${stateHtml(given, protocol)}<ol>${items.join('')}</ol></div></div></article>`;
}

function answerHtml({ options, explain }: SetQuestion, number: number, history: readonly string[]): string {
  const steps = history.map((step) => `<p class="history">${escaped(step)}</p>`);
  const right = options.findIndex((option) => !('why' in option));
  const wrong = options.flatMap((option, i) =>
    'why' in option ? `<p class="wrong">Not (${LETTERS[i]}): ${escaped(option.why)}</p>` : [],
  );
  return `<article class="answer"><h2>${number}.</h2><div>
<p><b>(${LETTERS[right]}) ${escaped(options[right]!.text)}.</b> ${escaped(explain)}</p>${[...steps, ...wrong].join('')}</div></article>`;
}

/** Draws a row for each server, with the columns and boxes of the editor of given states. */
function stateHtml(given: GivenState, protocol: string): string {
  const { form } = givenKitOf(protocol)!;
  const face = faceOf({ name: protocol });
  const rows = Object.entries(given).map(([name, server]) => {
    const fields = form.toRow(server);
    return { name, fields, cells: form.cells(fields) };
  });
  const wide = form.columns.find(({ isWide }) => isWide)!;
  // The boxes show the wide field and its parts. An empty column tells the student nothing.
  const columns = [...form.columns.entries()].filter(
    ([at, { field }]) =>
      field.split('.')[0] !== wide.field.split('.')[0] && rows.some(({ fields }) => fields[at] !== ''),
  );
  const length = Math.max(...rows.map(({ cells }) => cells.length));
  const slots = Array.from({ length }, (_, at) => at);
  const ranks = [
    ...new Set(rows.flatMap(({ cells }) => cells.flatMap(({ rank }) => (rank ? face.rank(rank).text : [])))),
  ].sort();

  function boxHtml(cell: { readonly text: string; readonly rank: Rank | null } | undefined): string {
    if (cell?.rank == null) return '<td></td>';
    const rank = face.rank(cell.rank).text;
    const note = rank === cell.text ? '' : `<small>${escaped(rank)}</small>`;
    return `<td class="box" style="background:${TINTS[ranks.indexOf(rank) % TINTS.length]}">${escaped(cell.text)}${note}</td>`;
  }
  const hasLog = protocolNamed(protocol).clients > 0;
  const heads = [
    ...columns.map(([, { title }]) => title),
    ...slots.map((at) => (hasLog ? String(at + 1) : 'Accepted')),
  ];
  const body = rows.map(({ name, fields, cells }) => {
    const texts = columns.map(([at]) => `<td>${escaped(fields[at] === 'none' ? '–' : fields[at]! || '–')}</td>`);
    return `<tr><th scope="row">${escaped(name)}</th>${texts.join('')}${slots.map((at) => boxHtml(cells[at])).join('')}</tr>`;
  });
  const head = heads.map((text) => `<th scope="col">${escaped(text)}</th>`).join('');
  return `<table><thead><tr><td></td>${head}</tr></thead><tbody>${body.join('')}</tbody></table>`;
}
