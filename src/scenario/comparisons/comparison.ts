/**
 * Parses comparisons: files with `compare` in place of `protocol`. Each entry yields a scenario, and all other fields
 * are shared.
 */
import { fieldText, schemaProblems } from '#cluster/commands/schema-problems.ts';
import { PROBLEMS_MAX, type FileProblem } from '#cluster/run-file/error.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { comparedListSchema, type ComparedEntry } from './compared.ts';
import {
  parseScenarioPart,
  isComparison,
  lineOf,
  readScenarioSource,
  ScenarioError,
  scenarioIn,
  type ReadScenario,
  type ScenarioSource,
} from '../parse.ts';
import { translateShared } from './translate.ts';
import type { Plain } from '../units.ts';
import { systemNamed } from '#protocols/systems.ts';
import type { Presets } from '#cluster/setup/deployment.ts';

interface ComparedScenario {
  /** Unique within the comparison. */
  readonly title: string;
  readonly scenario: ReadScenario;
}

/** Its scenarios may have idle settings, which `comparisonStartOf` refuses. */
export interface ReadComparison {
  /** The file's name, for messages. */
  readonly name: string;
  readonly title: string;
  readonly compared: readonly ComparedScenario[];
}

const OWN_FIELDS: readonly PropertyKey[] = ['protocol', 'like', 'native', 'mutant', 'config'];

/**
 * @param name the file's name, for messages
 * @param until the end time that an option gives, µs
 * @throws ScenarioError listing up to ten problems, with the clusters they affect.
 */
export function parseComparison(text: string, name: string, until?: number | null): ReadComparison {
  return readScenarioSource(text, name, (written) => comparisonIn({ ...written, until }));
}

/** Whether a file is a comparison. @throws ScenarioError if it is not a YAML or JSON object */
export function isComparisonText(text: string, name: string): boolean {
  return readScenarioSource(text, name, ({ given }) => isComparison(given));
}

/** Returns the entries of `compare`. @throws ScenarioError if anything in the file is invalid. */
export function entriesIn(written: ScenarioSource): ComparedEntry[] {
  comparisonIn(written);
  return comparedListSchema.parse((written.given as Plain).compare);
}

export function comparisonIn(written: ScenarioSource): ReadComparison {
  const { name, given, document, lines } = written;
  const refuse = (path: readonly PropertyKey[], message: string): never => {
    throw new ScenarioError(name, [{ line: lineOf(document, path, null, lines), field: fieldText(path), message }]);
  };
  if ('program' in given) refuse(['program'], 'only built-in protocols can be compared; run a program with synod run');
  if (!isComparison(given))
    refuse([], 'there is nothing to compare: write "compare" with a list of protocols, or run it with synod run');
  const { compare, ...shared } = given as Plain;
  for (const field of OWN_FIELDS) {
    if (Object.hasOwn(shared, field)) refuse([field], 'belongs to each entry of "compare"');
  }
  if (Object.hasOwn(shared, 'challenge')) refuse(['challenge'], 'needs one "protocol" in place of "compare"');
  const list = comparedListSchema.safeParse(compare);
  if (!list.success) {
    throw new ScenarioError(
      name,
      schemaProblems(comparedListSchema, compare, list.error).map(({ path, message }) => {
        const place = ['compare', ...path];
        return { line: lineOf(document, place, null, lines), field: fieldText(place), message };
      }),
    );
  }
  const titles = titlesOf(list.data);
  const source = { ...written, hasSystem: list.data.some(({ like }) => like !== undefined) };
  const problems: { readonly title: string; readonly found: readonly FileProblem[] }[] = [];
  const compared = list.data.map(({ title: _, ...own }, index): ComparedScenario | null => {
    const title = titles[index]!;
    try {
      return { title, scenario: scenarioFor(source, shared, own, index) };
    } catch (error) {
      if (!(error instanceof ScenarioError)) throw error;
      problems.push({ title, found: error.problems });
      return null;
    }
  });
  if (problems.length > 0) throw new ScenarioError(name, mergeProblems(problems, titles.length));
  const [first] = compared as ComparedScenario[];
  return { name, title: first!.scenario.title, compared: compared as ComparedScenario[] };
}

