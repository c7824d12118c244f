/** The binary encoding of Raft's message bodies. The packet carries the message type separately. */
import { CodecError, type Reader, type Writer } from '#util/codec.ts';
import {
  decodeServiceMessage,
  encodeServiceMessage,
  readCommand,
  readMany,
  readMembers,
  writeCommand,
  writeMembers,
} from '#protocols/log-service/messages/log-wire.ts';
import { ENTRIES_MAX, messageKinds, refusalReasons, type Config, type Entry, type RaftMessage } from './messages.ts';

/** Writes the body of a message. */
export function encode(message: RaftMessage, writer: Writer): void {
  switch (message.type) {
    case 'pre-vote':
    case 'request-vote':
      writer.uint(message.term);
      writer.uint(message.diskId);
      writer.uint(message.lastIndex);
      writer.uint(message.lastTerm);
      if (message.type === 'request-vote') writeFlag(writer, message.transfer);
      return;
    case 'pre-voted':
      writer.uint(message.term);
      writer.uint(message.diskId);
      writeFlag(writer, message.granted);
      writer.uint(message.own);
      return;
    case 'vote':
      writer.uint(message.term);
      writer.uint(message.diskId);
      return;
    case 'refuse':
      writer.uint(message.term);
      writer.byte(refusalReasons.indexOf(message.why));
      return;
    case 'append-entries':
      writer.uint(message.term);
      writer.uint(message.prevIndex);
      writer.uint(message.prevTerm);
      writer.uint(message.commit);
      writer.uint(message.entries.length);
      for (const { term, leader, command } of message.entries) {
        writer.uint(term);
        writer.byte(leader);
        writeCommand(writer, command);
      }
      return;
    case 'appended':
      writer.uint(message.term);
      writer.uint(message.diskId);
      writer.uint(message.upTo);
      return;
    case 'mismatch':
      writer.uint(message.term);
      writer.uint(message.diskId);
      writer.uint(message.prevIndex);
      writer.uint(message.hint);
      return;
    case 'heartbeat':
      writer.uint(message.term);
      writer.uint(message.commit);
      writer.uint(message.round);
      writer.uint(message.lease);
      return;
    case 'alive':
      writer.uint(message.term);
      writer.uint(message.diskId);
      writer.uint(message.round);
      return;
    case 'install-snapshot':
      writer.uint(message.term);
      writer.uint(message.index);
      writer.uint(message.entryTerm);
      writeConfig(writer, message.config);
      writer.text(message.database);
      return;
    case 'timeout-now':
      writer.uint(message.term);
      return;
    default:
      encodeServiceMessage(message, writer);
  }
}

/**
 * Decodes the body of a message whose type has the wire code `kind`.
 * @throws CodecError if the bytes are not a valid message of that type.
 */
export function decode(kind: number, reader: Reader): RaftMessage {
  const type = messageKinds[kind]?.name as RaftMessage['type'] | undefined;
  switch (type) {
    case undefined:
      throw new CodecError(`no message of Raft has kind ${kind}`);
    case 'pre-vote':
      return { type, term: reader.uint(), diskId: reader.uint(), lastIndex: reader.uint(), lastTerm: reader.uint() };
    case 'request-vote': {
      const [term, diskId, lastIndex, lastTerm] = [reader.uint(), reader.uint(), reader.uint(), reader.uint()];
      return { type, term, diskId, lastIndex, lastTerm, transfer: readFlag(reader) };
    }
    case 'pre-voted':
      return { type, term: reader.uint(), diskId: reader.uint(), granted: readFlag(reader), own: reader.uint() };
    case 'vote':
      return { type, term: reader.uint(), diskId: reader.uint() };
    case 'refuse': {
      const [term, why] = [reader.uint(), refusalReasons[reader.byte()]];
      if (why === undefined) throw new CodecError('a refusal has an unknown reason');
      return { type, term, why };
    }
    case 'append-entries': {
      const [term, prevIndex, prevTerm, commit] = [reader.uint(), reader.uint(), reader.uint(), reader.uint()];
      const entries = readMany(reader, ENTRIES_MAX, (): Entry => ({
        term: reader.uint(),
        leader: reader.byte(),
        command: readCommand(reader),
      }));
      return { type, term, prevIndex, prevTerm, commit, entries };
    }
    case 'appended':
      return { type, term: reader.uint(), diskId: reader.uint(), upTo: reader.uint() };
    case 'mismatch':
      return { type, term: reader.uint(), diskId: reader.uint(), prevIndex: reader.uint(), hint: reader.uint() };
    case 'heartbeat':
      return { type, term: reader.uint(), commit: reader.uint(), round: reader.uint(), lease: reader.uint() };
    case 'alive':
      return { type, term: reader.uint(), diskId: reader.uint(), round: reader.uint() };
    case 'install-snapshot': {
      const [term, index, entryTerm] = [reader.uint(), reader.uint(), reader.uint()];
      return { type, term, index, entryTerm, config: readConfig(reader), database: reader.text() };
    }
    case 'timeout-now':
      return { type, term: reader.uint() };
    default:
      return decodeServiceMessage(type, reader);
  }
}

function writeConfig(writer: Writer, { index, members, old }: Config): void {
  writer.uint(index);
  writeMembers(writer, members);
  writeFlag(writer, old !== null);
  if (old !== null) writeMembers(writer, old);
}

function readConfig(reader: Reader): Config {
  const [index, members] = [reader.uint(), readMembers(reader)];
  return { index, members, old: readFlag(reader) ? readMembers(reader) : null };
}

function writeFlag(writer: Writer, flag: boolean): void {
  writer.byte(flag ? 1 : 0);
}

function readFlag(reader: Reader): boolean {
  return reader.byte() !== 0;
}
