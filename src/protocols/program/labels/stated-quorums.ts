/** Reads and checks the quorum sizes that a program states in `init_ok`. */
import { ENGINE_PROGRAM_SHAPES } from '#protocols/kit/engine.ts';
import { violationOf } from '#protocols/kit/proofs/violation.ts';
import { nameOf } from '#protocols/kit/protocol.ts';
import { isObject } from '../json-text.ts';
import type { PuppetTurn } from '../turn.ts';
import { majorities, sizesText, type QuorumSizes } from './quorums.ts';
import { QUORUMS_MEET } from './unchecked.ts';

export function sizesOf({ state, port }: PuppetTurn): QuorumSizes {
  return port.shared.paxos.quorums ?? majorities(state.setup.nodes.length);
}

/** Takes the field `quorum_sizes` of a server's `init_ok`. @returns whether its form is valid */
export function stateQuorums({ state: { setup }, port, out }: PuppetTurn, given: unknown): boolean {
  if (setup.engine < ENGINE_PROGRAM_SHAPES || setup.config.mode !== 'lock-step') return true;
  const { paxos } = port.shared;
  const servers = setup.nodes.length;
  const isSize = (size: unknown): size is number =>
    Number.isInteger(size) && Number(size) >= 1 && Number(size) <= servers;
  const { phase1, phase2 } = given == null ? majorities(servers) : isObject(given) ? given : { phase1: 0, phase2: 0 };
  if (!isSize(phase1) || !isSize(phase2)) return false;
  const fail = (why: string) =>
    port.violate(
      violationOf(QUORUMS_MEET, 0, `${nameOf(setup.node)} waits for ${sizesText({ phase1, phase2 })}, ${why}`, [
        port.seq,
      ]),
    );
  if (paxos.quorums === null) {
    paxos.quorums = { phase1, phase2 };
    // A crash at a save of this step must not undo it.
    if (given != null) out.unshift({ type: 'quorums', phase1, phase2 });
    if (phase1 + phase2 <= servers)
      fail(`which need not share one of the ${servers} servers: the two sizes must add up to at least ${servers + 1}`);
  } else if (paxos.quorums.phase1 !== phase1 || paxos.quorums.phase2 !== phase2)
    fail(`but an earlier start stated ${sizesText(paxos.quorums)}: every server must state the same sizes`);
  return true;
}
