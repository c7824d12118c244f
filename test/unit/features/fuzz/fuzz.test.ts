import { describe, expect, it } from 'vitest';
import type { Command } from '#cluster/commands/commands.ts';
import { runFileText } from '#cluster/run-file/run-file.ts';
import { executing } from '#features/fuzz/execute.ts';
import { fuzzJob } from '#features/fuzz/fuzz-job.ts';
import { sampleFuzzRun } from '#features/fuzz/fuzz-run.ts';
import { EVENTS, HISTORIES, LIVE, RUNS, UNKNOWN } from '#features/fuzz/tally.ts';
import type { FuzzRequest } from '#features/fuzz/job.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { finish, replayTo } from '#cluster/inline/replay.ts';
import { CLIENT_FIRST, type NodeId } from '#protocols/kit/protocol.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { disasterOf, fuzzable } from '#protocols/proofs.ts';
import { openRunFile } from '#scenario/run-file.ts';
import { eventsOf } from '#test/support/events.ts';
import { count, runJobInline } from '#test/support/jobs.ts';
import { outcome, played, runOf } from '#test/support/scenarios.ts';
import { breadth } from '#test/support/breadth.ts';
import { SLOW } from '#test/support/tiers.ts';

function request(some: Partial<FuzzRequest>): FuzzRequest {
  return { type: 'fuzz', protocol: 'paxos', mutant: null, runs: 100, seed: 1, shrink: true, ...some };
}

describe('fuzz runs', () => {
  it.each(['paxos', 'multipaxos'])('fuzz runs are the same from the same seed (%s)', (protocol) => {
    const [a, b] = [1, 2].map(() => sampleFuzzRun({ protocol, mutant: null }, 7));
    expect(a).toEqual(b);
    expect(sampleFuzzRun({ protocol, mutant: null }, 8)).not.toEqual(a);
    expect(finish(executing(a!)).end).toEqual(finish(executing(b!)).end);
  });

  it('fuzz runs are all different from each other', () => {
    const runs = Array.from({ length: 100 }, (_, seed) => sampleFuzzRun({ protocol: 'paxos', mutant: null }, seed));
    expect(new Set(runs.map((run) => JSON.stringify({ ...run, header: { ...run.header, seed: 0 } }))).size).toBe(100);
    expect(new Set(runs.map(({ header }) => header.nodes.length)).size).toBeGreaterThan(4);
  });

  it('fuzz runs have the requested number of servers', () => {
    const { header } = sampleFuzzRun({ protocol: 'multipaxos', mutant: null, nodes: 4 }, 1);
    expect(header.nodes).toEqual([1, 2, 3, 4]);
  });

  it('fuzz runs require no liveness without backoff, since two proposers can duel forever', () => {
    const runs = Array.from({ length: 100 }, (_, seed) => sampleFuzzRun({ protocol: 'paxos', mutant: null }, seed));
    const dueling = runs.filter(({ header }) => !(header.config as { backoff: boolean }).backoff);
    expect(dueling.length).toBeGreaterThan(5);
    expect(dueling.every(({ liveness }) => liveness === null)).toBe(true);
  });

  it('fuzz runs are refused for an unknown protocol', () => {
    const viewstamped = { protocol: 'viewstamped', mutant: null };
    expect(() => sampleFuzzRun(viewstamped, 1)).toThrow(
      `protocol: viewstamped cannot be fuzzed; ${fuzzable.join(', ')} can`,
    );
  });

  it.each(['paxos', 'multipaxos'])(
    'fuzz runs set exactly the timers that the protocol lists (%s)',
    SLOW,
    (protocol) => {
      const { timers } = protocolNamed(protocol);
      const set = new Map<string, NodeId>();
      for (let seed = 1; seed <= 25; seed++) {
        for (const event of finish(executing(sampleFuzzRun({ protocol, mutant: null }, seed))).events()) {
          if (event.type === 'setTimer') set.set(event.name, event.node);
        }
      }
      expect([...set].filter(([name, node]) => !timers(node, 10_000).includes(name))).toEqual([]);
      expect([1, CLIENT_FIRST].flatMap((node) => timers(node, 1)).filter((name) => !set.has(name))).toEqual([]);
    },
  );

  it.each(['paxos', 'multipaxos'])(
    'fuzz runs sometimes heal fully and sometimes leave links cut in one direction (%s)',
    (protocol) => {
      const healed = Array.from({ length: 100 }, (_, seed) => sampleFuzzRun({ protocol, mutant: null }, seed)).flatMap(
        ({ header, liveness }) => {
          const commands = (header.script ?? []).flatMap((one) =>
            'at' in one && one.at === liveness?.at ? [one.command] : [],
          );
          return commands.length === 0 ? [] : [commands.find(({ type }) => type === 'cut')];
        },
      );
      const isOneWay = (command: Command | undefined): boolean => {
        if (command?.type !== 'cut') return false;
        return command.links.some(
          ({ from, to }) => !command.links.some((other) => other.from === to && other.to === from),
        );
      };
      expect(healed.filter(isOneWay).length).toBeGreaterThan(5);
      expect(healed.filter((cut) => cut === undefined).length).toBeGreaterThan(20);
    },
  );
});

