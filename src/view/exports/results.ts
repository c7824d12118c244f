import { periodsOf } from '#cluster/results/account.ts';
import { periodsCsv, periodsMarkdown } from '#cluster/results/period-table.ts';
import { ServiceLog } from '#cluster/results/service-log.ts';
import { applyEvent, forkWorld } from '#cluster/world/world.ts';
import { logGroups, type LogRow } from '../text/log.ts';
import type { Exporter } from './format.ts';

export const resultsCsv = results('csv', periodsCsv);
export const resultsMarkdown = results('md', periodsMarkdown);

/** Writes the table of periods. A period that began before the exported range, and reaches into it, stays whole. */
function results(extension: string, tableOf: typeof periodsMarkdown): Exporter {
  return {
    groups: logGroups,
    extension,
    writer({ protocol, from, warn, world: start }) {
      // The log needs the world after each event, and a writer is shown the one before it.
      const world = { ...forkWorld(start), attempts: null };
      const log = new ServiceLog(world);
      function take({ event }: LogRow): string {
        log.take(event, world, applyEvent(world, event));
        return '';
      }
      function foot(until: number): string {
        const periods = periodsOf(world, log.records(), until).filter((one) => one.to > from || one.from >= from);
        const first = periods[0]?.from ?? from;
        if (first < from) warn(`The results begin at ${first / 1e6} s, because a period is counted whole.`);
        return tableOf(periods, protocol);
      }
      return { write: take, skip: take, foot };
    },
  };
}
