import type { CliFeature } from '#session/terminal/feature.ts';
import { subcommand } from '#session/terminal/subcommand.ts';
import { newCommand } from './new/options.ts';

export const programs = {
  commands: [subcommand(newCommand, { run: async (request) => (await import('./new/new.ts')).newProject(request) })],
  loadRunParts: () => import('./run.ts'),
} satisfies CliFeature;
