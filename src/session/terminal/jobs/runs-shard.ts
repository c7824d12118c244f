/** The shard format of `sweep` and `compare --seeds`. It lists every run, because quartiles cannot be merged. */
import * as z from 'zod';
import { hashOf } from '#session/jobs/job-journal.ts';
import manifest from '#package.json' with { type: 'json' };
import { UsageError } from '../options/values.ts';
import type { Shard } from './options.ts';
import type { ShardFormat } from './shards.ts';

/** The last engine whose release ignored a sweep's expectations. */
const ENGINE_UNJUDGED = 11;

const PROGRAM = /^Synod \S+ with engine (\d+)$/;

const fileSchema = z.object({
  type: z.literal('shard'),
  command: z.string(),
  program: z.string().regex(PROGRAM),
  shard: z.object({ index: z.int(), of: z.int() }),
  complete: z.boolean(),
  job: z.record(z.string(), z.unknown()),
  results: z.array(z.unknown()),
  checksum: z.string(),
});

interface RunsShard<Job, Result> {
  readonly shard: Shard;
  readonly complete: boolean;
  readonly job: Job;
  readonly results: readonly Result[];
}

const checksumOf = ({ shard, complete, job, results }: RunsShard<unknown, unknown>): string =>
  hashOf(JSON.stringify([shard, complete, job, results]));

export function runsShardJson(command: string, engine: number, content: RunsShard<unknown, unknown>): string {
  const program = `Synod ${manifest.version} with engine ${engine}`;
  return `${JSON.stringify({ type: 'shard', command, program, ...content, checksum: checksumOf(content) })}\n`;
}

export function runsShardFormat<Job, Result>(command: string): ShardFormat<RunsShard<Job, Result>> {
  return {
    command,
    parse(json, name) {
      const { data } = fileSchema.safeParse(json);
      if (data?.command !== command)
        throw new UsageError(`${name} is not the whole output of synod ${command} --shard I/N --json`);
      if (data.checksum !== checksumOf(data))
        throw new UsageError(`${name} was changed or damaged. Run that shard again`);
      // Warnings can name the scenario's file, and do not affect results.
      const { seed, seeds, warnings: _, ...settings } = data.job;
      const engine = Number(PROGRAM.exec(data.program)![1]);
      // A sweep that an earlier version began has expectations only in the shards that were played since.
      if (engine <= ENGINE_UNJUDGED) delete settings.expected;
      return {
        engine,
        job: { seed, 'number of seeds': seeds, 'settings or another scenario': settings },
        shard: data.shard,
        complete: data.complete,
        // The checksum shows that Synod wrote these values.
        content: data as unknown as RunsShard<Job, Result>,
      };
    },
  };
}
