/** TermNeverFalls, for a program that reports `raft`. */
import { ENGINE_REPORTED_TERMS } from '#protocols/kit/engine.ts';
import { violationOf } from '#protocols/kit/proofs/violation.ts';
import { isClient, nameOf } from '#protocols/kit/protocol.ts';
import type { PuppetTurn } from '../turn.ts';
import { noteChecked } from './invariants.ts';

const TERM_FIELD = /term"\s*:\s*(\d+)/gi;

/**
 * Checks the term at the end of a step. Raft must save a term only before it acts on it, so a restart may lose a term
 * that the server has merely reported.
 * @param isComplete whether the step's messages are sure to leave
 */
export function checkTerm(turn: PuppetTurn, isComplete: boolean): void {
  const { state, port } = turn;
  const { report, setup } = state;
  const { node, incarnation } = setup;
  const { facts } = port.shared;
  if (setup.engine < ENGINE_REPORTED_TERMS || facts.protocol !== 'raft' || !report?.hasTerm) return;
  // A pre-candidate may report the term that it asks about, which it has not entered.
  if (report.role.startsWith('pre')) return;
  noteChecked(facts, 'TermNeverFalls');
  const now = { term: report.term.round, seq: port.seq };
  const known = facts.terms.get(node);
  const hasRestarted = known?.incarnation !== incarnation;
  const floor = hasRestarted ? known?.actedOn : known?.reported;
  const hasFallen = floor !== undefined && now.term < floor.term;
  if (hasFallen && !(hasRestarted && facts.damaged.has(node))) {
    const text = hasRestarted
      ? `${nameOf(node)} had sent messages in term ${floor.term}, but restarted in term ${now.term}`
      : `${nameOf(node)} went back from term ${floor.term} to term ${now.term}`;
    port.violate(violationOf('TermNeverFalls', 0, text, [floor.seq, now.seq]));
  }
  const reported = !hasRestarted && floor?.term === now.term ? floor : now;
  let actedOn = hasFallen ? undefined : known?.actedOn;
  // A wall-clock program has no steps, so it may have printed these messages before it entered the term.
  const isInTerm = setup.config.mode === 'lock-step' || reported !== now;
  if (actedOn?.term !== now.term && isComplete && isInTerm && actsOn(turn, now.term)) actedOn = now;
  facts.terms.set(node, { incarnation, reported, actedOn });
}

function actsOn({ state: { report, setup }, out }: PuppetTurn, term: number): boolean {
  return out.some((effect) => {
    if (effect.type !== 'send' || effect.to === setup.node) return false;
    // A follower can refuse or forward a request without relying on its term.
    if (isClient(effect.to) || effect.message.isOnce) return report!.role === 'leader';
    // A library that saves in the background may only now release a message of an earlier term.
    const named = [...effect.message.body.matchAll(TERM_FIELD)];
    return named.length === 0 || named.some(([, digits]) => Number(digits) === term);
  });
}
