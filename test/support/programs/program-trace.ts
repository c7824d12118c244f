/** Plays scenarios against programs. */
import type { RunHeader } from '#cluster/setup/run.ts';
import { driveResultOf } from '#session/terminal/drive/inline.ts';
import { exitCodeFor } from '#session/launch/exit-codes.ts';
import { endingOf } from '#session/terminal/run/conclude.ts';
import { RunReport } from '#session/terminal/run/report.ts';
import type { Programs } from '#protocols/kit/programs.ts';
import type { Expected } from '#scenario/expectations/expect.ts';
import { parseScenario } from '#scenario/parse.ts';
import { scenarioRun } from '#scenario/start.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import type { MemoryProgram } from './memory-programs.ts';

export function startFor(text: string, instances?: number) {
  return scenarioRun(parseScenario(text, 't.yaml', './node'), 1, { command: './node', mode: 'lock-step', instances });
}

export function playProgram(
  { header, until, expected = null }: { header: RunHeader; until: number | null; expected?: Expected | null },
  programs: Programs,
  demands = {},
) {
  const cluster = new InlineCluster(header, { programs, observe: true });
  const start = cluster.scheduler.log.mark();
  cluster.runUntil(until ?? 1);
  const report = new RunReport(header, { title: '', json: true, only: [], expected, demands, write: () => {} });
  report.events(cluster.scheduler.log.since(start)!);
  const ending = endingOf(report, driveResultOf(cluster), {});
  const conclusion = report.end(ending);
  return { steps: [], ...report.summary(ending, conclusion), exitCode: exitCodeFor(conclusion), cluster };
}

/**
 * A single-decree Paxos whose types say nothing, and whose ballots are plain numbers that begin at 100 and favour n1.
 * @param needed the number of promises that a proposer waits for
 * @param isListed whether the labels write a ballot as its round and node
 */
export function wrappedPaxos({ ownValue = false, needed = 0, isListed = false } = {}): MemoryProgram {
  return (io, { body: { node_id: self, node_ids: all, lockstep } }) => {
    const disk = { round: 0, promised: 0, vote: null, ...lockstep.stored };
    const majority = (all.length >> 1) + 1;
    const spelled = (ballot) => (isListed ? [Math.floor(ballot / 100), `n${10 - (ballot % 100)}`] : ballot);
    let [wanted, ballot, promises, votes] = [null, 0, new Map(), []];
    function send(receivers, is, fields): void {
      const vote = fields.vote && { ...fields.vote, ballot: spelled(fields.vote.ballot) };
      const paxos = [{ is, ...fields, ballot: spelled(fields.ballot), vote }];
      io.send('synod', { type: 'save', records: disk });
      for (const dest of receivers) io.raw(JSON.stringify({ dest, body: { type: 'rpc', is, ...fields }, paxos }));
    }
    return ({ src, body }) => {
      if (body.type !== 'rpc') {
        [wanted, ballot, promises] = [body.value ?? wanted, 100 * ++disk.round + 9 - all.indexOf(self), new Map()];
        io.send('synod', { type: 'set_timer', name: 'again', after: 5000 });
        send(all, 'prepare', { ballot });
      } else if (body.is === 'promise') {
        if (body.ballot !== ballot || promises.has(src) || promises.set(src, body.vote).size !== (needed || majority))
          return;
        const [highest] = [...promises.values()].filter(Boolean).sort((a, b) => b.ballot - a.ballot);
        send(all, 'accept', { ballot, value: (!ownValue && highest?.value) || wanted });
      } else if (body.is === 'accepted') {
        votes = [...votes, body.ballot];
        if (votes.filter((one) => one === body.ballot).length === majority)
          io.send('synod', { type: 'report', learned: { value: body.value } });
      } else if (body.ballot >= disk.promised) {
        disk.promised = body.ballot;
        if (body.is === 'prepare') send([src], 'promise', { ballot: body.ballot, vote: disk.vote });
        else send(all, 'accepted', (disk.vote = { ballot: body.ballot, value: body.value }));
      }
    };
  };
}
