/** The checks of a program's reports. Each needs certain fields, and must not look passed without them. */
import { listText } from '#protocols/kit/face/listing.ts';
import { decisionChecks, labelChecks, type LabelCheck } from '../labels/unchecked.ts';

const NO_COMMIT = 'the program reported no committed entry';

export const reportChecks = [
  { name: 'Agreement', meaning: 'No two reports have different committed values at the same index.', lack: NO_COMMIT },
  { name: 'Durability', meaning: 'A server keeps the entries that it has reported as committed.', lack: NO_COMMIT },
  {
    name: 'ElectionSafety',
    meaning: 'At most one server leads a term.',
    lack: 'it needs reports of a leader with a term, and does not apply to Paxos',
  },
  {
    name: 'LogMatching',
    meaning: 'If two logs have the same term at an index, they are identical up to that index.',
    lack: 'it needs reports with "protocol": "raft" and the terms of entries',
  },
  {
    name: 'LeaderCompleteness',
    meaning: 'A committed entry is in the log of every leader of a later term.',
    lack: 'it needs reports with "protocol": "raft" and a leader’s log, uncommitted entries included',
  },
  {
    name: 'TermNeverFalls',
    meaning: 'A server’s term never decreases, and a restart keeps every term that it has acted on.',
    lack: 'it needs reports with "protocol": "raft" and a term',
  },
] as const;

export type ReportCheck = (typeof reportChecks)[number]['name'] | LabelCheck;

/** Which checks are expected: `decides` for a program that decides values, `paxos` for a store that reports Paxos. */
export type ProgramSort = 'store' | 'paxos' | 'decides';

/** Returns the sort that a run's reports and labels have shown. */
export function programSort(
  { instances }: { readonly instances?: number | undefined },
  { protocol, checked }: { readonly protocol?: string | null; readonly checked: readonly string[] },
): ProgramSort {
  if (instances !== undefined) return 'decides';
  return protocol === 'paxos' || labelChecks.some(({ name }) => checked.includes(name)) ? 'paxos' : 'store';
}

/** Returns the sort of a program that has sent these kinds of message. The window does not see its reports. */
export function sortSending(
  config: Parameters<typeof programSort>[0],
  sent: readonly { readonly name: string }[],
): ProgramSort {
  return programSort(config, { protocol: sent.some(({ name }) => name === 'prepare') ? 'paxos' : null, checked: [] });
}

/** The live checks that a program of this sort can fail. */
export function checksOfSort(sort: ProgramSort): readonly { readonly name: ReportCheck }[] {
  return sort === 'store' ? reportChecks : [...(sort === 'decides' ? decisionChecks : reportChecks), ...labelChecks];
}

/** Returns each check that is not among those that the reports allowed, with a sentence that says why. */
export function uncheckedChecks(checked: readonly string[], sort: ProgramSort): { name: ReportCheck; text: string }[] {
  const isPaxos = sort === 'paxos' || labelChecks.some(({ name }) => checked.includes(name));
  const ofStore = isPaxos ? [...reportChecks.filter(({ lack }) => lack === NO_COMMIT), ...labelChecks] : reportChecks;
  const expected = sort === 'decides' ? [...decisionChecks, ...labelChecks] : ofStore;
  return expected.flatMap(({ name, lack }) =>
    checked.includes(name) ? [] : { name, text: `${name} was not checked: ${lack}.` },
  );
}

export function uncheckedReports(checked: readonly string[], sort: ProgramSort = 'store'): string[] {
  return uncheckedChecks(checked, sort).map(({ text }) => text);
}

const RAFT_CHECKS: readonly ReportCheck[] = ['LogMatching', 'LeaderCompleteness', 'TermNeverFalls'];

/** Returns the checks that apply to a program, as far as its reports and labels show what it is. */
export function owedChecks(
  checked: readonly string[],
  sort: ProgramSort,
  { instances }: Parameters<typeof programSort>[0],
): ReportCheck[] {
  const all = checksOfSort(sort).map(({ name }) => name);
  // Nobody asks a program that proposes by itself for a value.
  if (sort === 'decides') return all.filter((name) => name !== 'Validity' || instances !== 0);
  // A register has no log, and learns nothing.
  if (sort === 'paxos') return labelChecks.map(({ name }) => name).filter((name) => name !== 'LearnedChosen');
  return RAFT_CHECKS.some((name) => checked.includes(name)) ? all : ['Agreement', 'Durability'];
}

const MEANING_EXAMPLE = 'if body["type"] == "ask": return {"type": "prepare", "ballot": body["n"]}';

/** Says what a pass is worth without the labels that the rules need, and how to add them. `null` if all were checked. */
export function missingLabels(checked: readonly string[], sort: ProgramSort): string | null {
  const missing = labelChecks.filter(({ name }) => !checked.includes(name)).map(({ name }) => name);
  if (sort !== 'decides' || missing.length === 0) return null;
  const rules =
    missing.length === labelChecks.length
      ? 'None of the five rules of Paxos was'
      : `${listText(missing)} ${missing.length > 1 ? 'were' : 'was'} not`;
  return [
    `${rules} checked, because labels are missing. So an unsafe Paxos can pass.`,
    'To switch the rules and the classic traces on, say in meaning(body) what each of your messages stands for (synod help meaning):',
    `  ${MEANING_EXAMPLE}`,
  ].join('\n');
}

/**
 * Returns why a check may not have run although the program reported commits, or `null`.
 * @param checked the checks that the reports allowed; `null` if unknown
 */
export function whyNotChecked(check: string | null, checked: readonly string[] | null): string | null {
  const found = [...reportChecks, ...labelChecks, ...decisionChecks].find(({ name }) => name === check);
  if (found === undefined || found.lack === NO_COMMIT || checked?.includes(found.name)) return null;
  return checked === null
    ? `no violation occurred; the Checks panel says whether ${found.name} could be checked`
    : found.lack;
}
