import {
  isMap,
  isPair,
  isScalar,
  LineCounter,
  parseDocument,
  visit,
  type Document,
  type Node,
  type Scalar,
  type YAMLMap,
} from 'yaml';
import { schemaProblems, fieldText } from '#cluster/commands/schema-problems.ts';
import {
  fileProblemText,
  problemsText,
  PROBLEMS_MAX,
  RunFileError,
  type FileProblem,
  type PlacedRemark,
} from '#cluster/run-file/error.ts';
import { readJson } from '#cluster/run-file/json.ts';
import { newerVersionText, type FileFormat } from '#cluster/run-file/versions.ts';
import type { LineComment } from '#cluster/run-file/written.ts';
import { Refusal } from '#util/refusal.ts';
import { bareNodeRemarks } from './warnings/bare-nodes.ts';
import { commandHint } from './command-hints.ts';
import { commaHint, joinGivenPairs } from './yaml/cut-values.ts';
import { expandShorthands } from './yaml/expand.ts';
import { idleFaultsIn, problemsBeside, type IdleRemark } from './warnings/idle-faults.ts';
import { commentsOfFile } from './trace/comments.ts';
import { namesIn, pathInFile, withNodeIds } from './names.ts';
import { predictMissingEvidence } from './judge/foresight.ts';
import { remarksOn } from './warnings/remarks.ts';
import {
  programScenarioSchema,
  SCENARIO_COMMANDS_MAX,
  scenarioSchema,
  systemScenarioSchema,
  type Scenario,
} from './schema.ts';
import { readSteps, type LessonStep } from './teaching/lesson-steps.ts';
import { withQuotedSteps } from './trace/pasted-lines.ts';
import type { Plain } from './units.ts';
import { yamlProblem } from './yaml/problems.ts';
import { yamlWarnings } from './yaml/warnings.ts';
import { dropEmptyGroups, joinDecimalCommas, keepTexts, mismatchInFile, withPlainSpaces } from './yaml/source-text.ts';
import { respell } from './yaml/respell.ts';
import { systemNamed, systems } from '#protocols/systems.ts';
import { withNames } from '#util/names.ts';
import { DECIDING_PROGRAM, PROGRAM } from '#protocols/program/config.ts';

/** Longest scenario file, in UTF-16 code units. */
export const SCENARIO_LENGTH_MAX = 1_000_000;

const SCENARIO_FORMAT: FileFormat = { version: 1, migrations: [] };

const SCENARIO_DEPTH_MAX = 32;

/** An invalid scenario file. The message has one line per problem. */
export class ScenarioError extends Refusal {
  readonly problems: readonly FileProblem[];
  constructor(name: string, problems: readonly FileProblem[]) {
    super(problemsText(name, problems));
    this.name = 'ScenarioError';
    this.problems = problems;
  }
}

export interface ReadScenario extends Scenario {
  /** Up to ten warnings about likely mistakes, each with its line. */
  readonly remarks: readonly string[];
  /** Those about a field, as data. */
  readonly fieldRemarks?: readonly PlacedRemark[];
  /** Those of them that hold only while nothing else turns a fault on. */
  readonly idleFaults?: readonly IdleRemark[];
  /** Those of its steps By hand, if there are any. */
  readonly comments?: readonly LineComment[];
  readonly lesson?: readonly LessonStep[];
  /** With a program: the file as it reads for the workload that `protocol` does not name, or its problems there. */
  readonly otherWorkload?: Scenario | string;
}

export interface ScenarioSource {
  readonly name: string;
  readonly text: string;
  readonly given: object;
  readonly document: Document.Parsed;
  readonly lines: LineCounter;
  readonly warnings: readonly string[];
  /** Whether any cluster of the comparison has `like`. */
  readonly hasSystem?: boolean;
  /** The end time that an option gives, µs. It serves a file that needs one and has none. */
  readonly until?: number | null | undefined;
}

/**
 * @param name the file's name, for messages; a `.json` file must be strict JSON
 * @param program a command that replaces `protocol`, unless the file names its own program
 * @param replaced fields that replace those of the file
 * @param until the end time that an option gives, µs
 * @throws ScenarioError listing up to ten problems.
 */
