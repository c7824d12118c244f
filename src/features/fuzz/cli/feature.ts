import type { CliFeature } from '#session/terminal/feature.ts';
import { RESULTS_FOLDER, subcommand } from '#session/terminal/subcommand.ts';
import { testCommand } from './test/options.ts';
import { fuzzCommand } from './fuzz/options.ts';

export const fuzz = {
  commands: [
    subcommand(testCommand, {
      out: RESULTS_FOLDER,
      givesVerdict: true,
      run: async (request) => (await import('./test/test.ts')).test(request),
    }),
    subcommand(fuzzCommand, {
      out: RESULTS_FOLDER,
      givesVerdict: true,
      async run(request) {
        const command = await import('./fuzz/fuzz.ts');
        if (request.type === 'list-mutants') return command.listMutants(request);
        return request.type === 'fuzz' ? command.fuzz(request) : command.mergeShards(request);
      },
    }),
  ],
} satisfies CliFeature;
