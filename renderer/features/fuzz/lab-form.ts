/** The state of the lab's forms. Values persist across restarts. */
import { computed, ref, type ComputedRef, type Ref } from 'vue';
import { labRanges } from '#features/fuzz/window/contract.ts';
import type { WindowArgument } from '#entry/window/contract.ts';
import { PROGRAM_RUNS, defaultFaults, type ProgramFault, type ProgramTarget } from '#features/fuzz/program/target.ts';
import type { AnyProtocol } from '#protocols/kit/protocol.ts';
import { mutantsOf, protocolNamed, protocols } from '#protocols/kits.ts';
import { whyUnavailable } from '#protocols/program/availability.ts';
import { programOf } from '#protocols/program/config.ts';
import { disasterOf, explorable, explorableHere, fuzzable, searchedChecks, searchOf } from '#protocols/proofs.ts';
import { countText } from '#view/model/moment-text.ts';
import { parseSeedText } from '#renderer/dialogs/seed.ts';
import { disasterTitle } from '#view/model/headline/disaster.ts';
import { persistedRef } from '#renderer/stores/persisted-ref.ts';
import { useLab } from './lab.ts';
import { useRun } from '#renderer/stores/run.ts';
import { useDialogDraft } from '#renderer/stores/drafts.ts';

export interface IntegerRange {
  readonly min: number;
  readonly max: number;
}

export interface IntegerInput {
  readonly text: Ref<string>;
  readonly range: IntegerRange;
  readonly value: ComputedRef<number | null>;
}

export const NO_MUTANT = 'none';

/** Parses an integer with optional thousands separators. Returns `null` if it is invalid or out of range. */
export function parseIntegerInRange(text: string, { min, max }: IntegerRange): number | null {
  const digits = text.trim().replace(/(?<=\d)[ ,_\u2009](?=\d{3}(?!\d))/g, '');
  if (!/^\d{1,12}$/.test(digits)) return null;
  const value = Number(digits);
  return value >= min && value <= max ? value : null;
}

const fuzzed = protocols.filter(({ name }) => fuzzable.includes(name));
const searched = protocols.filter(({ name }) => explorable.includes(name));

const UNTOUCHED = 'default';

/** Until the user types, the field shows `first()`, which can depend on the protocol. */
function integerInput(
  name: string,
  range: IntegerRange & { readonly first?: number },
  first = () => range.first ?? range.min,
): IntegerInput {
  const typed = persistedRef<string>(`lab.${name}`, UNTOUCHED, isText);
  const text = computed({
    get: () => (typed.value === UNTOUCHED ? countText(first()) : typed.value),
    set: (next) => (typed.value = next),
  });
  return { text, range, value: computed(() => parseIntegerInRange(text.value, range)) };
}

function useTarget(kind: string, protocols: readonly AnyProtocol[]) {
  const run = useRun();
  const chosen = persistedRef<string>(`lab.${kind}.protocol`, '', isText);
  const broken = persistedRef<string>(`lab.${kind}.mutant`, NO_MUTANT, isText);
  const protocol = computed({
    get: () => [chosen.value, run.protocol.name].find(isOne) ?? protocols[0]!.name,
    set: (next) => (chosen.value = next),
  });
  const isOne = (name: string): boolean => protocols.some((each) => each.name === name);
  const choices = computed(() => mutantsOf(protocol.value));
  const mutant = computed({
    get: () => (choices.value.some(({ name }) => name === broken.value) ? broken.value : NO_MUTANT),
    set: (next) => (broken.value = next),
  });
  const target = computed(() => ({
    protocol: protocol.value,
    mutant: mutant.value === NO_MUTANT ? null : mutant.value,
  }));
  return { protocols, protocol, choices, mutant, target };
}

const ANY = 'any';
const DISASTER = 'disaster';

/** The violation to look for: any, the protocol's main safety property, or one of `checks`. */
function useWantedViolation(kind: string, protocol: () => string, checks: () => readonly string[]) {
  const remember = persistedRef<string>(`lab.${kind}.wanted`, ANY, isText);
  const others = computed(() => checks().filter((name) => name !== disasterOf(protocol())));
  const wanted = computed({
    get: () => (remember.value === DISASTER || others.value.includes(remember.value) ? remember.value : ANY),
    set: (next) => (remember.value = next),
  });
  const goals = computed(() => [
    { value: ANY, label: 'Any violation' },
    { value: DISASTER, label: disasterTitle(protocolNamed(protocol())) },
    ...others.value.map((name) => ({ value: name, label: name })),
  ]);
  const only = computed(() =>
    wanted.value === ANY ? {} : { only: [wanted.value === DISASTER ? disasterOf(protocol()) : wanted.value] },
  );
  return { wanted, goals, only };
}

/** The faults of the last job, unless that was of another kind of program. */
function firstFaults(program: ReturnType<typeof programOf>, last: ProgramTarget | undefined): ProgramFault[] {
  const instances = program?.instances;
  return [...(last && last.instances === instances ? last.faults : defaultFaults({ instances }))];
}

