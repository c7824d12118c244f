/**
 * The one rule behind every verdict of the commands, the library and the window: a result passes only if all that was
 * asked was judged, on the whole input, and had something to judge. Each caller only reports what it found.
 */
import { kebabCase } from '#util/spelling.ts';

/** The kinds of failure, the gravest first. */
const FAILURE_KINDS = ['violation', 'program', 'diverged', 'broken'] as const;
export type FailureKind = (typeof FAILURE_KINDS)[number];

/** What a pass needs. Each is an option that is on by default, and the user can switch it off by name. */
export type Requirement =
  | 'requireComplete'
  | 'requireEvidence'
  | 'requireCommands'
  | 'requireService'
  | 'requireLabels';

/** Every `text` is a clause that can follow "Failed:" or "Incomplete:". */
export interface Failure {
  readonly kind: FailureKind;
  readonly text: string;
}

/** Something that was asked and not judged, or that had nothing to judge. */
export interface Gap {
  readonly text: string;
  /** Switching this off accepts the gap. Without one, no option does. */
  readonly requirement?: Requirement;
}

export interface Findings {
  readonly failures?: readonly Failure[];
  readonly gaps?: readonly Gap[];
  /** Remarks that hide no wrong result. They count only under `strict`. */
  readonly warnings?: readonly string[];
  /** Whether a signal ended the work early. Report the work that is left as a gap. */
  readonly interrupted?: boolean;
}

/** An absent requirement is in force. */
export type Demands = { readonly [key in Requirement | 'strict']?: boolean };

export interface Conclusion {
  readonly state: 'passed' | 'failed' | 'incomplete' | 'interrupted';
  /** The gravest kind of failure; null unless the state is `failed`. */
  readonly failure: FailureKind | null;
  /** What was not judged, and what of that an option has accepted. */
  readonly missing: readonly string[];
  readonly accepted: readonly string[];
  /** The last line of a report. */
  readonly text: string;
}

/** The last line names this many gaps, and counts the others. */
const NAMED_MAX = 3;

/**
 * @param passed the clause that follows "Passed:", which says what was checked
 * @param spell how the caller's user switches a requirement off; null where nobody can, as in the window
 */
export function decide(
  { failures = [], gaps = [], warnings = [], interrupted = false }: Findings,
  demands: Demands,
  passed: string,
  spell: ((requirement: Requirement) => string) | null = asFlag,
): Conclusion {
  const open = gaps.filter(({ requirement }) => interrupted || !requirement || demands[requirement] !== false);
  const missing = textsOf(open);
  const accepted = textsOf(gaps.filter((gap) => !open.includes(gap)));
  const conclusion = (state: Conclusion['state'], text: string, failure: FailureKind | null = null) => ({
    state,
    failure,
    missing,
    accepted,
    text,
  });
  const [worst] = FAILURE_KINDS.flatMap((kind) => failures.filter((failure) => failure.kind === kind));
  if (worst !== undefined) return conclusion('failed', `Failed: ${joined([worst.text])}`, worst.kind);
  if (open.length > 0 && interrupted) return conclusion('interrupted', `Interrupted: ${joined(missing)}`);
  if (open.length > 0) {
    const needed = [...new Set(open.map(({ requirement }) => requirement))];
    const options = spell && needed.every((one) => one !== undefined) ? needed.map(spell) : [];
    const way = options.length > 0 ? ` To accept that, give ${options.join(' and ')}.` : '';
    return conclusion('incomplete', `Incomplete: ${joined(missing)}${way}`);
  }
  // The user has accepted these by name.
  const others = warnings.filter((warning) => !accepted.includes(warning));
  if (demands.strict && others.length > 0) {
    return conclusion('incomplete', `Incomplete: --strict accepts no warning. ${joined(others)}`);
  }
  return conclusion('passed', `Passed: ${passed}.${accepted.length > 0 ? ` Accepted: ${joined(accepted)}` : ''}`);
}

/** Joins the findings of a result's parts. */
export function allFindings(parts: readonly Findings[]): Required<Findings> {
  return {
    failures: parts.flatMap(({ failures = [] }) => failures),
    gaps: parts.flatMap(({ gaps = [] }) => gaps),
    warnings: parts.flatMap(({ warnings = [] }) => warnings),
    interrupted: parts.some(({ interrupted }) => interrupted),
  };
}

export const asFlag = (requirement: Requirement): string => `--no-${kebabCase(requirement)}`;

/** How a caller of the library switches a requirement off. */
export const asOption = (requirement: Requirement): string => `${requirement}: false`;

function textsOf(gaps: readonly Gap[]): string[] {
  return [...new Set(gaps.map(({ text }) => text))];
}

const clauseOf = (text: string): string => text.replaceAll(/\s*\n\s*/g, ' ').replace(/\.$/, '');

/** Joins clauses, and ends the sentence. */
function joined(clauses: readonly string[]): string {
  const others = clauses.length - NAMED_MAX;
  const text = [...clauses.slice(0, NAMED_MAX).map(clauseOf), ...(others > 0 ? [`and ${others} more`] : [])].join('; ');
  return text.endsWith('?') ? text : `${text}.`;
}