export function parseScenario(
  text: string,
  name: string,
  program: string | null = null,
  replaced: Plain = {},
  until: number | null = null,
): ReadScenario {
  const scenario = parseScenarioPart(text, name, program, replaced, until);
  if (scenario.sweep === undefined) refuseIdle(name, scenario.idleFaults);
  return scenario;
}

/** @throws ScenarioError if a setting does nothing, even though something outside the scenario turns on `faults` */
export function refuseIdle(name: string, idle: ReadScenario['idleFaults'], faults: readonly string[] = []): void {
  const problems = problemsBeside(idle, faults);
  if (problems.length > 0) throw new ScenarioError(name, problems);
}

/** Like `parseScenario`, for a caller that may turn on faults itself, and then calls `refuseIdle`. */
export function parseScenarioPart(
  text: string,
  name: string,
  program: string | null = null,
  replaced: Plain = {},
  until: number | null = null,
): ReadScenario {
  return readScenarioSource(text, name, (written) => {
    if (!isComparison(written.given))
      return forEachWorkload({ ...written, until }, withProgram(withFields(written.given, replaced), program));
    throw failure(
      name,
      lineOf(written.document, ['compare'], null, written.lines),
      `the file compares several protocols: synod compare ${name}`,
    );
  });
}

/** Only the running program tells its workload, so its scenario is read for both. One of them must fit. */
function forEachWorkload(written: ScenarioSource, fields: object): ReadScenario {
  if (!('program' in fields) || ((fields as Plain).protocol ?? PROGRAM) !== PROGRAM) return scenarioIn(written, fields);
  const read = (protocol: string): ReadScenario | ScenarioError => {
    try {
      return scenarioIn(written, { ...fields, protocol });
    } catch (error) {
      if (error instanceof ScenarioError) return error;
      throw error;
    }
  };
  const [store, deciding] = [read(PROGRAM), read(DECIDING_PROGRAM)];
  if (!(store instanceof ScenarioError))
    return { ...store, otherWorkload: deciding instanceof ScenarioError ? deciding.message : deciding };
  if (!(deciding instanceof ScenarioError)) return { ...deciding, otherWorkload: store.message };
  const lead = store.problems.length - deciding.problems.length;
  throw lead > 0 || (lead === 0 && /\b(?:propose|prepare)s?\b/.test(written.text)) ? deciding : store;
}

/** A list stays as it is, so that the schema reports it. */
function withFields(given: object, fields: Plain): object {
  return Array.isArray(given) ? given : { ...given, ...fields };
}

/** A challenge's `until` is one of its rules, which no option supplies. */
function withEnd(given: object, until: ScenarioSource['until']): object {
  const needsEnd = 'trace' in given ? 'commands' in given : 'expect' in given;
  return until == null || !needsEnd || 'challenge' in given ? given : { until: `${until} µs`, ...given };
}

function withProgram(given: object, program: string | null): object {
  if (program === null || 'program' in given) return given;
  const { like: _, native: _native, ...rest } = given as Plain;
  return { ...rest, protocol: undefined, program };
}

/** Adds the protocol that `like` stands for. An unknown system gets any, so that only `like` is reported. */
function withSystemProtocol(given: object): object {
  if (!('like' in given) || 'program' in given) return given;
  return { protocol: (systemNamed(given.like) ?? systems[0]!).protocol, ...given };
}

export function isComparison(given: object): boolean {
  return Object.keys(given).some((key) => key.toLowerCase() === 'compare');
}

/**
 * Parses the text and passes it to `read`, retrying leniently if that fails.
 * @throws ScenarioError if it is not a YAML or JSON object, or `read` rejects it.
 */
export function readScenarioSource<T>(text: string, name: string, read: (written: ScenarioSource) => T): T {
  if (text.length > SCENARIO_LENGTH_MAX) {
    throw failure(name, null, `the file is longer than ${SCENARIO_LENGTH_MAX.toLocaleString('en')} characters`);
  }
  const lined = text.replace(/^\uFEFF/, '').replace(/\r\n?/g, '\n');
  try {
    return readLeniently(parseSource(lined, name), read);
  } catch (error) {
    // Pasted text often has Unicode spaces that YAML does not treat as whitespace, and steps that are not YAML.
    const plain = withQuotedSteps(withPlainSpaces(lined));
    if (!(error instanceof ScenarioError) || plain === lined) throw error;
    return readLeniently(parseSource(plain, name), read);
  }
}

