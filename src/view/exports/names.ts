export const exportFormats = [
  'jsonl',
  'csv',
  'shiviz',
  'mermaid',
  'plantuml',
  'svg',
  'animation',
  'handout',
  'results-csv',
  'results-markdown',
] as const;
export type ExportFormat = (typeof exportFormats)[number];

export interface ExportResult {
  /** The file name. */
  readonly name: string;
  /** Warnings about omitted content, or content that the importing tool may reject. */
  readonly warnings: readonly string[];
}
