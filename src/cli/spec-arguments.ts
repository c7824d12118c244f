/** What `synod spec` takes. */
import * as z from 'zod';
import { mutantsOf, specNames, specOf, type SpecName } from '../protocols/specifications.ts';
import { quorumsOf } from '../protocols/paxos-family/spec/quorums.ts';
import { checkScope, ScopeError, type Specification } from '../protocol/specification.ts';
import type { LogScope } from '../protocols/multipaxos/proofs/specification.ts';
import { ProtocolError } from '../protocol/protocol.ts';
import { checkQuorum, type QuorumSystem } from '../protocol/quorum.ts';
import { splitArguments, UsageError, wholeNumber } from './argument-values.ts';

export interface SpecOptions {
  readonly type: 'spec';
  readonly name: SpecName;
  readonly scope: LogScope;
  /** Where the quorums of the scope come from. */
  readonly system: QuorumSystem;
  /** What is broken in it; null: nothing. */
  readonly mutant: string | null;
  /** Properties that are looked at; null: all. */
  readonly only: readonly string[] | null;
  /** The search gives up after so many states. */
  readonly states: number;
  /** States that differ only in names count as one. */
  readonly symmetry: boolean;
  readonly json: boolean;
}

/** A few GB: a state takes about 30 bytes. */
const STATES_DEFAULT = 50_000_000;
const STATES_MAX = 1_000_000_000;

const options = {
  acceptors: { type: 'string' },
  values: { type: 'string' },
  'max-ballot': { type: 'string' },
  slots: { type: 'string' },
  servers: { type: 'string' },
  'max-term': { type: 'string' },
  entries: { type: 'string' },
  symmetry: { type: 'boolean' },
  q1: { type: 'string' },
  q2: { type: 'string' },
  quorum: { type: 'string' },
  mutant: { type: 'string' },
  only: { type: 'string' },
  states: { type: 'string' },
  json: { type: 'boolean' },
} as const;

/** @throws UsageError saying which argument is wrong and what it must be. */
export function readSpecArguments(args: readonly string[]): SpecOptions {
  const { values: given, positionals } = splitArguments(args, options);
  const [text = '', ...more] = positionals;
  const name = specNames.find((each) => each === text);
  if (name === undefined || more.length > 0) {
    throw new UsageError(`synod spec takes one of ${specNames.join(', ')}, not ${positionals.join(' ') || 'nothing'}`);
  }
  /** Its servers elect a leader, who has a log. */
  const isRaft = name === 'raft' || name === 'zab';
  if (given.slots !== undefined && name !== 'multipaxos') throw new UsageError('--slots is for multipaxos: the others have no log');
  const ofRaft = (['servers', 'max-term', 'entries'] as const).find((option) => given[option] !== undefined);
  if (ofRaft !== undefined && !isRaft) throw new UsageError(`--${ofRaft} is for raft and zab`);
  const ofPaxos = (['acceptors', 'max-ballot'] as const).find((option) => given[option] !== undefined);
  if (ofPaxos !== undefined && isRaft) throw new UsageError(`${name} has --servers, --max-term and --entries, and no --${ofPaxos}`);
  const acceptors = isRaft ? number('servers', given.servers, 3, 1, 7) : number('acceptors', given.acceptors, 3, 1, 8);
  const system = systemOf(given, acceptors);
  const scope: LogScope = {
    acceptors,
    values: number('values', given.values, isRaft ? 1 : 2, 1, 30),
    maxBallot: isRaft ? number('max-term', given['max-term'], 2, 1, 7) : number('max-ballot', given['max-ballot'], 1, 0, 29),
    slots: isRaft ? number('entries', given.entries, 2, 1, 6) : number('slots', given.slots, 2, 1, 8),
    quorums: quorumsOf(system, acceptors),
  };
  if (!isRaft) checkSize(scope);
  const mutant = given.mutant === undefined ? null : mutantOf(name, given.mutant);
  if (given.symmetry === true && name !== 'raft') throw new UsageError('--symmetry is for raft');
  return {
    type: 'spec',
    name,
    scope,
    system,
    mutant,
    only: given.only === undefined ? null : propertiesOf(specOf(name, scope, mutant), given.only),
    states: number('states', given.states, STATES_DEFAULT, 1, STATES_MAX),
    symmetry: given.symmetry === true,
    json: given.json === true,
  };
}