/** Expands shorthands and normalises names only after `read` fails, so a valid file never changes its meaning. */
function readLeniently<T>(written: ScenarioSource, read: (written: ScenarioSource) => T): T {
  const { contents } = written.document;
  try {
    return read(written);
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error;
  }
  try {
    if (expandShorthands(contents)) return read(withValues(written));
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error;
  }
  respell(contents);
  // Expand again: `respell` turns "1" into a number even where text is expected.
  expandShorthands(contents);
  return read(withValues(written));
}

function parseSource(text: string, name: string): ScenarioSource {
  if (name.toLowerCase().endsWith('.json')) checkJson(text, name);
  const lines = new LineCounter();
  const written = withValues({ name, text, lines, document: readDocument(text, name, lines), warnings: [] });
  const warnings = yamlWarnings(written.document, text)
    .slice(0, PROBLEMS_MAX)
    .map(({ offset, message }) => fileProblemText(name, { line: lines.linePos(offset).line, field: '', message }));
  return { ...written, warnings };
}

function withValues({ name, text, document, lines, warnings }: Omit<ScenarioSource, 'given'>): ScenarioSource {
  joinGivenPairs(document, text);
  checkShape(document, name, lines, text);
  keepTexts(document);
  dropEmptyGroups(document);
  const given: unknown = document.toJS({ maxAliasCount: 0 });
  if (given === null) throw failure(name, null, 'the file is empty');
  if (typeof given !== 'object')
    throw failure(name, 1, 'a scenario has fields, each with a colon and a space after its name, as in "nodes: 3"');
  const { synod } = given as { readonly synod?: unknown };
  if (typeof synod === 'number' && synod > SCENARIO_FORMAT.version)
    throw failure(name, lineOf(document, ['synod'], null, lines), newerVersionText(synod, null, SCENARIO_FORMAT));
  return { name, text, given, document, lines, warnings };
}

/**
 * Validates a parsed file as a scenario.
 * @param fields the file's content, or a transformation of it
 * @param placeOf maps a path in `given` to its path in the file
 * @throws ScenarioError listing up to ten problems.
 */
export function scenarioIn(
  written: ScenarioSource,
  fields = written.given,
  placeInFile = (path: readonly PropertyKey[]) => path,
): ReadScenario {
  return withNames(namesIn(fields as Plain) ?? undefined, () => validated(written, fields, placeInFile));
}

