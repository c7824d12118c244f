import { givenKitOf, givenReach } from '#cluster/setup/given.ts';
import { BrokenRule, type GivenStart, type GivenState } from '#protocols/kit/given.ts';
import { idOf, NODES_MAX, ProtocolError } from '#protocols/kit/protocol.ts';
import type { Reachability } from '#protocols/kit/reachability.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { capital } from '#util/format.ts';
import { withoutNames } from '#util/names.ts';

export interface GivenDraft {
  count: number;
  /** A row for every possible server, so that lowering the server count loses no text. */
  readonly rows: string[][];
}

export interface GivenDraftProblem {
  readonly title: string;
  readonly text: string;
  readonly row: number;
  readonly columns: readonly number[];
}

export interface GivenDraftStart extends GivenStart {
  /** Searches for a history of the state, which can take a second. */
  reach(): Reachability;
}

export function draftOf(protocol: string, state: GivenState, count = Object.keys(state).length): GivenDraft {
  const { form } = givenKitOf(protocol);
  return { count, rows: Array.from({ length: NODES_MAX }, (_, at) => form.toRow(state[idOf(at + 1)] ?? {})) };
}

export function validateDraft(
  protocol: string,
  { count, rows }: GivenDraft,
  config: unknown,
): GivenDraftStart | GivenDraftProblem {
  const { form, read } = givenKitOf(protocol);
  const nodes = Array.from({ length: count }, (_, at) => at + 1);
  const servers = nodes.map((node) => [idOf(node), form.fromRow(rows[node - 1]!.map((text) => text.trim()))]);
  try {
    const settings: unknown = protocolNamed(protocol).config(config, nodes);
    const start = withoutNames(() => read(Object.fromEntries(servers), nodes, settings));
    return { ...start, reach: () => givenReach({ protocol, nodes, config: settings, given: start.state }) };
  } catch (error) {
    if (!(error instanceof ProtocolError)) throw error;
    const [, name, ...rest] = error.field.split('.');
    const path = rest.join('.');
    const columns = form.columns.flatMap(({ field }, at) =>
      field.startsWith(path) || path.startsWith(field) ? at : [],
    );
    const place = { row: nodes.findIndex((node) => idOf(node) === name), columns };
    if (error instanceof BrokenRule)
      return { ...place, title: `Impossible, by the rule ${error.rule}`, text: `${capital(error.why)}.` };
    const title = path === '' ? `Check ${name}` : `Check “${form.columns[columns[0]!]!.title}” of ${name}`;
    const subject = form.log && /\.\d+$/.test(path) ? `${form.log.item} ${Number(rest.at(-1)) + 1}` : 'It';
    return { ...place, title, text: `${subject} ${error.problem}.` };
  }
}
