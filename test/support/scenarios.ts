import { InlineCluster } from '#cluster/inline/inline.ts';
import { libraryFile, libraryText } from '#scenario/library.ts';
import { ExpectationJudge } from '#scenario/expectations/expect.ts';
import { parseScenario } from '#scenario/parse.ts';
import { scenarioRun, type ScenarioRun } from '#scenario/start.ts';
import type { ExpectationState } from '#cluster/replay/timeline.ts';
import { eventsOf } from './events.ts';

export function runOf(text: string, name = 'test.yaml'): ScenarioRun {
  return scenarioRun(parseScenario(text, name), 1);
}

export function libraryRun(name: string): ScenarioRun {
  return runOf(libraryText(name), libraryFile(name));
}

export function played({ header, until }: ScenarioRun): InlineCluster {
  const cluster = new InlineCluster(header);
  cluster.runUntil(until!);
  return cluster;
}

export function outcome({ expected }: Pick<ScenarioRun, 'expected'>, cluster: InlineCluster): ExpectationState[] {
  const judge = new ExpectationJudge(expected!, cluster.scheduler.protocol);
  for (const event of eventsOf(cluster.scheduler.log)) judge.take(event);
  judge.end(cluster.now);
  return judge.states();
}

/** Plays a scenario and returns the expectations that were not met, as written. */
export function unmet(run: ScenarioRun): string[] {
  return outcome(run, played(run))
    .filter(({ state }) => state !== 'met')
    .map(({ text }) => text);
}