describe('fuzzing a correct protocol', () => {
  it.each([
    ['paxos', breadth(60, 250)],
    ['multipaxos', breadth(40, 150)],
  ])('%s: no check fails in %i runs, and requests complete after healing', SLOW, (protocol, runs) => {
    const { findings, result } = runJobInline(fuzzJob(request({ protocol, runs })));
    expect(findings).toEqual([]);
    expect(result.complete).toBe(true);
    expect(result.sometimes.filter(({ seen }) => !seen)).toEqual([]);
    expect(count(result, RUNS)).toBe(runs);
    expect(count(result, EVENTS)).toBeGreaterThan(100 * runs);
    expect(count(result, LIVE)).toBeGreaterThan(0.6 * runs);
    if (protocol === 'multipaxos') expect(count(result, HISTORIES)).toBeGreaterThan(0.8 * runs);
    expect(count(result, UNKNOWN)).toBeLessThan(0.02 * runs);
  });
});

describe('fuzzing a mutant', () => {
  const { findings } = runJobInline(fuzzJob(request({ mutant: 'accept-without-ballot-check', runs: 30 })));
  const finding = findings[0]!;

  it('fuzzing a mutant reports one finding per violated check', () => {
    expect(finding.violation.check).toBe('P1a');
    expect(finding.seed).toBeGreaterThan(0);
    expect(findings.map(({ violation }) => violation.check)).toEqual([
      ...new Set(findings.map(({ violation }) => violation.check)),
    ]);
  });

  it('fuzzing a mutant shrinks the failing run', () => {
    const { size, before } = finding;
    expect(size.nodes).toBeLessThanOrEqual(3);
    expect(size.commands).toBeLessThan(before!.commands);
    expect(size.packets).toBeLessThan(before!.packets);
    expect(size.events).toBeLessThanOrEqual(before!.events);
    expect(finding.run.header.network.loss).toEqual({ probability: 0 });
  });

  it('fuzzing a mutant gives a run file that opens and ends right after the violation', () => {
    const { run, end } = finding;
    const text = runFileText({ title: 'Found', app: '0.1.0', run, end, digest: null, marks: [], expect: null });
    const opened = openRunFile(text, 'found.synod');
    expect(opened.readOnly).toBe('');
    const cluster = new InlineCluster(opened.run.header);
    expect(finish(replayTo(cluster, opened.run.journal, opened.end))).toBe(null);
    const last = eventsOf(cluster.scheduler.log).at(-1)!;
    expect(last).toMatchObject({ type: 'violation', seq: end.seq - 1 });
    expect(cluster.scheduler.violations[0]).toMatchObject(finding.violation);
  });

  it('fuzzing a mutant gives a scenario that expects the violation', () => {
    const scenario = runOf(finding.scenario!);
    expect(scenario.header.mutant).toBe('accept-without-ballot-check');
    expect(outcome(scenario, played(scenario))).toMatchObject([{ text: 'P1a violated', state: 'met' }]);
  });

  it('fuzzing a mutant reports the original run when shrinking is off', SLOW, () => {
    const [raw] = runJobInline(
      fuzzJob(request({ mutant: 'accept-without-ballot-check', runs: 30, shrink: false })),
    ).findings;
    expect(raw).toMatchObject({ seed: finding.seed, before: null, size: finding.before });
  });

  it('fuzzing a mutant finds a stale read that only the client history reveals', () => {
    const rare = request({ protocol: 'multipaxos', mutant: 'stale-leader-read', seed: 188, runs: 1, shrink: false });
    const [stale] = runJobInline(fuzzJob(rare)).findings;
    expect(stale!.violation.check).toBe('Linearizability');
    const scenario = runOf(stale!.scenario!);
    expect(outcome(scenario, played(scenario))).toMatchObject([{ text: 'Linearizability violated', state: 'met' }]);
  });
});

describe("fuzzing for a protocol's main safety property", () => {
  it.each([
    ['paxos', 'accept-without-ballot-check', 'Agreement', 1],
    ['raft', 'logs-not-compared', 'StateMachineSafety', 6],
    ['twophase', 'no-taken-for-yes', 'Atomicity', 6],
  ])(
    'fuzzing for the main safety property skips other violations and shrinks the finding: %s',
    SLOW,
    (protocol, mutant, disaster, seed) => {
      expect(disasterOf(protocol)).toBe(disaster);
      const { findings } = runJobInline(fuzzJob(request({ protocol, mutant, seed, runs: 1, only: [disaster] })));
      expect(findings.map(({ violation }) => violation.check)).toEqual([disaster]);
      expect(findings[0]!.size.events).toBeLessThanOrEqual(findings[0]!.before!.events);
    },
  );
});

describe('a harmless mutant', () => {
  it.each(['legal-flexible-quorums', 'disk-read-backwards'])('a harmless mutant is not flagged: %s', SLOW, (mutant) => {
    expect(runJobInline(fuzzJob(request({ mutant, runs: 60 }))).findings).toEqual([]);
  });
});
