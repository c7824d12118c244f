import type { ExportFormat } from './names.ts';
import type { Exporter } from './format.ts';
import { csv, jsonl } from './log-formats.ts';
import { mermaid, plantuml } from './sequence.ts';
import { svg } from './diagram.ts';
import { animation, handout } from './films.ts';
import { resultsCsv, resultsMarkdown } from './results.ts';
import { shiviz } from './shiviz.ts';

export const formats = {
  jsonl,
  csv,
  shiviz,
  mermaid,
  plantuml,
  svg,
  animation,
  handout,
  'results-csv': resultsCsv,
  'results-markdown': resultsMarkdown,
} as const satisfies {
  readonly [name in ExportFormat]: Exporter;
};

export type FormatName = keyof typeof formats;

export const formatNames = Object.keys(formats) as FormatName[];