export function useFuzzForm() {
  const { target, ...fields } = useTarget('fuzz', fuzzed);
  const { only, ...looked } = useWantedViolation(
    'fuzz',
    () => fields.protocol.value,
    () => [],
  );
  const run = useRun();
  const last = useLab().jobs.fuzz?.request;
  const program = computed(() => run.session && programOf(run.session.header));
  const unavailable = computed(() => run.session && whyUnavailable(run.session.header, 'fuzz'));
  const faults = ref<ProgramFault[]>(firstFaults(program.value, last?.type === 'fuzz' ? last.program : undefined));
  const overTcp = ref(run.session?.header.transport === 'tcp');
  useDialogDraft(['lab', 'fuzz'], { faults, overTcp });
  const runs = integerInput('runs', labRanges.runs, () => (program.value ? PROGRAM_RUNS : labRanges.runs.first));
  const seed = persistedRef<string>('lab.seed', '1', isText);
  const seedNumber = computed(() => parseSeedText(seed.value));
  const shrink = persistedRef<boolean>('lab.shrink', true, isBoolean);
  const request = computed<WindowArgument<'lab:fuzz' | 'lab:fuzz-program'> | null>(() => {
    if (runs.value.value === null || seedNumber.value === null || unavailable.value !== null) return null;
    const batch = { runs: runs.value.value, seed: seedNumber.value, shrink: shrink.value };
    return program.value
      ? { ...batch, faults: [...faults.value], overTcp: overTcp.value }
      : { ...target.value, ...batch, ...only.value };
  });
  return { ...fields, ...looked, program, unavailable, faults, overTcp, runs, seed, seedNumber, shrink, request };
}

export function useTestForm() {
  const run = useRun();
  const last = useLab().jobs.test?.request;
  const program = computed(() => run.session && programOf(run.session.header));
  const faults = ref<ProgramFault[]>(firstFaults(program.value, last?.type === 'test' ? last.program : undefined));
  const overTcp = ref(run.session?.header.transport === 'tcp');
  useDialogDraft(['lab', 'test'], { faults, overTcp });
  const seconds = integerInput('seconds', labRanges.seconds);
  const request = computed<WindowArgument<'lab:test'> | null>(() =>
    program.value && seconds.value.value !== null
      ? { seconds: seconds.value.value, faults: [...faults.value], overTcp: overTcp.value }
      : null,
  );
  return { program, faults, overTcp, seconds, request };
}

export function useSearchForm() {
  const lab = useLab();
  const run = useRun();
  const { target, ...fields } = useTarget('search', searched);
  const here = computed(() => lab.here && explorableHere.includes(run.protocol.name));
  const protocol = (): string => (here.value ? run.protocol.name : fields.protocol.value);
  const quick = () => searchOf(protocol()).quick;
  const nodes = integerInput('nodes', labRanges.nodes, () => quick().nodes);
  const proposers = integerInput('proposers', labRanges.proposers);
  const values = integerInput('values', labRanges.values, () => quick().values);
  const rounds = integerInput('max-ballot', labRanges.rounds, () => quick().rounds);
  const crashes = integerInput('crashes', labRanges.crashes);
  const statesMax = integerInput('states-max', labRanges.statesMax);
  const symmetry = persistedRef<boolean>('lab.symmetry', true, isBoolean);
  const reduction = persistedRef<boolean>('lab.reduction', true, isBoolean);
  const { only, ...looked } = useWantedViolation('search', protocol, () => searchedChecks(protocol()));
  /**
   * Whether there are more proposers than nodes. Always false for a search from the current state, which then uses all
   * nodes.
   */
  const tooMany = computed(
    () => !here.value && (proposers.value.value ?? 0) > (nodes.value.value ?? labRanges.nodes.max),
  );
  const request = computed<WindowArgument<'lab:explore'> | null>(() => {
    // A search from the current state gets its protocol and nodes from the run, in the main process.
    const count = here.value ? labRanges.nodes.first : nodes.value.value;
    const [p, v, b, c, s] = [proposers, values, rounds, crashes, statesMax].map(({ value }) => value.value);
    if (count === null || p == null || v == null || b == null || c == null || s == null || tooMany.value) return null;
    const scope = { nodes: count, proposers: p, values: v, rounds: b, crashes: c, statesMax: s };
    return {
      ...target.value,
      ...scope,
      symmetry: symmetry.value,
      reduction: reduction.value,
      here: here.value,
      ...(here.value && run.past !== null && { place: { at: run.past.at, seq: run.past.seq } }),
      ...only.value,
    };
  });
  return {
    ...fields,
    ...looked,
    nodes,
    proposers,
    values,
    rounds,
    crashes,
    statesMax,
    symmetry,
    reduction,
    here,
    tooMany,
    request,
  };
}

export type TestForm = ReturnType<typeof useTestForm>;
export type FuzzForm = ReturnType<typeof useFuzzForm>;
export type SearchForm = ReturnType<typeof useSearchForm>;

function isText(given: unknown): boolean {
  return typeof given === 'string' && given.length <= 100;
}

function isBoolean(given: unknown): boolean {
  return typeof given === 'boolean';
}
