import type { RunFile } from '#cluster/run-file/run-file.ts';
import { nameOf } from '#protocols/kit/protocol.ts';
import { capital } from '#util/format.ts';
import { graphNamed, rowNamed, type AtlasExample } from './atlas.ts';
import { outcomeClasses } from './classes.ts';
import { playTrial, type StartCluster } from './trial.ts';

export function exampleRun(example: AtlasExample, app: string, start: StartCluster): RunFile {
  const row = rowNamed(example.row);
  const { header, commands, at, leader } = playTrial(
    { row, graph: graphNamed(example.graph), seed: example.seed, engine: example.engine },
    start,
  );
  // Unlike the trial, this run has the checks on.
  const cluster = start(header, true);
  for (const one of commands.filter((command) => command.at <= at)) {
    cluster.runUntil(one.at);
    cluster.command(one.command);
  }
  cluster.runUntil(at + 1);
  const { title, meaning } = outcomeClasses.find(({ name }) => name === example.class)!;
  const { digest, marks, seq } = cluster.scheduler.log;
  const cut = commands.find(({ command }) => command.type === 'cut');
  return {
    title: `${row.title}: ${title} (graph ${example.graph}, seed ${example.seed})`,
    app,
    run: cluster.run(),
    end: { at: cluster.now, seq },
    digest,
    marks: [...marks],
    expect: null,
    notes: [
      ...(cut === undefined
        ? []
        : [
            {
              at: cut.at,
              seq: 0,
              text: `The network is cut as in graph ${example.graph} of the atlas. ${nameOf(leader)} leads.`,
            },
          ]),
      { at, seq: 0, text: `${capital(title)}. ${meaning}` },
    ],
  };
}
