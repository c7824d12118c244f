import { logGroups, type LogGroup, type LogRow } from '#view/text/log.ts';
import type { AnyProtocol, NodeId } from '#protocols/kit/protocol.ts';

/** What *Events* lists: a line for each step, those and the folded gossip, or a row for each event. */
export type LogDepth = 'steps' | 'gossip' | 'events';

export interface LogFilter {
  /** Keeps events of these nodes and cluster-wide events. Empty means all nodes. */
  readonly nodes: ReadonlySet<NodeId>;
  readonly groups: ReadonlySet<LogGroup>;
  /** Packet kinds to hide. */
  readonly silent: ReadonlySet<number>;
  /** A substring, or a regular expression between slashes. Empty matches everything. */
  readonly text: string;
}

const quietGroups: readonly LogGroup[] = ['disk', 'timers'];

export const defaultLogFilter: LogFilter = {
  nodes: new Set(),
  groups: new Set(logGroups.filter((group) => !quietGroups.includes(group))),
  silent: new Set(),
  text: '',
};

export type TextTest = (sentence: string) => boolean;

/**
 * Compiles a filter's text. `test` is `null` if the text is empty or invalid; `error` describes an invalid regular
 * expression.
 */
export function compileTextFilter(text: string): { readonly test: TextTest | null; readonly error: string | null } {
  const typed = text.trim();
  if (typed === '') return { test: null, error: null };
  const expression = /^\/(.+)\/([a-z]*)$/s.exec(typed);
  if (expression === null) {
    const wanted = typed.toLowerCase();
    return { test: (sentence) => sentence.toLowerCase().includes(wanted), error: null };
  }
  try {
    // The g and y flags make `test` stateful, which would skip every other matching row.
    const pattern = new RegExp(expression[1]!, expression[2]!.replace(/[gy]/g, ''));
    return { test: (sentence) => pattern.test(sentence), error: null };
  } catch (error) {
    return {
      test: null,
      error: `Not a regular expression: ${(error as Error).message.replace(/^Invalid regular expression: /, '')}`,
    };
  }
}

export function routineKinds({ messages }: AnyProtocol): ReadonlySet<number> {
  return new Set(messages.flatMap(({ routine }, kind) => (routine === true ? [kind] : [])));
}

function kindOf({ event, packet }: LogRow): number | undefined {
  return event.type === 'send' ? event.kind : packet?.kind;
}

/** Applies every filter except the text, which needs the row's sentence and is therefore expensive. */
export function passesLogFilter(filter: LogFilter, row: LogRow): boolean {
  if (!filter.groups.has(row.group)) return false;
  if (row.group === 'messages' && filter.silent.has(kindOf(row) ?? -1)) return false;
  return filter.nodes.size === 0 || row.nodes.length === 0 || row.nodes.some((node) => filter.nodes.has(node));
}
