import { RunReport } from '#headless/run/report.ts';
import { summaryLines } from '#view/model/summary.ts';
import { LOG_START } from '../../support/events.ts';
import { checkCredited } from './panels.ts';
import { checkStatement } from './truth.ts';
import type { AuditScene } from './scene.ts';

interface PrintedSummary {
  readonly chosen: { slot: number; value: string; quorum: number[]; acceptedBy: number[]; knownTo: number[] }[];
  readonly packets: { sent: number; delivered: number; duplicated: number; lost: Record<string, number> };
}

function printed({ header, cluster }: AuditScene, json: boolean): string {
  let text = '';
  const report = new RunReport(header, {
    title: '',
    json,
    only: json ? [] : ['decisions'],
    expected: null,
    write: (line) => (text += line),
  });
  report.events(cluster.scheduler.log.since(LOG_START)!);
  report.end({ at: cluster.now, digest: null });
  return text;
}

export function checkSummary(scene: AuditScene): void {
  const { ledger } = scene;
  const { chosen, packets } = JSON.parse(printed(scene, true)) as PrintedSummary;
  // With `names`, n1 is printed as `A (n1)`. A name beside the wrong node stays, and fails the comparison.
  const lines = (scene.header.names ?? [])
    .reduce(
      (text, name, at) => text.replaceAll(`${name} (n${at + 1})`, `n${at + 1}`),
      printed(scene, false).replace(/\n {13}/g, ' '),
    )
    .split('\n');
  scene.equal(
    'summary: packets',
    [packets.sent, packets.delivered, packets.duplicated, Object.values(packets.lost).reduce((a, b) => a + b)],
    ['send', 'deliver', 'duplicate', 'lost'].map((type) => ledger.events.filter((one) => one.type === type).length),
    'counts',
  );
  for (const { entry } of ledger.decided)
    scene.recordClaim(
      'summary: decision',
      chosen.some(({ slot }) => slot === entry.slot),
      entry,
    );
  for (const { slot, value, quorum, acceptedBy, knownTo } of chosen) {
    scene.equal('summary: knowers', knownTo, ledger.knowers(slot, value), slot);
    for (const line of summaryLines(scene.world, scene.world.chosen.get(slot)!)) {
      checkStatement(scene, 'summary', line);
      // The line about the harm tells a conflict in its slot.
      const isHarm = line.text.includes('AGREEMENT IS BROKEN') && lines.some((one) => /^ {2}(harm|cause) /.test(one));
      scene.recordClaim('summary: printed', isHarm || lines.includes(`  ${line.text}`), line.text);
    }
    if (quorum.length === 0) continue;
    const real = ledger.decision(slot);
    scene.equal('summary: decision', [value, quorum], [real?.entry.value, real?.quorum], slot);
    if (real !== undefined) checkCredited(scene, 'summary', slot, acceptedBy);
  }
}
