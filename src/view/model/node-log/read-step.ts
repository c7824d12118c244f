/** Decodes the events of a step for a narrator. */
import type { LogRow } from '#view/text/log.ts';
import { recordedEffects, type RecordedEffect } from '#protocols/kit/effects.ts';
import type { Heard, NodeStep, StepInput } from '#protocols/kit/face/narrator.ts';
import type { AnyProtocol, NodeId, Reply, Saved } from '#protocols/kit/protocol.ts';
import { Reader } from '#util/codec.ts';

export interface ReadStep extends NodeStep<unknown> {
  readonly sent: readonly SentPackets[];
}

interface SentPackets {
  readonly to: NodeId[];
  readonly message: unknown;
  readonly kind: number;
  readonly body: Uint8Array;
  readonly packets: number[];
}

/** How many of the latest messages a send is compared with. The packets of a broadcast leave together. */
const LOOK_BACK = 8;

/** @param rows counted inputs, then the step's input, then its effects, also those that waited for a disk */
export function readLoggedStep(protocol: AnyProtocol, node: NodeId, rows: readonly LogRow[]): ReadStep {
  let input: StepInput<unknown> = { type: 'other' };
  const [heard, sent, saved]: [Heard<unknown>[], SentPackets[], Saved[]] = [[], [], []];
  const [effects, replies]: [RecordedEffect[], Reply[]] = [[], []];
  for (const { event, packet } of rows) {
    switch (event.type) {
      case 'deliver':
        if (packet === null) break;
        heard.push({ from: packet.from, message: protocol.decode(packet.kind, new Reader(packet.body)) });
        input = { type: 'message', ...heard.at(-1)! };
        break;
      case 'timer':
        input = { type: 'timer', name: event.name };
        break;
      case 'request':
        input = { type: 'request', request: JSON.parse(event.body) };
        break;
      case 'broken':
        input = { type: 'broken', peer: event.peer };
        break;
      case 'start':
        input = { type: 'start' };
        break;
      case 'send': {
        const { kind, body, to, packet: number } = event;
        const same = sent.slice(-LOOK_BACK).find((one) => one.kind === kind && sameBytes(one.body, body));
        if (same === undefined || same.to.includes(to))
          sent.push({ to: [to], message: protocol.decode(kind, new Reader(body)), kind, body, packets: [number] });
        else {
          same.to.push(to);
          same.packets.push(number);
        }
        break;
      }
      case 'save':
        for (const record of event.records) saved.push(record);
        break;
      case 'reply':
        replies.push(event.reply);
        break;
      default:
        if (event.type in recordedEffects) effects.push(event as RecordedEffect);
    }
  }
  return { node, input, heard, sent, saved, effects, replies };
}

function sameBytes(a: Uint8Array, b: Uint8Array): boolean {
  return a.length === b.length && a.every((byte, at) => byte === b[at]);
}
