/** The law *Discs*, at every place of the library's stories, of traces, and of fuzzed runs with faults and mutants. */
import { describe, expect, it } from 'vitest';
import { protocolNamed, protocols } from '#protocols/kits.ts';
import { breadth } from '#test/support/breadth.ts';
import { runOf } from '#test/support/scenarios.ts';
import { SLOW, slowUnless } from '#test/support/tiers.ts';
import { createRandom, nextInteger } from '#util/random.ts';
import { slotInFocus } from '#view/model/slots.ts';
import { checkDiscs } from './claims/discs.ts';
import { auditedRuns, type AuditedRun } from './claims/runs.ts';
import { AuditScene } from './claims/scene.ts';

const QUICK = ['amnesia', 'majority-and-minority', 'two-leaders', 'figure-8', 'zab-minority', 'coordinator-gone'];
const RIBBONS = ['ribbon: known', 'ribbon: held', 'ribbon: empty', 'ribbon: latest slots', 'lag', 'no lag'];
const VALUES = [
  'disc: neutral',
  'disc: vote',
  'disc: vote on disk',
  'disc: learned',
  'plate: other vote',
  'strip: value',
  ...RIBBONS,
];
const LOGS = ['disc: neutral', 'disc: follows', 'disc: leads', 'strip: entry', ...RIBBONS];
const REQUIRED = {
  paxos: [...VALUES, 'disc: two values', 'disc: rival colours', 'strip: conflict'],
  twophase: [...VALUES, 'disc: said no'],
  multipaxos: [...LOGS, 'strip: repeat'],
  raft: [...LOGS, 'strip: repeat'],
  zab: LOGS,
};

/** More than a ribbon's slots are decided while a minority is cut off, and one of the majority restarts. */
const longSplit = (protocol: string): AuditedRun => ({
  ...runOf(`{ synod: 1, title: Split, protocol: ${protocol}, nodes: 5, seed: 7, until: 90 s,
    ${protocolNamed(protocol).leaders ? '' : 'client: { demo: true, interval: 3 s },'} commands: [
      { at: 12 s, type: partition, groups: [[n1, n2, n3], [n4, n5]] }, { at: 40 s, type: crash, node: n2 },
      { at: 44 s, type: restart, node: n2 }, { at: 65 s, type: partition, groups: [[n1, n2, n3, n4, n5]] }] }`),
  name: 'a long split',
  eventsMax: 6000,
  strideMax: 0,
});

function audit({ header, until, eventsMax }: AuditedRun): AuditScene {
  const scene = new AuditScene(header);
  const random = createRandom(header.seed);
  for (let continues = true; continues && (scene.world.byHand || scene.world.seq < eventsMax);) {
    continues = scene.advance(breadth(12, 3), until!, undefined, true);
    const focus = slotInFocus(scene.world, null);
    checkDiscs(scene, nextInteger(random, 0, 3) === 0 ? nextInteger(random, 1, focus + 1) : focus);
  }
  return scene;
}

describe.each(protocols.map(({ name }) => name))('the discs, ribbons and strip of %s', (protocol) => {
  const runs = [longSplit(protocol), ...auditedRuns.filter(({ header }) => header.protocol === protocol)];
  const audits = new Map<AuditedRun, Pick<AuditScene, 'checked' | 'refuted'>>();
  const auditOf = (run: AuditedRun) => {
    const { checked, refuted } = audits.get(run) ?? audit(run);
    return audits.set(run, { checked, refuted }).get(run)!;
  };

  for (const run of runs)
    it.each([run.name])('equal an independent count in %s', slowUnless(QUICK.includes(run.name)), () => {
      expect([...auditOf(run).refuted.values()]).toEqual([]);
    });

  it('are seen in every state, so no check is vacuous', SLOW, () => {
    const checked = new Set(runs.flatMap((run) => [...auditOf(run).checked]));
    expect(REQUIRED[protocol].filter((kind) => !checked.has(kind))).toEqual([]);
  });
});
