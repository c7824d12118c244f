// @module-tag slow
/** Checks that the default fuzz plan covers every scenario feature, except those exempted here. */
import { expect, it } from 'vitest';
import type { TimedCommand } from '#cluster/script/scripted.ts';
import { executing } from '#features/fuzz/execute.ts';
import { sampleFuzzRun, type FuzzRun } from '#features/fuzz/fuzz-run.ts';
import { FUZZ_PLAN_DEFAULT, type FuzzPlanName } from '#features/fuzz/job.ts';
import { finish } from '#cluster/inline/replay.ts';
import { unsampledSettings } from '#protocols/kit/config/sample.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { fuzzable } from '#protocols/proofs.ts';
import { commandFeatures, headerFeatures, scenarioFeatures } from '#test/support/random/fuzz-coverage.ts';

const SEEDS_MAX = 400;

/** Maps each reason to the features that it exempts. A feature also exempts those nested below it. */
const exemptions: Record<string, readonly string[]> = {
  'It describes or judges a run, and does not change it': [
    'key about',
    'key names',
    'key notes',
    'key steps',
    'key learned',
    'key rules',
    'key checks',
    'key challenge',
    'key until',
    'key expect',
  ],
  'It makes several runs out of one scenario': ['key compare', 'key sweep'],
  'The user chooses it, with --program or --mutant': ['key program', 'key mutant'],
  'It is short for settings of the protocol, which are drawn': ['key timers', 'key like', 'key native'],
  'It is short for by-hand and step commands, or for roles, which are drawn': ['key trace', 'key acceptors'],
  'It is short for link commands at time 0, which are drawn': ['key links'],
  'It is short for a second link command, which is drawn': ['command link.both'],
  'It is the same as leaving the field out': [
    'command crash.power=false',
    'command crash.orderly=false',
    'command fail-region.power=false',
    'setting raft.syncMode=serial',
    'setting zab.syncMode=serial',
    'setting zab.election=prompt',
  ],
  'Only searches issue it, and tcp.property.test.ts draws it': ['command hold.endTcp'],
  'No node sees it: it only picks the slot and delays the automatic client': ['command propose.priority'],
  'It only records that the node was picked as the leader': ['command crash.leader', 'command partition.leader'],
  'The protocols assume that a disk keeps what it has synced': [
    'fault lying-disk',
    'command restart.disk=last-lost',
    'command restart.disk=last-torn',
  ],
  'Local reads may be stale, so the linearizability check would fail': [
    'setting multipaxos.reads=local',
    'setting raft.reads=local',
    'setting zab.reads=local',
  ],
};

/** Settings that the fuzzer skips; their declarations give the reason. */
const undrawn = fuzzable.flatMap((protocol) =>
  Object.keys(unsampledSettings(protocolNamed(protocol).settingTable)).map((name) => `setting ${protocol}.${name}`),
);
const exempted = [...Object.values(exemptions).flat(), ...undrawn];
const isExempt = (name: string): boolean =>
  exempted.some((one) => name === one || name.startsWith(`${one}.`) || name.startsWith(`${one}=`));

/**
 * Returns how long to play a run, in µs. Playing is slow, so a run is played only while it may still issue a command
 * from `missing`.
 */
function timeToPlay({ header, steering, liveness }: FuzzRun, missing: ReadonlySet<string>): number {
  // The fuzz driver's commands are known only by playing the run, so this is done for Paxos, whose runs are the
  // cheapest.
  const lacksCommand = [...missing].some((name) => name.startsWith('command packet'));
  if (steering !== undefined && liveness !== null && header.protocol === 'paxos' && lacksCommand) return liveness.at;
  const useful = (header.script as TimedCommand[] | undefined)?.filter(({ command }) =>
    commandFeatures(command).some((name) => missing.has(name)),
  );
  return Math.max(0, ...(useful ?? []).map(({ at }) => at + 1));
}

/** Returns the names that no run covers. A command counts only if the cluster executed it. */
function neverDrawn(names: readonly string[], plan: FuzzPlanName, seeds: number): string[] {
  const missing = new Set(names);
  for (let seed = 1; seed <= seeds && missing.size > 0; seed++) {
    for (const protocol of fuzzable) {
      const run = sampleFuzzRun({ protocol, mutant: null, plan }, seed);
      for (const name of headerFeatures(run.header)) missing.delete(name);
      const until = timeToPlay(run, missing);
      if (until === 0) continue;
      const { journal } = finish(executing({ ...run, liveness: null, until }, { checks: false })).run;
      for (const { command } of journal.filter(({ refused }) => !refused))
        for (const name of commandFeatures(command)) missing.delete(name);
    }
  }
  return [...missing];
}

it('the default plan draws every key, command, fault and setting that is not exempted', () => {
  const wanted = scenarioFeatures().filter((name) => !isExempt(name));
  expect(neverDrawn(wanted, FUZZ_PLAN_DEFAULT, SEEDS_MAX), 'Draw these, or exempt them with a reason').toEqual([]);
});

it('every exemption names a scenario feature that is not drawn', () => {
  expect(exempted.filter((name) => !scenarioFeatures().includes(name))).toEqual([]);
  expect(neverDrawn(exempted, FUZZ_PLAN_DEFAULT, 20)).toEqual(exempted);
});

it('features that the deep plan omits are reported as not drawn', () => {
  const lacking = ['key nonVoting', 'key regions', 'key given', 'command retire', 'setting raft.clockDrift'];
  expect(scenarioFeatures()).toEqual(expect.arrayContaining(lacking));
  expect(neverDrawn([...lacking, 'fault loss.probability', 'command crash'], 'deep', 20)).toEqual(lacking);
});