function number(name: string, text: string | undefined, usual: number, min: number, max: number): number {
  return text === undefined ? usual : wholeNumber(`--${name}`, text, z.int().min(min).max(max));
}

export const SPEC_HELP = `spec searches a specification exhaustively: every reachable state, and every step. It
prints their number, and the shortest path to a violation, if there is one.

  NAME             ${specNames.join(', ')}
  --acceptors N    1 to 8; by default 3
  --values N       by default 2; values times ballots can be up to 30
  --max-ballot N   the highest ballot; the lowest is 0; by default 1
  --slots N        slots of the log of multipaxos, 1 to 8; by default 2
  --servers N      for raft and zab, instead of acceptors: 1 to 7; by default 3
  --max-term N     for raft and zab: the highest term or epoch, 1 to 7; by default 2
  --entries N      for raft and zab: entries that a log can have, 1 to 6; by default 2
  --q1 N --q2 N    size of a quorum in phase 1 and 2; by default majorities
  --quorum JSON    any quorum system, as in a scenario:
                   {"type":"grid","rows":2,"columns":2}
  --mutant NAME    breaks one rule on purpose:
                   ${wrap([...new Set(specNames.flatMap((name) => mutantsOf(name).map((mutant) => mutant.name)))])}
  --only NAMES     checks only these properties, separated by commas, as in Agreement
  --symmetry       counts states that differ only in the names of servers and
                   values as one; raft only
  --states N       gives up after this many states; by default 50000000
  --json           one line of JSON: distinct, generated, depth, violation, and more
`;

/** Words for the right column of the help, three to a line. */
function wrap(words: readonly string[]): string {
  const lines: string[] = [];
  for (let at = 0; at < words.length; at += 3) lines.push(words.slice(at, at + 3).join(', '));
  return lines.join(`,\n${' '.repeat(19)}`);
}

interface QuorumOptions {
  readonly q1?: string | undefined;
  readonly q2?: string | undefined;
  readonly quorum?: string | undefined;
}

function systemOf({ q1, q2, quorum }: QuorumOptions, acceptors: number): QuorumSystem {
  if (quorum !== undefined && (q1 ?? q2) !== undefined) throw new UsageError('--quorum cannot be given together with --q1 and --q2');
  if (quorum !== undefined) return readSystem(quorum, acceptors);
  if (q1 === undefined && q2 === undefined) return { type: 'majority' };
  if (q1 === undefined || q2 === undefined) throw new UsageError('--q1 and --q2 must be given together');
  return { type: 'counted', phase1: number('q1', q1, 1, 1, acceptors), phase2: number('q2', q2, 1, 1, acceptors) };
}

function readSystem(text: string, acceptors: number): QuorumSystem {
  const nodes = Array.from({ length: acceptors }, (_, index) => index + 1);
  try {
    return checkQuorum('--quorum', JSON.parse(text), nodes, 'acceptor');
  } catch (error) {
    if (error instanceof ProtocolError) throw new UsageError(error.message);
    if (error instanceof SyntaxError) throw new UsageError(`--quorum must be a quorum system as JSON, not ${JSON.stringify(text)}`);
    throw error;
  }
}

function checkSize(scope: LogScope): void {
  try {
    checkScope(scope);
  } catch (error) {
    if (error instanceof ScopeError) throw new UsageError(error.message);
    throw error;
  }
}

function mutantOf(name: SpecName, text: string): string {
  const known = mutantsOf(name).map((mutant) => mutant.name);
  if (known.includes(text)) return text;
  const there = known.length === 0 ? 'it has none' : `there are ${known.join(', ')}`;
  throw new UsageError(`--mutant: there is no mutant ${JSON.stringify(text)} of ${name}; ${there}`);
}

function propertiesOf({ name, invariants, steps }: Specification, text: string): string[] {
  const known = [...invariants, ...steps].map((property) => property.name);
  return text.split(',').map((each) => {
    const property = each.trim();
    if (known.includes(property)) return property;
    throw new UsageError(`--only: ${name} has no property ${JSON.stringify(property)}; it has ${known.join(', ')}`);
  });
}
