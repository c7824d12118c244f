/** A lab is written part by part, so its test has two more stages, and a verdict for each part. */
import { commandOf, goLabOf, type GoLab } from '#protocols/program/go-lab/command.ts';
import { LENIENT_ORDER, uncheckedDemands } from '#protocols/program/go-lab/course.ts';
import { firstFailure } from '#protocols/program/journal.ts';
import { readStored } from '#protocols/program/stored-text.ts';
import { NO_EXCEPTION } from '../checks.ts';
import type { Finding } from '#features/search/job.ts';
import { concludeTest, failedWith } from './conclusion.ts';
import { milestonesIn } from './go-lab-output.ts';
import type { PartReport, StageReport, TestReport } from './report.ts';
import { RESTARTS, testStages, type TestStage } from './stages.ts';
import type { RoundResult } from './test.ts';

export const ELECTION = 'election';
const SNAPSHOTS = 'snapshots';
const AFTER_RESTARTS = testStages.findIndex(({ name }) => name === RESTARTS) + 1;

const stagesByPart = {
  election: [ELECTION],
  replication: testStages.slice(0, AFTER_RESTARTS - 1).map(({ name }) => name),
  persistence: [RESTARTS],
  snapshots: [SNAPSHOTS],
};

/** What a lab adds to the tally of a test. */
export class LabTally {
  readonly stages: readonly TestStage[];
  /** More time does not help a lab whose part is not written yet. */
  readonly adviceIfIncomplete = 'If those parts are written, allow more seconds.';
  private readonly reached = new Set<string>();
  private readonly warnings = new Map<string, string>();

  /** Returns null unless the command is a lab's. */
  static of(command: string): LabTally | null {
    const lab = goLabOf(command);
    return lab && new LabTally(lab);
  }

  private constructor(lab: GoLab) {
    this.stages = labStages(lab);
  }

  add({ reached = [], labWarnings = {} }: RoundResult): void {
    for (const milestone of reached) this.reached.add(milestone);
    for (const [topic, text] of Object.entries(labWarnings))
      if (!this.warnings.has(topic)) this.warnings.set(topic, text);
  }

  judged(line: StageReport): StageReport {
    return withEvidence(line, this.reached);
  }

  completed(report: TestReport, finding: Finding | undefined): TestReport {
    const warnings = [...report.warnings, ...this.warnings.values()];
    if (report.verdict === null) return { ...report, warnings };
    const parts = labParts(report.stages, finding);
    const failure = finding && firstFailure(finding.run);
    const usual = report.findings!;
    const breaksRule = failure && readStored(failure.error).kind === 'course-rule';
    const findings = breaksRule ? failedWith(usual.failed!, 'the lab breaks a rule of the course') : usual;
    const notes = [...findings.notes, partsText(parts)];
    const isLenient = this.reached.has('snapshot-requested') && !this.reached.has('strict-order');
    const demands = finding ? [] : [...uncheckedDemands, ...(isLenient ? [LENIENT_ORDER] : [])];
    return {
      ...report,
      ...concludeTest(
        { ...findings, notes, warnings: [...(usual.warnings ?? []), ...this.warnings.values()] },
        {},
        null,
      ),
      parts,
      unchecked: [...report.unchecked, ...demands],
      warnings,
    };
  }
}

/** Snapshots are off until their own stage, so that their bugs are not blamed on an earlier part. */
function labStages(lab: GoLab): TestStage[] {
  const { takesSnapshots } = lab;
  const command = commandOf({ ...lab, takesSnapshots: false });
  // Each part gets its own verdict, so the time is shared more evenly than for other programs.
  const early = testStages
    .slice(0, AFTER_RESTARTS)
    .map((stage) => (stage.faults.length === 0 ? stage : { ...stage, weight: stage.name === RESTARTS ? 8 : 5 }));
  const election: TestStage = {
    name: ELECTION,
    faults: [],
    commands: [],
    weight: 3,
    wallClockWeight: 6,
    hasNoClients: true,
  };
  return [
    ...[election, ...early].map((stage) => (takesSnapshots ? { ...stage, command } : stage)),
    ...(takesSnapshots ? [{ name: SNAPSHOTS, faults: [], commands: [], weight: 10 }] : []),
    ...testStages.slice(AFTER_RESTARTS),
  ];
}

/** A stage has not passed unless its rounds exercised its part of the lab. */
function withEvidence(line: StageReport, reached: ReadonlySet<string>): StageReport {
  const undecided = (text: string): StageReport => ({ ...line, state: 'undecided', text });
  if (line.state !== 'passed') return line;
  if (line.name === RESTARTS && !reached.has('state-saved')) return undecided('nothing was saved in the Persister');
  if (line.name !== SNAPSHOTS) return line;
  if (reached.has('no-snapshot-interface'))
    return { ...line, state: 'skipped', text: 'the lab lacks the Snapshot interface of 2021 and later' };
  if (!reached.has('snapshot-requested')) return undecided('no log grew long enough for a snapshot');
  if (!reached.has('snapshot-saved')) return undecided('Snapshot was called, but saved no snapshot in the Persister');
  return reached.has('snapshot-installed') ? line : undecided('snapshots were saved, but no follower installed one');
}

export function labParts(stages: readonly StageReport[], finding: Finding | undefined): PartReport[] {
  const blamed = finding && earlierCause(finding, stages);
  return Object.entries(stagesByPart).map(([name, names]) => {
    const states = stages
      .filter((stage) => names.includes(stage.name) && stage.state !== 'skipped')
      .map(({ state }) => state);
    if (blamed ? name === blamed : states.includes('failed')) return { name, state: 'failed' };
    if (states.every((state) => state === 'not run')) return { name, state: 'not tested' };
    return { name, state: states.every((state) => state === 'passed') ? 'passed' : 'undecided' };
  });
}

/** A later stage also finds the bugs of earlier parts. Without a restart, persistence cannot be the cause. */
function earlierCause({ violation, run }: Finding, stages: readonly StageReport[]): string | null {
  if (run.journal.some(({ command, refused }) => command.type === 'restart' && !refused)) return null;
  if (violation.check === 'ElectionSafety') return ELECTION;
  const failed = stages.find(({ state }) => state === 'failed')?.name;
  const hasSnapshots = milestonesIn(run).includes('snapshot-requested');
  return failed === RESTARTS || (failed === SNAPSHOTS && !hasSnapshots && violation.check !== NO_EXCEPTION)
    ? 'replication'
    : null;
}

function partsText(parts: readonly PartReport[]): string {
  return [
    `The lab: ${parts.map(({ name, state }) => `${name} ${state}`).join(', ')}.`,
    'Synod does not look for data races: keep running go test -race.',
  ].join('\n');
}
