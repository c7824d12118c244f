/** Writes CSV: fields are quoted as in RFC 4180, and lines end with a line feed. */
type CsvField = string | number | boolean;

export function csvOf(rows: readonly (readonly CsvField[])[], separator = ','): string {
  return rows.map((row) => `${row.map(fieldOf).join(separator)}\n`).join('');
}

function fieldOf(value: CsvField): string {
  if (typeof value !== 'string') return String(value);
  // The apostrophe keeps a spreadsheet from evaluating the text as a formula.
  const text = /^\s*[=+\-@]/.test(value) ? `'${value}` : value;
  return /[",\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}
