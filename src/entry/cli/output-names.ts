import { extname } from 'node:path';
import type { CliRequest, OutKind, Subcommand } from '#session/terminal/subcommand.ts';
import { formatOf } from './export/options.ts';

const UNSUPPORTED = /\.(?:png|jpe?g|gif|webp|pdf|mp4|xlsx?|md|ya?ml)$/i;

/**
 * Warns about file extensions that do not match the output format. These are not errors, as scripts may use any name.
 */
export function extensionWarnings(command: Subcommand, { svg = null, out = null }: CliRequest): string[] {
  const warnings = [];
  if (svg !== null && namesFormat(svg) && !/\.svg$/i.test(svg))
    warnings.push(`--svg writes SVG, whatever the extension of ${svg}. Use a name that ends in .svg.`);
  const warning = command.out !== undefined && out !== null ? outWarning(command.out, out) : null;
  return warning === null ? warnings : [...warnings, warning];
}

function namesFormat(path: string): boolean {
  return formatOf(extname(path)) !== undefined || UNSUPPORTED.test(path);
}

function outWarning(kind: OutKind, out: string): string | null {
  if (kind === 'document') return null;
  if (kind === 'text')
    return /\.(?:xlsx?|pdf|docx?)$/i.test(out) ? `--out writes plain text, whatever the extension of ${out}.` : null;
  const format = formatOf(extname(out));
  const typed = /^[\w./-]+$/.test(out) ? out : `"${out}"`;
  if (kind === 'run') {
    if (!namesFormat(out)) return null;
    const advice =
      format === undefined
        ? 'Use a name that ends in .synod; synod export converts it.'
        : `For that format: synod run … --out - | synod export - --out ${typed}`;
    return `--out saves a run file, whatever the extension of ${out}. ${advice}`;
  }
  if (!namesFormat(out) && !/\.(?:json|synod)$/i.test(out)) return null;
  const warning = `--out takes ${out} as a folder, not a file.`;
  if (/\.jsonl?$/i.test(out))
    return `${warning} For the result as JSON, move that folder away and use --json > ${typed}`;
  if (format === 'csv' && kind.suggests?.includes(format))
    return `${warning} For the table, move that folder away and use --csv > ${typed}`;
  if (format === 'svg' && kind.suggests?.includes(format))
    return `${warning} For the picture, move that folder away and use --svg ${typed}`;
  return `${warning} Look inside it for what was saved.`;
}
