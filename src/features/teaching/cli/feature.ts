import type { CliFeature } from '#session/terminal/feature.ts';
import { subcommand } from '#session/terminal/subcommand.ts';
import { practiceCommand } from './practice/options.ts';
import { gradeCommand } from './grade/options.ts';

export const teaching = {
  commands: [
    subcommand(practiceCommand, {
      out: 'document',
      writes: 'practice',
      run: async (request) => (await import('./practice/practice.ts')).practice(request),
    }),
    subcommand(gradeCommand, {
      out: 'text',
      writes: 'grades',
      givesVerdict: true,
      run: async (request) => (await import('./grade/grade.ts')).grade(request),
    }),
  ],
  loadRunParts: async () => (await import('./run-parts.ts')).runParts,
  loadReader: async () => (await import('../window/reader.ts')).exerciseReader,
} satisfies CliFeature;
