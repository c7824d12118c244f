/**
 * Follows what a run gives a `never` or an `at most` to judge. Only events count: a command that was skipped or never ran
 * proposes nothing. That a correct protocol cannot break an expectation is no lack of evidence.
 */
import type { RunEvent } from '#cluster/events/events.ts';
import { namesOperation } from '#cluster/script/named-value.ts';
import type { ObservedRun } from '#cluster/script/observer-state.ts';
import type { Pattern } from '#cluster/script/patterns.ts';
import { looksSame } from '#cluster/world/same-text.ts';
import { isClient, nameOf, type AnyProtocol, type NodeId, type Saved } from '#protocols/kit/protocol.ts';
import { PROGRAM } from '#protocols/program/config.ts';
import { sortOf, textOf, textOfOperation } from '#protocols/log-service/command.ts';
import type { Operation } from '#protocols/log-service/operation.ts';
import { parseValue } from '#protocols/log-service/text.ts';
import { plural } from '#util/plural.ts';
import { nodesNamedIn, type Expectation } from '../expectations/expectations.ts';
import { whyNobodyCan } from './actors.ts';
import { NOTHING_ANSWERED } from '#cluster/checks/linearizability/answered.ts';
import { FIXED_RESULT, proposalIn, whyUnproposed, whyUnwritten } from './values.ts';
import { labelledBy } from '#cluster/world/votes.ts';

const SUGGESTIONS_MAX = 100;

/** The conditions that only a program's own reports can make true, and the event that such a report causes. */
const REPORTED: { readonly [type in Pattern['type']]?: readonly [event: RunEvent['type'], what: string] } = {
  leads: ['lead', 'a leader'],
  'leader-changes': ['lead', 'a leader'],
  chosen: ['decided', 'a commit'],
  learns: ['decided', 'a commit'],
  applies: ['apply', 'an applied entry'],
  saves: ['save', 'a save'],
};

const ABOUT_VALUES: readonly Pattern['type'][] = ['chosen', 'learns', 'accepts', 'applies', 'conflict'];
/** Elections bring these about too. A protocol without elections does nothing until a value is proposed. */
const ABOUT_RANKS: readonly Pattern['type'][] = [
  'violated',
  'promises',
  'leads',
  'leader-changes',
  'refused',
  'message',
  'saves',
];
/** The checks that look at nothing but replies. */
const REPLY_CHECKS: readonly string[] = ['OnceInEffect', 'IdsUnique', 'IdsNeverFall'];

/** Its size does not grow with the run, because every checkpoint copies it. */
export interface EvidenceState {
  /** The values that expectations name, and that nobody has proposed yet; likewise the results that nobody has written. */
  readonly unproposed: Set<string>;
  readonly unwritten: Set<string>;
  /** The first proposals and written values, from which a correction is suggested. */
  readonly proposals: Set<string>;
  readonly writes: Set<string>;
  /** Every server that the run has had. */
  readonly servers: Set<NodeId>;
  readonly crashed: Set<NodeId>;
  readonly requesters: Set<NodeId>;
  readonly seen: Set<RunEvent['type']>;
  hasProposal: boolean;
}

/** Either what there was to judge (empty if the condition needs nothing), or the rest of a warning. */
export type EvidenceResult = { readonly basis: string; readonly lack?: never } | { readonly lack: string };

const nothing = (why: string): EvidenceResult => ({ lack: `tests nothing, because ${why}` });

export class Evidence {
  readonly #protocol: AnyProtocol;
  readonly #run: ObservedRun;
  readonly #state: EvidenceState;