function validated(
  written: ScenarioSource,
  fields: object,
  placeInFile: (path: readonly PropertyKey[]) => readonly PropertyKey[],
): ReadScenario {
  const { name, text, document, lines } = written;
  const given = withNodeIds(withSystemProtocol(withEnd(fields, written.until)), (message, typed) => {
    const offset = text.search(new RegExp(`\\b${typed}\\b`, 'i'));
    throw failure(name, offset < 0 ? null : lines.linePos(offset).line, message);
  });
  const placeOf = (path: readonly PropertyKey[]) => placeInFile(pathInFile(fields, path));
  const builtIn = 'like' in given || written.hasSystem ? systemScenarioSchema : scenarioSchema;
  const schema = 'program' in given ? programScenarioSchema : builtIn;
  const result = schema.safeParse(given);
  if (result.success) {
    const placed = (place: readonly PropertyKey[], message: string): PlacedRemark => {
      const problem = { line: lineOf(document, place, null, lines), field: fieldText(place), message };
      return { ...problem, text: fileProblemText(name, problem) };
    };
    const found = remarksOn(given, result.data);
    const errors = found.filter(({ isError }) => isError).slice(0, PROBLEMS_MAX);
    if (errors.length > 0)
      throw new ScenarioError(
        name,
        errors.map(({ path, message }) => placed(placeOf(path), message)),
      );
    const remarks = [
      ...found.map(({ path, message }) => placed(placeOf(path), message)),
      ...bareNodeRemarks({ ...fields, names: result.data.names }).map(({ path, message }) =>
        placed(placeInFile(path), message),
      ),
    ];
    const expect = result.data.expect.map((one, index) => {
      const lack = predictMissingEvidence(one, result.data);
      return lack === null ? one : { ...one, forewarning: placed(placeOf(['expect', index]), lack) };
    });
    const lesson = result.data.steps && lessonIn(written, result.data, remarks);
    const idle = idleFaultsIn(result.data, (given as Plain).network, lesson).map(
      ({ path, message, unlessOn, refused }) => {
        const remark = placed(placeOf(path), message);
        return { remark, unlessOn, ...(refused && { problem: remark }) };
      },
    );
    const idleFaults = idle.map((one) => ({ ...one, remark: one.remark.text }));
    refuseIdle(
      name,
      idleFaults.filter(({ unlessOn }) => unlessOn.length === 0),
    );
    const fieldRemarks = [...idle.flatMap(({ remark, problem }) => (problem ? [] : remark)), ...remarks];
    // A trace's headings and blank lines are kept as comments too.
    const comments = 'trace' in given || /#|\/\//.test(text) ? commentsOfFile(document, result.data) : [];
    return {
      ...result.data,
      expect,
      ...(comments.length > 0 && { comments }),
      remarks: [...written.warnings, ...fieldRemarks.map((one) => one.text)].slice(0, PROBLEMS_MAX),
      ...(fieldRemarks.length > 0 && { fieldRemarks: fieldRemarks.slice(0, PROBLEMS_MAX) }),
      ...(idle.length > 0 && { idleFaults }),
      ...(lesson && { lesson }),
    };
  }
  const problems = schemaProblems(schema, given, result.error).map((problem, index) => {
    const place = placeOf(problem.path);
    const key = keyAt(result.error.issues[index]);
    const field = key === null ? place : [...place, key];
    return {
      line: lineOf(document, place, key, lines),
      field: fieldText(place),
      message:
        (problem.mismatch ? mismatchInFile(problem.mismatch, document, place, text) : problem.message) +
        commandHint(problem.path, document.getIn(place)) +
        commaHint(document.getIn(field.slice(0, -1), true), field.slice(-1), text),
    };
  });
  throw new ScenarioError(name, problems.slice(0, PROBLEMS_MAX));
}

/** @param remarks receives the warnings about the given states that steps start from */
function lessonIn(written: ScenarioSource, scenario: Scenario, remarks: PlacedRemark[]): LessonStep[] {
  const { name, document, lines, given } = written;
  const problem = (path: readonly PropertyKey[], message: string): FileProblem => {
    return { line: lineOf(document, path, null, lines), field: fieldText(path), message };
  };
  const other = ['compare', 'sweep', 'challenge'].find((field) => field in given);
  if (other !== undefined)
    throw new ScenarioError(name, [problem(['steps'], `cannot be combined with "${other}": use two files`)]);
  const { steps, problems } = readSteps(scenario, {
    given: given as Plain,
    problem,
    scenario(fields, place) {
      const started = scenarioIn(written, fields, (path) => [...place, ...path]);
      const givenField = fieldText([...place, 'given']);
      remarks.push(...(started.fieldRemarks ?? []).filter(({ field }) => field.startsWith(givenField)));
      return started;
    },
  });
  if (problems.length > 0) throw new ScenarioError(name, problems.slice(0, PROBLEMS_MAX));
  return steps;
}

function readDocument(text: string, name: string, lines: LineCounter): Document.Parsed {
  let document: Document.Parsed;
  try {
    // The library's duplicate-key check is quadratic: 26 s for half a megabyte of keys.
    document = parseDocument(text, {
      lineCounter: lines,
      prettyErrors: false,
      schema: 'core',
      merge: false,
      uniqueKeys: false,
    });
  } catch (error) {
    // The parser is recursive, and overflows the stack on thousands of open brackets.
    if (error instanceof RangeError) throw tooDeep(name, null);
    throw error;
  }
  // Warnings count as errors: an unknown tag would silently lose its meaning.
  const wrong = [...document.errors, ...document.warnings];
  if (wrong.some(({ code }) => code === 'RESOURCE_EXHAUSTION')) throw tooDeep(name, null);
  if (wrong.length === 0) return document;
  const lineAt = (offset: number): number => lines.linePos(offset).line;
  throw new ScenarioError(
    name,
    // One mistake often leads to several errors in its line.
    wrong
      .filter(({ pos }, index) => index === 0 || lineAt(pos[0]) !== lineAt(wrong[index - 1]!.pos[0]))
      .slice(0, PROBLEMS_MAX)
      .map((error) => {
        const { offset, message } = yamlProblem(error, document, text);
        return { line: lineAt(offset), field: '', message };
      }),
  );
}

