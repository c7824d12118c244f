/** Encodes and decodes the bodies of Multi-Paxos messages. The packet carries the kind separately. */
import { NO_BALLOT } from '../../paxos-family/ballot.ts';
import type { Ballot } from '../../paxos-family/ballot.ts';
import { CodecError } from '#util/codec.ts';
import type { Reader, Writer } from '#util/codec.ts';
import {
  decodeServiceMessage,
  encodeServiceMessage,
  readCommand,
  readMany,
  readMembers,
  writeCommand,
  writeMembers,
} from '#protocols/log-service/messages/log-wire.ts';
import { ITEMS_MAX, KIND, messageKinds } from './messages.ts';
import type { MemberConfig, MultiPaxosMessage, SlotItem } from './messages.ts';

/** Maximum number of memberships in one snapshot. */
const CONFIGS_MAX = 64;

/** Writes the body of a message. */
export function encode(message: MultiPaxosMessage, writer: Writer): void {
  switch (message.type) {
    case 'prepare':
      writeBallot(writer, message.ballot);
      writer.uint(message.from);
      return;
    case 'promise':
      writeBallot(writer, message.ballot);
      writer.uint(message.diskId);
      writer.uint(message.from);
      writer.uint(message.next);
      writer.uint(message.edge);
      writer.uint(message.upTo);
      writeItems(writer, message.items);
      return;
    case 'accept':
      writeBallot(writer, message.ballot);
      writer.uint(message.slot);
      writer.uint(message.upTo);
      writeCommand(writer, message.command);
      return;
    case 'accepted':
      writeBallot(writer, message.ballot);
      writer.uint(message.slot);
      writer.uint(message.diskId);
      return;
    case 'refuse':
      writeBallot(writer, message.ballot);
      writeBallot(writer, message.promised);
      return;
    case 'decide':
      writeBallot(writer, message.ballot);
      writer.uint(message.upTo);
      return;
    case 'heartbeat':
      writeBallot(writer, message.ballot);
      writer.uint(message.upTo);
      writer.uint(message.round);
      writer.uint(message.lease);
      return;
    case 'alive':
      writeBallot(writer, message.ballot);
      writer.uint(message.diskId);
      writer.uint(message.round);
      return;
    case 'query':
      writer.uint(message.from);
      return;
    case 'learned':
      writer.byte(message.more ? 1 : 0);
      writeItems(writer, message.items);
      return;
    case 'snapshot':
      writer.uint(message.upTo);
      writeBallot(writer, message.ballot);
      writer.uint(message.configs.length);
      for (const { from, members } of message.configs) {
        writer.uint(from);
        writeMembers(writer, members);
      }
      writer.text(message.database);
      return;
    case 'prevote':
      writeBallot(writer, message.ballot);
      writer.uint(message.from);
      return;
    case 'prevoted':
      writeBallot(writer, message.ballot);
      writer.uint(message.diskId);
      writer.byte(message.granted ? 1 : 0);
      writeBallot(writer, message.promised);
      writer.uint(message.upTo);
      return;
    default:
      encodeServiceMessage(message, writer);
  }
}

/**
 * Reads the body of a message of the kind.
 * @throws CodecError when the bytes are not such a message.
 */
export function decode(kind: number, reader: Reader): MultiPaxosMessage {
  switch (kind) {
    case KIND.prepare:
      return { type: 'prepare', ballot: readBallot(reader), from: reader.uint() };
    case KIND.promise: {
      const [ballot, diskId, from] = [readBallot(reader), reader.uint(), reader.uint()];
      const [next, edge, upTo] = [reader.uint(), reader.uint(), reader.uint()];
      return { type: 'promise', ballot, diskId, from, next, edge, upTo, items: readItems(reader) };
    }
    case KIND.accept: {
      const [ballot, slot, upTo] = [readBallot(reader), reader.uint(), reader.uint()];
      return { type: 'accept', ballot, slot, upTo, command: readCommand(reader) };
    }
    case KIND.accepted:
      return { type: 'accepted', ballot: readBallot(reader), slot: reader.uint(), diskId: reader.uint() };
    case KIND.refuse:
      return { type: 'refuse', ballot: readBallot(reader), promised: readBallot(reader) };
    case KIND.decide:
      return { type: 'decide', ballot: readBallot(reader), upTo: reader.uint() };
    case KIND.heartbeat: {
      const [ballot, upTo] = [readBallot(reader), reader.uint()];
      return { type: 'heartbeat', ballot, upTo, round: reader.uint(), lease: reader.uint() };
    }
    case KIND.alive:
      return { type: 'alive', ballot: readBallot(reader), diskId: reader.uint(), round: reader.uint() };
    case KIND.query:
      return { type: 'query', from: reader.uint() };
    case KIND.learned: {
      const more = reader.byte() !== 0;
      return { type: 'learned', more, items: readItems(reader) };
    }
    case KIND.snapshot: {
      const [upTo, ballot] = [reader.uint(), readBallot(reader)];
      const configs = readMany(reader, CONFIGS_MAX, (): MemberConfig => ({
        from: reader.uint(),
        members: readMembers(reader),
      }));
      return { type: 'snapshot', upTo, ballot, configs, database: reader.text() };
    }
    case KIND.prevote:
      return { type: 'prevote', ballot: readBallot(reader), from: reader.uint() };
    case KIND.prevoted: {
      const [ballot, diskId, granted] = [readBallot(reader), reader.uint(), reader.byte() !== 0];
      return { type: 'prevoted', ballot, diskId, granted, promised: readBallot(reader), upTo: reader.uint() };
    }
    default:
      return decodeOther(kind, reader);
  }
}

function decodeOther(kind: number, reader: Reader): MultiPaxosMessage {
  if (kind < KIND.request || kind > KIND.answer) throw new CodecError(`no message of Multi-Paxos has kind ${kind}`);
  return decodeServiceMessage(messageKinds[kind]!.name as Parameters<typeof decodeServiceMessage>[0], reader);
}

function writeItems(writer: Writer, items: readonly SlotItem[]): void {
  writer.uint(items.length);
  for (const { slot, ballot, command } of items) {
    writer.uint(slot);
    writeBallot(writer, ballot);
    writeCommand(writer, command);
  }
}

function readItems(reader: Reader): SlotItem[] {
  return readMany(reader, ITEMS_MAX, () => ({
    slot: reader.uint(),
    ballot: readBallot(reader),
    command: readCommand(reader),
  }));
}

function writeBallot(writer: Writer, ballot: Ballot): void {
  writer.uint(ballot.round);
  if (ballot.round > 0) writer.uint(ballot.node);
}

function readBallot(reader: Reader): Ballot {
  const round = reader.uint();
  return round === 0 ? NO_BALLOT : { round, node: reader.uint() };
}
