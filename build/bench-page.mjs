// Writes the figures of one bench run into the manual. A table stands between `<!-- measured: BENCH -->` and
// `<!-- end -->`; a regular expression after the name picks rows by their metric. Rows with a `text` become sentences.

/** @typedef {import('../test/bench/row.ts').BenchRow} Row */

const PART = /^(<!-- measured: (\S+)(?: (.+))? -->\n)[\s\S]*?^(<!-- end -->)$/gm;
// This part says where and when the run was made.
const RUN = 'run';

/**
 * The benches whose figures a page shows.
 * @param {string} page
 * @returns {string[]}
 */
export function benchesOf(page) {
  return [...new Set([...page.matchAll(PART)].map((part) => part[2]))].filter((name) => name !== RUN);
}

/**
 * The page with new figures.
 * @param {string} page
 * @param {Row[]} rows
 * @param {string} about the commit and the machine
 * @throws {Error} if a table would be empty
 */
export function withFigures(page, rows, about) {
  return page.replace(PART, (_part, begin, name, pattern, end) => {
    if (name === RUN) return `${begin}\n${about}\n\n${end}`;
    const picked = rows.filter(({ bench, metric }) => bench === name && new RegExp(pattern ?? '').test(metric));
    if (picked.length === 0) throw new Error(`nothing was measured for ${begin.trim()}`);
    const body = picked.every(({ text }) => text) ? picked.map(({ text }) => text).join('\n') : table(picked);
    return `${begin}\n${body}\n\n${end}`;
  });
}

/** @param {Row[]} rows */
function table(rows) {
  const lines = [
    ['Measured', 'Value', rows.some((row) => row.isBaseline) ? 'Baseline' : 'Reference', 'Ratio'],
    ['---', '---', '---', '---'],
    ...rows.map((row) => [row.metric, `${figure(row.value)} ${row.unit}`.trim(), figure(row.reference), figure(row.ratio)]),
  ];
  const isUsed = (_cell, column) => lines.slice(2).some((cells) => cells[column] !== '');
  return lines.map((cells) => `| ${cells.filter(isUsed).join(' | ')} |`).join('\n');
}

/**
 * Counts are exact; measurements get three digits.
 * @param {number | undefined} value
 */
function figure(value) {
  return value?.toLocaleString('en-US', Number.isInteger(value) ? {} : { maximumSignificantDigits: 3 }) ?? '';
}
