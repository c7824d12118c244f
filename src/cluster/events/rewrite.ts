import { fieldsOf, recordedEffects, type RecordedType } from '#protocols/kit/effects.ts';
import type { EventLog } from './event-log.ts';
import type { RunEvent } from './events.ts';

/** Encodes a decoded event again, for a reader that takes only bytes. The result equals the original bytes. */
export function rewriteEvent(log: EventLog, event: RunEvent): void {
  const { at } = event;
  switch (event.type) {
    case 'start':
      return log.start(at, event.node, event.incarnation, event.disk);
    case 'request':
      return log.request(at, event.node, event.request, event.client, event.body);
    case 'deliver':
      return log.deliver(at, event.node, event.packet);
    case 'send': {
      const { node: from, packet, to, due, kind, body: bytes } = event;
      return void log.send(at, { from, packet, to, due, kind, bytes, start: 0, end: bytes.length });
    }
    case 'duplicate':
      return log.duplicate(at, event.packet, event.of, event.due);
    case 'lost':
      return log.lost(at, event.packet, event.cause, event.progress);
  }
  if (!isEffect(event)) return log.write(at, event);
  const writer = log.begin(event.type, at);
  writer.byte(event.node);
  if (event.type === 'timer' || event.type === 'setTimer') {
    writer.text(event.name);
    if (event.type === 'setTimer') writer.uint(event.due - at);
  } else if (event.type === 'save') {
    writer.uint(event.records.length);
    for (const { key, value } of event.records) {
      writer.text(key);
      writer.text(JSON.stringify(value));
    }
  } else if (event.type === 'reply') {
    writer.uint(event.request);
    writer.text(JSON.stringify(event.reply));
  } else {
    const fields: { readonly [name: string]: unknown } = { ...event };
    for (const field of fieldsOf(event.type)) field.write(writer, fields[field.name], fields as never);
  }
  log.end();
}

const OWN_EFFECTS = ['timer', 'setTimer', 'save', 'reply'] as const;

function isEffect(event: RunEvent): event is Extract<RunEvent, { type: RecordedType | (typeof OWN_EFFECTS)[number] }> {
  return event.type in recordedEffects || OWN_EFFECTS.some((type) => type === event.type);
}