/** Rejects duplicate keys and known YAML attacks: deep nesting, aliases and prototype keys. */
function checkShape(document: Document.Parsed, name: string, lines: LineCounter, text: string): void {
  const refuse = (node: Node, message: string): never => {
    throw failure(name, lines.linePos(node.range?.[0] ?? 0).line, message);
  };
  visit(document, {
    Alias: (_key, node) => refuse(node, `"*${node.source}" is an alias: write the value out instead`),
    Pair: (_key, pair) => {
      const key = isScalar(pair.key) ? pair.key : null;
      if (key !== null && ['__proto__', 'constructor', 'prototype'].includes(String(key.value))) {
        refuse(key, `"${String(key.value)}" cannot be the name of a field`);
      }
    },
    Collection: (_key, node, path) => {
      if (isMap(node)) joinDecimalCommas(node, text);
      const twice = isMap(node) ? repeatedKey(node) : null;
      if (twice !== null)
        refuse(twice, `"${String(twice.value)}" appears twice${commaHint(node, [String(twice.value)], text)}`);
      if (path.filter((ancestor) => !isPair(ancestor)).length > SCENARIO_DEPTH_MAX) {
        throw tooDeep(name, lines.linePos(node.range?.[0] ?? 0).line);
      }
    },
  });
}

function repeatedKey({ items }: YAMLMap): Scalar | null {
  const seen = new Set<unknown>();
  for (const { key } of items) {
    if (!isScalar(key)) continue;
    // As object keys, 1 and "1" are the same.
    const name = String(key.value);
    if (seen.has(name)) return key;
    seen.add(name);
  }
  return null;
}

/** YAML accepts more than JSON, but other programs must be able to read a `.json` file. */
function checkJson(text: string, name: string): void {
  try {
    readJson(text, { name, line: 1, listMax: SCENARIO_COMMANDS_MAX });
  } catch (error) {
    if (error instanceof RunFileError) throw new ScenarioError(name, error.problems);
    throw error;
  }
}

/** The line of the value at `path`, or of its closest ancestor in the file. */
export function lineOf(
  document: Document.Parsed,
  path: readonly PropertyKey[],
  key: string | null,
  lines: LineCounter,
): number | null {
  for (let length = path.length; length >= 0; length--) {
    const node = document.getIn(path.slice(0, length), true) as Node | undefined;
    if (node?.range == null) continue;
    // An index into a text after `|` counts its lines.
    const row = path[length];
    if (isScalar(node) && node.type === 'BLOCK_LITERAL' && typeof row === 'number')
      return lines.linePos(node.range[0]).line + 1 + row;
    const named = length === path.length && key !== null && isMap(node) ? keyOf(node, key) : null;
    return lines.linePos((named ?? node).range![0]).line;
  }
  return null;
}

function keyOf(map: unknown, name: string): Node | null {
  if (!isMap(map)) return null;
  const pair = map.items.find((item) => isScalar(item.key) && item.key.value === name);
  return isScalar(pair?.key) && pair.key.range != null ? pair.key : null;
}

function keyAt(
  issue: { readonly code?: string | undefined; readonly keys?: readonly string[] } | undefined,
): string | null {
  return issue?.code === 'unrecognized_keys' ? (issue.keys?.[0] ?? null) : null;
}

function failure(name: string, line: number | null, message: string): ScenarioError {
  return new ScenarioError(name, [{ line, field: '', message }]);
}

function tooDeep(name: string, line: number | null): ScenarioError {
  return failure(name, line, `lists and objects are nested more than ${SCENARIO_DEPTH_MAX} deep`);
}
