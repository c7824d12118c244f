import type { CliFeature } from '#session/terminal/feature.ts';
import { RESULTS_FOLDER, subcommand } from '#session/terminal/subcommand.ts';
import { whyCommand } from './why/options.ts';
import { exploreCommand } from './explore/options.ts';
import { specCommand } from './spec/options.ts';

export const search = {
  commands: [
    subcommand(whyCommand, { run: async (request) => (await import('./why/why.ts')).why(request) }),
    subcommand(exploreCommand, {
      out: RESULTS_FOLDER,
      givesVerdict: true,
      run: async (request) => (await import('./explore/explore.ts')).explore(request),
    }),
    subcommand(specCommand, {
      givesVerdict: true,
      run: async (request) => (await import('./spec/spec.ts')).spec(request),
    }),
  ],
} satisfies CliFeature;
