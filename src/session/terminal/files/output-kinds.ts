/** The kinds of file that commands write, and how each begins. */

interface KindOfOutput {
  /** Completes “is not”. */
  readonly noun: string;
  /** Matches the start of a file that people do not edit by hand, so that its start is proof enough. */
  readonly machine?: RegExp;
  /** Matches the start of a file that people do edit. */
  readonly editable?: RegExp;
}

const anyOf = (...patterns: RegExp[]): RegExp => RegExp(patterns.map(({ source }) => source).join('|'));

const PICTURE = /^(?:<svg [^>]*>\n)?<svg xmlns="[^"]*" [^>]*font-family="Inter, [^>]* role="img"/;
const PAGE = /^<!doctype html>/;

export const outputKinds = {
  run: { noun: 'a saved run', editable: /^\{\s*"synod": ?"run"/ },
  picture: { noun: 'a picture by Synod', machine: PICTURE },
  log: { noun: 'a log by Synod', machine: /^[\d:]+\.\d{3} {2}/ },
  export: {
    noun: 'an export',
    machine: anyOf(
      PICTURE,
      /^\{"seq":\d+,"at":\d+,"type":/,
      /^seq,seconds,type,group,nodes,text\r?\n/,
      /^<!doctype html>[^]*<(?:script type="text\/plain" id="file">|svg id="stage" role="img")/,
    ),
    editable: anyOf(PAGE, /^from_s,to_s,/, /^\| From \|/, /^sequenceDiagram\n/, /^@startuml\n/, /^\n\n\S/),
  },
  grades: { noun: 'a table of grades', editable: /^\{"file":|^file,outcome,|^.*\n\nFile +Outcome / },
  story: { noun: 'a story of the library', editable: /^synod: \d|^Play a story |^\{"name":/m },
  // A key under the name of the students' sheet would give the answers away.
  key: { noun: 'an answer key', editable: /^<!doctype html>[^]*<section class="key">/ },
  practice: { noun: 'a practice set', editable: anyOf(PAGE, /^synod: \d+\ntitle: .* practice\b/) },
} as const satisfies Record<string, KindOfOutput>;

export type OutputKind = keyof typeof outputKinds;

/** Says whether a file that starts so can be of this kind, and whether that is certain. */
export function likenessTo(kind: OutputKind, start: string): 'certain' | 'possible' | 'none' {
  const { machine, editable }: KindOfOutput = outputKinds[kind];
  return machine?.test(start) ? 'certain' : editable?.test(start) ? 'possible' : 'none';
}
