/** Schedules that exposed a fault in a protocol or a false alarm in a check, or that guard against a known bug. */
import { readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { expect, it } from 'vitest';
import { executing } from '#features/fuzz/execute.ts';
import { sampleFuzzRun } from '#features/fuzz/fuzz-run.ts';
import { finish } from '#cluster/inline/replay.ts';
import { correctionOf } from '#protocols/kits.ts';
import { outcome, played, runOf } from '../../support/scenarios.ts';
import released from './cases-engine-4.json';
import { SLOW, slowUnless } from '../../support/tiers.ts';

const folder = join(import.meta.dirname, 'cases');
const paths = readdirSync(folder, { recursive: true }).filter((path) => path.endsWith('.yaml'));
const cases = new Map(paths.map((path) => [basename(path), join(folder, path)]));
const caseRun = (name: string) => runOf(readFileSync(cases.get(name), 'utf8'), name);

for (const name of cases.keys())
  it(`${name} meets its expectations without a violation`, slowUnless(name !== 'join-under-load-raft.yaml'), () => {
    const run = caseRun(name);
    const cluster = played(run);
    expect(cluster.scheduler.violations).toEqual([]);
    expect(outcome(run, cluster).filter(({ state }) => state !== 'met')).toEqual([]);
  });

// The digests come from the released program, and never change.
for (const [name, digest] of Object.entries(released))
  it(`${name} keeps its digest in engine 4`, slowUnless(name !== 'duplicate-acks.yaml'), () => {
    const run = caseRun(name);
    expect(played({ ...run, header: { ...run.header, engine: 4 } }).digest).toBe(digest);
  });

it.each([
  ['raft', 'TermNeverFalls'],
  ['zab', 'Accept'],
  ['multipaxos', 'OnlyMembersVote'],
])(
  'in engine 4 of %s, the false alarm of %s for a disk erased before the first start is marked as since corrected',
  (protocol, alarm) => {
    const run = caseRun(`erased-before-start-${protocol}.yaml`);
    const header = { ...run.header, engine: 4 };
    const checks = played({ ...run, header }).scheduler.violations.map(({ check }) => check);
    expect(checks).toContain(alarm);
    for (const check of checks) {
      expect(correctionOf(header, check)).toMatch(/corrected since.*before it started/);
      expect(correctionOf(run.header, check)).toBeNull();
    }
  },
);

it.each(['OneVotePerTerm', 'Stutter'])(
  'in engine 4 of Raft, a violation of %s is also marked as a possible false alarm from a disk erased before the first start',
  (check) => {
    expect(correctionOf({ protocol: 'raft', engine: 4 }, check)).toContain('before it started');
  },
);

it.each([3377001640, 3377001284])('the checks of Raft raise no false alarm for seed %i', (seed) => {
  expect(finish(executing(sampleFuzzRun({ protocol: 'raft', mutant: null }, seed))).violation).toBeNull();
});

it('Paxos need not decide while a rival that cannot reach a quorum keeps preempting', SLOW, () => {
  const run = sampleFuzzRun({ protocol: 'paxos', mutant: null }, 262396086);
  expect(finish(executing(run))).toMatchObject({ violation: null, live: null });
  const { violation } = finish(executing({ ...run, liveness: { ...run.liveness!, rivals: [] } }));
  expect(violation!.text).toMatch(/healed for n1.* \(still cut: (n\d → n\d(, )?){6}\), n1 still proposes/);
});
