/** The binary encoding of ZAB's message bodies. The packet carries the message type separately. */
import { CodecError, type Reader, type Writer } from '#util/codec.ts';
import type { ClientMessage } from '#protocols/log-service/messages/client-messages.ts';
import {
  decodeServiceMessage,
  encodeServiceMessage,
  readCommand,
  readMany,
  readMembers,
  writeCommand,
  writeMembers,
} from '#protocols/log-service/messages/log-wire.ts';
import type { ChangeAnswer, ChangeRequest } from '#protocols/log-service/members/messages.ts';
import {
  ENTRIES_MAX,
  messageKinds,
  modes,
  type Config,
  type Entry,
  type Position,
  type ZabMessage,
  type Zxid,
} from './messages.ts';

/** Writes the body of a message. */
export function encode(message: ZabMessage, writer: Writer): void {
  switch (message.type) {
    case 'vote': {
      const { leader, current, last } = message.choice;
      writer.uint(message.round);
      writer.byte(modes.indexOf(message.mode));
      writer.byte(leader);
      writer.uint(current);
      writeZxid(writer, last);
      writer.uint(message.disk);
      writeConfig(writer, message.config);
      return;
    }
    case 'follower-info':
      writer.uint(message.round);
      writer.uint(message.accepted);
      writer.uint(message.disk);
      writer.byte(message.joins ? 1 : 0);
      return;
    case 'new-epoch':
      writer.uint(message.round);
      writer.uint(message.epoch);
      return;
    case 'ack-epoch':
      writer.uint(message.epoch);
      writer.uint(message.current);
      writePosition(writer, message.last);
      writer.byte(message.counts ? 1 : 0);
      return;
    case 'trunc':
      writer.uint(message.epoch);
      writePosition(writer, message.to);
      return;
    case 'diff':
      writer.uint(message.epoch);
      writer.uint(message.entries.length);
      for (const entry of message.entries) writeEntry(writer, entry);
      return;
    case 'snap':
      writer.uint(message.epoch);
      writePosition(writer, message.to);
      writeConfig(writer, message.config);
      writer.text(message.database);
      return;
    case 'new-leader':
      writer.uint(message.epoch);
      writer.uint(message.base);
      return;
    case 'ack':
    case 'up-to-date':
    case 'commit':
      writer.uint(message.epoch);
      writer.uint(message.upTo);
      return;
    case 'propose':
      writer.uint(message.index);
      writeEntry(writer, message.entry);
      return;
    case 'close':
      writer.uint(message.round);
      return;
    case 'ping':
    case 'pong':
      writer.uint(message.epoch);
      writer.uint(message.round);
      return;
    default:
      encodeServiceMessage(message, writer);
  }
}

/**
 * Decodes the body of a message whose type has the wire code `kind`.
 * @throws CodecError if the bytes are not a valid message of that type.
 */
export function decode(kind: number, reader: Reader): ZabMessage {
  const type = messageKinds[kind]?.name as ZabMessage['type'] | undefined;
  switch (type) {
    case undefined:
      throw new CodecError(`no message of ZAB has kind ${kind}`);
    case 'vote': {
      const [round, mode] = [reader.uint(), modes[reader.byte()]];
      if (mode === undefined) throw new CodecError('a vote has an unknown server mode');
      const choice = { leader: reader.byte(), current: reader.uint(), last: readZxid(reader) };
      return { type, round, mode, choice, disk: reader.uint(), config: readConfig(reader) };
    }
    case 'follower-info':
      return { type, round: reader.uint(), accepted: reader.uint(), disk: reader.uint(), joins: reader.byte() !== 0 };
    case 'new-epoch':
      return { type, round: reader.uint(), epoch: reader.uint() };
    case 'ack-epoch':
      return {
        type,
        epoch: reader.uint(),
        current: reader.uint(),
        last: readPosition(reader),
        counts: reader.byte() !== 0,
      };
    case 'trunc':
      return { type, epoch: reader.uint(), to: readPosition(reader) };
    case 'diff':
      return { type, epoch: reader.uint(), entries: readMany(reader, ENTRIES_MAX, () => readEntry(reader)) };
    case 'snap':
      return {
        type,
        epoch: reader.uint(),
        to: readPosition(reader),
        config: readConfig(reader),
        database: reader.text(),
      };
    case 'new-leader':
      return { type, epoch: reader.uint(), base: reader.uint() };
    case 'ack':
    case 'up-to-date':
    case 'commit':
      return { type, epoch: reader.uint(), upTo: reader.uint() };
    case 'propose':
      return { type, index: reader.uint(), entry: readEntry(reader) };
    case 'close':
      return { type, round: reader.uint() };
    case 'ping':
    case 'pong':
      return { type, epoch: reader.uint(), round: reader.uint() };
    default:
      return decodeServiceMessage(type, reader) as ClientMessage | ChangeRequest | ChangeAnswer;
  }
}

function writeZxid(writer: Writer, { epoch, counter }: Zxid): void {
  writer.uint(epoch);
  writer.uint(counter);
}

function readZxid(reader: Reader): Zxid {
  return { epoch: reader.uint(), counter: reader.uint() };
}

function writePosition(writer: Writer, position: Position): void {
  writer.uint(position.index);
  writeZxid(writer, position);
}

function readPosition(reader: Reader): Position {
  return { index: reader.uint(), ...readZxid(reader) };
}

function writeEntry(writer: Writer, entry: Entry): void {
  writeZxid(writer, entry);
  writer.byte(entry.leader);
  writeCommand(writer, entry.command);
}

function readEntry(reader: Reader): Entry {
  const { epoch, counter } = readZxid(reader);
  return { epoch, counter, leader: reader.byte(), command: readCommand(reader) };
}

function writeConfig(writer: Writer, { index, members }: Config): void {
  writer.uint(index);
  writeMembers(writer, members);
}

function readConfig(reader: Reader): Config {
  return { index: reader.uint(), members: readMembers(reader) };
}
