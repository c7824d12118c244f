import {
  INPUT_CONTROL,
  INPUT_END,
  INPUT_FIRE,
  INPUT_MESSAGE,
  INPUT_REQUEST,
  INPUT_START,
  writeHead,
} from '#cluster/scheduler/batch.ts';
import { checksumOf, writeChecksum } from '#cluster/scheduler/checksum.ts';
import type { CrashPoint } from '#cluster/events/events.ts';
import { recordedEffects } from '#protocols/kit/effects.ts';
import { NodeRunner } from '#cluster/runner/runner.ts';
import { healthyConditions } from '#cluster/network/faults/conditions.ts';
import type { NodeConditions } from '#cluster/network/faults/fault.ts';
import { Writer } from '#util/codec.ts';
import { puppet, puppetScript, type Action } from './puppet.ts';
import { setupOf } from './setup.ts';

export function runner(observe = false, stored: { key: string; value: number }[] = []) {
  return new NodeRunner({ protocol: puppet, setup: setupOf(1, [1, 2], { limit: 0 }, 1), stored, observe });
}

export type Input =
  | { at: number; start: true }
  | { at: number; ask: readonly Action[] }
  | { at: number; hear: readonly Action[]; flip?: number }
  | { at: number; fire: string };

interface Options {
  single?: boolean;
  crashAt?: CrashPoint;
  control?: Partial<NodeConditions> & { readonly frozenUntil?: number };
}

export function batch(from: number, until: number, inputs: readonly Input[], options: Options = {}): Uint8Array {
  const writer = new Writer();
  writeHead(writer, { from, until, single: options.single ?? false, crashAt: options.crashAt ?? 'now' });
  let last = from;
  if (options.control !== undefined) {
    const { frozenUntil = 0, ...conditions } = options.control;
    writer.byte(INPUT_CONTROL);
    writer.uint(0);
    writer.text(JSON.stringify({ conditions: { ...healthyConditions(), ...conditions }, frozenUntil }));
  }
  for (const input of inputs) {
    writer.byte(
      'start' in input ? INPUT_START : 'ask' in input ? INPUT_REQUEST : 'fire' in input ? INPUT_FIRE : INPUT_MESSAGE,
    );
    writer.uint(input.at - last);
    last = input.at;
    if ('ask' in input) {
      writer.uint(1);
      writer.text(JSON.stringify({ slot: 1, value: puppetScript(...input.ask) }));
    } else if ('fire' in input) {
      writer.text(input.fire);
    } else if ('hear' in input) {
      const body = new Writer();
      body.text(JSON.stringify({ actions: input.hear }));
      writer.byte(2);
      writer.byte(0);
      writeChecksum(writer, checksumOf(body.bytes, 0, body.length));
      if (input.flip !== undefined) body.bytes[input.flip >> 3]! ^= 1 << (input.flip & 7);
      writer.uint(body.length);
      writer.raw(body.bytes, 0, body.length);
    }
  }
  writer.byte(INPUT_END);
  return writer.view().slice();
}

export function started() {
  const node = runner();
  node.run(batch(0, 1, [{ at: 0, start: true }]));
  const run = (from: number, until: number, inputs: readonly Input[] = [], options: Options = {}) => {
    const { output, saves } = node.run(batch(from, until, inputs, options));
    const text = Buffer.from(output.bytes).toString('latin1');
    const notes = ['one', 'two', 'three', 'four', 'tick', 'tock']
      .flatMap((word) => {
        const at = text.lastIndexOf(`${String.fromCharCode(recordedEffects.note.number, word.length)}${word}`);
        return at < 0 ? [] : [{ word, at }];
      })
      .sort((a, b) => a.at - b.at)
      .map(({ word }) => word);
    const { nextDue, blockedUntil, busy } = output;
    return {
      notes,
      saves: saves.flatMap(({ writes }) => writes.map(([key]) => key)),
      nextDue,
      blockedUntil,
      busy,
      output,
    };
  };
  return { node, run };
}
