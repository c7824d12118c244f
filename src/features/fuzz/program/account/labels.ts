/** Tells a finding by the program's labels and proposals. */
import { secondsText, type IncidentStep } from '#cluster/checks/incident/incident.ts';
import type { Violation } from '#protocols/kit/proofs/checker.ts';
import { nameOf } from '#protocols/kit/protocol.ts';
import { labelTable, messageLabels, reportedVote } from '#protocols/program/label-account.ts';
import { stuckPhase } from '#protocols/program/stuck-phase.ts';
import type { FindingRecording } from './recording.ts';
import { stepTakingBack } from './saved-state.ts';
import type { Account, TitledStep } from './steps.ts';

const labelsIn = ({ events }: FindingRecording) => events.filter((event) => event.type === 'label');

export function proposalSteps({ run }: FindingRecording): IncidentStep[] {
  return run.journal.flatMap(({ seq, at, command, refused }) => {
    if (refused || command.type !== 'propose') return [];
    const { node, value, slot } = command;
    return {
      seq,
      at,
      text: `${nameOf(node)} was asked to propose "${value}" in instance ${slot} at ${secondsText(at)}.`,
    };
  });
}

/** Returns null unless the violation rests on labels, and its instance has labelled messages. */
export function brokenRuleAccount(recording: FindingRecording, { slot, events }: Violation): Account | null {
  if (recording.events[events.at(-1) ?? -1]?.type !== 'label') return null;
  const lines = labelTable(labelsIn(recording), recording.run.header.nodes, slot, events);
  const steps: TitledStep[] = [['The step that broke the rule', recording.stepAt(events.at(-1)!)]];
  // More evidence than one label is a quorum, which the table shows. So is the lone promise of a proposal.
  const [earlier, failed] = messageLabels(labelsIn(recording).filter(({ seq }) => events.includes(seq)));
  if (events.length === 2 && failed && (failed.label.is !== 'accept' || earlier!.label.is !== 'promise'))
    steps.push(['The step that it contradicts', recording.stepAt(earlier!.seq)]);
  const reported = earlier && failed && reportedVote(labelsIn(recording), failed);
  if (reported && reported.seq > earlier.seq)
    steps.push(['The step that overwrote that vote', recording.stepAt(reported.seq)]);
  const [saving, breaking] = [earlier, failed].map((one) => one && recording.stepAt(one.seq));
  if (events.length === 2 && saving && breaking?.node === saving.node) {
    const noun = earlier!.label.is === 'promise' ? 'promise' : earlier!.label.is === 'accepted' ? 'vote' : 'state';
    const changing = stepTakingBack(recording, saving, breaking, earlier!.label.value);
    steps.push([`The step that changed the saved ${noun}`, changing]);
  }
  return lines.length === 0 ? null : { lines, steps };
}

/** The violation's event is the last prepare of the duel. */
export function runawayAccount(recording: FindingRecording, { slot, events }: Violation): Account {
  return {
    lines: labelTable(labelsIn(recording), recording.run.header.nodes, slot, events),
    steps: [['The last retry', recording.stepAt(events[0]!)]],
  };
}

/** Tells how far a cluster without clients got. The violation's event is where the wait began. */
export function undecidedAccount(recording: FindingRecording, { slot, events: [from = 0] }: Violation): Account {
  const { nodes } = recording.run.header;
  const labels = labelsIn(recording);
  const table = labelTable(labels, nodes, slot, []);
  const since = recording.steps.filter(({ event }) => event.seq >= from);
  const stated = recording.events.find((event) => event.type === 'quorums');
  const own = messageLabels(labels).filter(({ label }) => label.slot === slot);
  return {
    lines: messageLabels(labels).length === 0 ? [] : [...table, stuckPhase(own, from, nodes.length, stated)],
    steps: [
      ['The request arrived', since.find(({ event }) => event.type === 'request')],
      ['The last message that got no reply', since.findLast(({ input, sent }) => input && sent.length === 0)],
    ],
  };
}
