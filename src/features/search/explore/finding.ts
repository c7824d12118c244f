import type { Violation } from '#protocols/kit/proofs/checker.ts';
import { mutantNamed } from '#protocols/kits.ts';
import { readEvents } from '#cluster/events/event-log.ts';
import type { RunPlace, Run } from '#cluster/setup/run.ts';
import { toScenario } from '#scenario/writing/to-scenario.ts';
import type { Finding, RunSize } from '../job.ts';
import type { PropertyViolation } from '#protocols/kit/proofs/model.ts';
import type { PathReplay } from './replay-path.ts';
import type { SearchStep } from './search.ts';

/**
 * Builds a finding from a replayed search path. The finding's run ends at a violation that the live checks reported,
 * preferably of the check that the search found violated. If they reported none, the run ends after the last step and
 * the finding reports the search's own violation.
 * @param later whether the path continues another run
 * @param named whether only the selected checks count, so that the run continues past other violations
 */
export function findingOf(
  { cluster, priorViolations: already, priorPackets }: PathReplay,
  broken: PropertyViolation,
  steps: readonly SearchStep[],
  later: boolean,
  named: boolean,
): Finding {
  const { scheduler } = cluster;
  const live = scheduler.violations.slice(already);
  // Other checks, especially the specification's, may report the same fault first.
  const seen = live.find(({ check }) => check === broken.check) ?? (named ? undefined : live[0]);
  const end = seen === undefined ? { at: scheduler.now, seq: scheduler.log.seq } : endOf(seen, live);
  const { header, journal } = cluster.run();
  const run: Run = {
    header,
    journal: journal.filter(({ at, seq }) => seq < end.seq || (seq === end.seq && at <= end.at)),
  };
  const violation: Violation =
    seen === undefined
      ? { check: broken.check, slot: 0, text: broken.text, events: [end.seq - 1] }
      : { check: seen.check, slot: seen.slot, text: seen.text, events: seen.events };
  // A scenario cannot express a crash between a node's messages to itself, which all have the same time.
  const tells = seen !== undefined && !later && steps.every(({ crash }) => crash === null || crash.input === 0);
  return {
    violation,
    run,
    end,
    seed: null,
    size: sizeOf(cluster, run, end, priorPackets),
    before: null,
    scenario: tells ? scenarioOf(run, end, violation) : null,
  };
}

/** Returns the position after all violations of the same step; a run cannot end between them. */
function endOf(seen: RunPlace, live: readonly RunPlace[]): RunPlace {
  let { seq } = seen;
  while (live.some((other) => other.seq === seq + 1)) seq++;
  return { at: seen.at, seq: seq + 1 };
}

function sizeOf({ scheduler }: PathReplay['cluster'], { header, journal }: Run, end: RunPlace, prior: number): RunSize {
  let packets = prior;
  for (const { seq, type } of readEvents(scheduler.log.since(scheduler.log.firstMark)!)) {
    if (seq < end.seq && (type === 'send' || type === 'duplicate')) packets++;
  }
  return { nodes: header.nodes.length, commands: journal.length, packets, events: end.seq };
}

function scenarioOf(run: Run, end: RunPlace, { check, text }: Violation): string {
  const { protocol, mutant } = run.header;
  const broken =
    mutant === undefined ? '' : ` The protocol is broken on purpose: ${mutantNamed(protocol, mutant).meaning}`;
  return toScenario(run, {
    title: `${check} violated`,
    about: `The shortest path, found by exhaustive search: ${text}.${broken}`,
    until: end.at + 1,
    expect: [`${check} violated`],
  });
}