export function scenarioFor(
  written: ScenarioSource,
  shared: Plain,
  { commands = [], ...own }: Omit<ComparedEntry, 'title'>,
  index: number,
): ReadScenario {
  const { name, document, lines } = written;
  const forAll = shared.commands ?? [];
  const isJoined = commands.length > 0 && Array.isArray(forAll);
  const placeOf = (path: readonly PropertyKey[]): readonly PropertyKey[] => {
    const [field, item, ...rest] = path;
    if (isJoined && field === 'commands' && typeof item === 'number' && item >= forAll.length)
      return ['compare', index, field, item - forAll.length, ...rest];
    return isComparison(written.given) && (OWN_FIELDS.includes(field!) || Object.hasOwn(own, field!))
      ? ['compare', index, ...path]
      : path;
  };
  const whole = isJoined ? { ...shared, commands: [...forAll, ...commands] } : shared;
  const { given, problems } = translateShared(protocolNamed(own.protocol), whole);
  if (problems.length > 0) {
    throw new ScenarioError(
      name,
      problems.map(({ path, message }) => ({
        line: lineOf(document, placeOf(path), null, lines),
        field: fieldText(placeOf(path)),
        message,
      })),
    );
  }
  const system = systemNamed(own.like);
  if (system === undefined) return scenarioIn(written, { ...given, ...own }, placeOf);
  // An entry's `like` replaces the shared timers, as its `timers` would.
  const { timers = system.timers, ...rest } = given;
  const scenario = scenarioIn(written, { ...rest, ...own }, placeOf);
  if (timers === system.timers || own.timers !== undefined) return scenario;
  const remark = `${system.title} keeps its own timers. To change them, write "timers" in its entry of "compare".`;
  return { ...scenario, remarks: [...scenario.remarks, remark] };
}

function mergeProblems(
  problems: readonly { readonly title: string; readonly found: readonly FileProblem[] }[],
  count: number,
): FileProblem[] {
  const all = new Map<string, { readonly problem: FileProblem; readonly titles: string[] }>();
  for (const { title, found } of problems) {
    for (const problem of found) {
      const key = JSON.stringify(problem);
      const known = all.get(key);
      if (known === undefined) all.set(key, { problem, titles: [title] });
      else if (!known.titles.includes(title)) known.titles.push(title);
    }
  }
  return [...all.values()].slice(0, PROBLEMS_MAX).map(({ problem, titles }) => {
    if (titles.length === count || problem.field.startsWith('compare')) return problem;
    return { ...problem, message: `${problem.message} (${titles.join(', ')})` };
  });
}

export function titlesOf(
  list: readonly (Pick<ComparedEntry, 'protocol' | 'like' | 'title' | 'mutant'> & { readonly presets?: Presets })[],
): string[] {
  const titles: string[] = [];
  for (const { protocol, presets, like = presets?.like, title: own, mutant } of list) {
    const usual = (systemNamed(like) ?? protocolNamed(protocol)).title;
    const title = own ?? usual;
    const name = mutant === undefined || title !== usual ? title : `${title}, ${mutant}`;
    let free = name;
    for (let n = 2; titles.includes(free); n++) free = `${name} ${n}`;
    titles.push(free);
  }
  return titles;
}

export function clustersIn(text: string, name: string, until: number | null = null): ReadComparison {
  if (isComparisonText(text, name)) return parseComparison(text, name, until);
  const scenario = parseScenarioPart(text, name, null, {}, until);
  const { title, ...cluster } = scenario;
  return { name, title, compared: [{ title: titlesOf([cluster])[0]!, scenario }] };
}
