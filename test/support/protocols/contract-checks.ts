/** Wraps a protocol to check the protocol contract at every step and record each broken law. */
import { isDeepStrictEqual } from 'node:util';
import { Reader, Writer } from '#util/codec.ts';
import type { AnyProtocol, Effect, NodeId } from '#protocols/kit/protocol.ts';

/** Records what was exercised, so that a test can tell that the laws were not checked vacuously. */
export interface ContractCoverage {
  steps: number;
  readonly kinds: Set<string>;
  readonly timers: Map<string, NodeId>;
  readonly broken: Set<string>;
}

/** Number of steps for which an old fork is rechecked, to detect state that it shares with the original. */
const KEPT = 25;

/**
 * Returns a protocol that checks the contract at every step.
 * @param withStates if false, states are not compared, and only messages, records and timers are checked
 */
export function withContractChecks(protocol: AnyProtocol, seen: ContractCoverage, withStates = true): AnyProtocol {
  const kept = new Map<NodeId, { state: unknown; text: string; steps: number }>();
  const textOf = (state: unknown, view = protocol.view(state)): string =>
    JSON.stringify([protocol.memory(state), view]);

  function demand(law: string, isKept: boolean): void {
    if (!isKept) seen.broken.add(law);
  }

  function message(given: unknown): void {
    const kind = protocol.kindOf(given);
    const { name } = protocol.messages[kind]!;
    seen.kinds.add(name);
    const writer = new Writer();
    protocol.encode(given, writer);
    const back = protocol.decode(kind, new Reader(writer.bytes, 0, writer.length));
    demand(`${name} arrives as it was sent`, isDeepStrictEqual(back, given));
    demand(`${name} is described`, protocol.describe(given) !== '');
  }

  function effect(node: NodeId, given: Effect<unknown>): void {
    if (given.type === 'send') message(given.message);
    else if (given.type === 'save')
      for (const record of given.records) demand('records are described', protocol.describeSaved(record) !== '');
    else if (given.type === 'setTimer') {
      demand('timers last', Number.isInteger(given.after) && given.after >= 1);
      demand('timers are described', protocol.describeTimer(given.name) !== '');
      seen.timers.set(given.name, node);
    }
  }

  return {
    ...protocol,
    step(state, input) {
      const { node } = state as { readonly node: NodeId };
      if (!withStates) {
        const effects = protocol.step(state, input);
        for (const one of effects) effect(node, one);
        return effects;
      }
      const twin = protocol.fork(state);
      const before = textOf(twin);
      const view = protocol.view(state);
      const shown = JSON.stringify(view);
      const effects = protocol.step(state, input);
      demand('a view stays as it is', JSON.stringify(view) === shown);
      demand('a fork does not see what happens to the other', textOf(twin) === before);
      demand('the same input has the same effects', isDeepStrictEqual(protocol.step(twin, input), effects));
      const after = textOf(twin);
      const viewAfter = protocol.view(state);
      demand('the same input leads to the same state', after === textOf(state, viewAfter));
      for (const one of effects) effect(node, one);
      const { slots } = viewAfter;
      demand(
        'slots ascend',
        slots.every(({ slot }, i) => i === 0 || slots[i - 1]!.slot < slot),
      );

      const older = kept.get(node);
      if (older !== undefined) demand('an older fork stays as it is', textOf(older.state) === older.text);
      if (older === undefined || ++older.steps > KEPT) kept.set(node, { state: twin, text: after, steps: 0 });
      seen.steps++;
      return effects;
    },
  };
}