  constructor(list: readonly Expectation[], protocol: AnyProtocol, run: ObservedRun, from?: EvidenceState) {
    this.#protocol = protocol;
    this.#run = run;
    const limits = list.flatMap(({ subject }) =>
      subject.type === 'occurs' && subject.min === 0 ? subject.pattern : [],
    );
    this.#state = (from && copyOf(from)) ?? {
      unproposed: new Set(limits.flatMap((one) => ('value' in one ? (one.value ?? []) : []))),
      unwritten: new Set(limits.flatMap((one) => (one.type === 'answered' ? (one.result ?? []) : []))),
      proposals: new Set(),
      writes: new Set(),
      servers: new Set(run.nodes),
      crashed: new Set(),
      requesters: new Set(),
      seen: new Set(),
      hasProposal: false,
    };
  }

  save(): EvidenceState {
    return copyOf(this.#state);
  }

  take(event: RunEvent): void {
    const { seen, servers, crashed, requesters, unproposed, unwritten, hasProposal } = this.#state;
    seen.add(event.type);
    if (event.type === 'added') servers.add(event.node);
    if (event.type === 'crash' && !isClient(event.node)) crashed.add(event.node);
    if (event.type === 'invoke') requesters.add(event.node);
    if (hasProposal && unproposed.size + unwritten.size === 0) return;
    if (event.type === 'invoke') this.#takeOperation(event);
    else if (event.type === 'request') this.#takeRequest(event);
    else if (event.type === 'given' || event.type === 'save') this.#takeVotes(event.records);
    else if (event.type === 'label') this.#takeVotes(labelledBy(this.#protocol.votes, event) ?? []);
    else if (event.type === 'decided') this.#propose(event.value);
  }

  #takeOperation({ node, session, sequence, operation: json }: Extract<RunEvent, { type: 'invoke' }>): void {
    const { unwritten, writes } = this.#state;
    const operation = JSON.parse(json) as Operation;
    // A program words its entries as it likes, so only its reports show which of them exist.
    if (this.#protocol.name !== PROGRAM)
      this.#propose(
        textOf({ type: 'operation', client: node, session, sequence, operation }),
        textOfOperation(operation),
      );
    if (!('value' in operation)) return;
    if (writes.size < SUGGESTIONS_MAX) writes.add(operation.value);
    for (const result of unwritten)
      if ([result, parseValue(result) ?? result].some((text) => looksSame(text, operation.value)))
        unwritten.delete(result);
  }

  #takeRequest({ client, body }: Extract<RunEvent, { type: 'request' }>): void {
    if (this.#protocol.propose === null || client === 'operator') return;
    const { type, value } = JSON.parse(body) as { readonly type: string; readonly value?: string };
    // By hand, a proposer may begin before it has a value.
    this.#state.hasProposal ||= type !== 'configure';
    if (value !== undefined) this.#propose(value);
  }

  /** Votes show what no request does: a given state, and a leader's own entries. */
  #takeVotes(records: readonly Saved[]): void {
    const reader = this.#protocol.votes;
    if (reader === undefined) return;
    for (const record of records) {
      const vote = record.value === null || reader.slotOf(record) === 0 ? null : reader.voteOf(record);
      if (vote !== null) this.#propose(reader.valueOf(vote.command));
    }
  }

  #propose(value: string, spelling = value): void {
    const { unproposed, proposals } = this.#state;
    this.#state.hasProposal = true;
    if (proposals.size < SUGGESTIONS_MAX) proposals.add(spelling);
    for (const named of unproposed) {
      const wanted = proposalIn(named, this.#protocol);
      if (wanted === undefined) continue;
      if (looksSame(wanted, value) || (this.#protocol.clients > 0 && namesOperation(wanted, value)))
        unproposed.delete(named);
    }
  }

  /** Says that the expectation names a server which the run has not had; otherwise `null`. */
  whyAbsent(expectation: Expectation): string | null {
    const absent = nodesNamedIn(expectation).find((node) => !isClient(node) && !this.#state.servers.has(node));
    return absent === undefined ? null : `there is no ${nameOf(absent)}, and no command adds it`;
  }

  /** Weighs an expectation that has held so far, and whose condition occurred `occurred` times. */
  weigh(expectation: Expectation, occurred: number): EvidenceResult {
    const { subject } = expectation;
    if (subject.type !== 'occurs' || subject.min > 0 || subject.max === null) return { basis: '' };
    const { pattern, max } = subject;
    const { servers, seen, hasProposal } = this.#state;
    const cast = {
      protocol: this.#protocol,
      servers: servers.size,
      config: seen.has('configure') ? null : this.#run.config,
    };
    const why = this.whyAbsent(expectation) ?? whyNobodyCan(pattern, max + 1, cast);
    if (why !== null) return nothing(why);
    if (occurred > 0) return { basis: '' };
    if (pattern.type === 'answered') return this.#weighAnswer(pattern);
    const value = 'value' in pattern ? pattern.value : null;
    if (this.#protocol.name === PROGRAM) return this.#weighReports(pattern, value);
    const isLog = this.#protocol.propose === null;
    const unserved = isLog ? this.#whyUnserved(pattern) : null;
    if (unserved !== null) return nothing(unserved);
    // Leaders make the entries that are no operations, without being asked.
    if (value !== null && !(isLog && sortOf(value) !== 'command')) return this.#weighValue(value);
    if (ABOUT_VALUES.includes(pattern.type) || (!isLog && ABOUT_RANKS.includes(pattern.type)))
      return hasProposal ? { basis: 'there was a proposal' } : nothing('nobody proposes a value');
    const isIdle = pattern.type === 'violated' && !hasProposal && !seen.has('send') && !seen.has('lead');
    return isIdle ? nothing('nobody proposes a value or sends a message') : { basis: '' };
  }

  /** A log's clients ask even if no server is there, so their requests alone do not put its safety to a test. */
  #whyUnserved(pattern: Pattern): string | null {
    const { seen, servers, crashed } = this.#state;
    if (seen.has('return') || (pattern.type !== 'violated' && pattern.type !== 'conflict')) return null;
    if (pattern.type === 'violated' && REPLY_CHECKS.includes(pattern.check ?? '')) return NOTHING_ANSWERED;
    if (seen.has('lead') || seen.has('decided') || 2 * crashed.size < servers.size) return null;
    return `${crashed.size} of ${plural(servers.size, 'server')} crashed, none was elected, and ${NOTHING_ANSWERED}`;
  }

  #weighAnswer({ node, result }: Extract<Pattern, { type: 'answered' }>): EvidenceResult {
    const { requesters, unwritten, writes } = this.#state;
    if (result !== null && !FIXED_RESULT.test(result) && unwritten.has(result))
      return nothing(whyUnwritten(parseValue(result)!, [...writes]));
    if (node === null)
      return requesters.size > 0 ? { basis: 'a client asked' } : nothing('no client asks for anything');
    return requesters.has(node) ? { basis: `${nameOf(node)} asked` } : nothing(`${nameOf(node)} asks for nothing`);
  }

  #weighReports({ type }: Pattern, value: string | null): EvidenceResult {
    const [event, what] = REPORTED[type] ?? [];
    const never = (report: string) => ({ lack: `may test nothing, because the program never reported ${report}` });
    if (event !== undefined && !this.#state.seen.has(event)) return never(what!);
    if (value !== null && this.#state.unproposed.has(value)) return never(`the entry ${JSON.stringify(value)}`);
    return { basis: what === undefined ? '' : `the program reported ${what}` };
  }

  #weighValue(value: string): EvidenceResult {
    const { unproposed, proposals } = this.#state;
    if (unproposed.has(value)) return nothing(whyUnproposed(value, this.#protocol, [...proposals]));
    return { basis: `${JSON.stringify(proposalIn(value, this.#protocol))} was proposed` };
  }
}

function copyOf(state: EvidenceState): EvidenceState {
  return {
    unproposed: new Set(state.unproposed),
    unwritten: new Set(state.unwritten),
    proposals: new Set(state.proposals),
    writes: new Set(state.writes),
    servers: new Set(state.servers),
    crashed: new Set(state.crashed),
    requesters: new Set(state.requesters),
    seen: new Set(state.seen),
    hasProposal: state.hasProposal,
  };
}
