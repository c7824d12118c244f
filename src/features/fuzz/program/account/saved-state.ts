/** Finds the step in which a node went back on what it had saved. */
import type { FindingRecording, RecordedStep } from './recording.ts';

/** A scalar, or a list of scalars such as a ballot. */
type Field = readonly unknown[];
/** A node's records, by the path of each field. A field that is null is left out. */
type Fields = ReadonlyMap<string, Field>;

/**
 * Returns the last step between two steps of one node that took back a field which the first had saved. A promise and
 * a vote's ballot only ever rise, so that is a step which lowers or removes a field, or replaces `value`.
 */
export function stepTakingBack(
  { steps }: FindingRecording,
  saving: RecordedStep,
  failed: RecordedStep,
  value: string | undefined,
): RecordedStep | undefined {
  const own = steps.filter(({ node, event }) => node === saving.node && event.seq < failed.event.seq);
  const disk = new Map<string, Fields>();
  let [saved, before]: [[string, Field][], Fields] = [[], new Map()];
  let found: RecordedStep | undefined;
  for (const step of own.filter(({ saves }) => saves.length > 0)) {
    for (const record of step.saves.flatMap(({ records }) => records))
      disk.set(record.key, new Map(fieldsIn(parsed(record.value as string | null), record.key)));
    const after: Fields = new Map([...disk.values()].flatMap((fields) => [...fields]));
    if (step === saving) saved = [...after].filter(([path, field]) => String(before.get(path)) !== String(field));
    const wasKept = ([path, field]: [string, Field]) => holds(before.get(path), field, value);
    if (saved.some((one) => wasKept(one) && !holds(after.get(one[0]), one[1], value))) found = step;
    before = after;
  }
  return found;
}

function holds(field: Field | undefined, saved: Field, value: string | undefined): boolean {
  if (field === undefined) return false;
  const at = saved.findIndex((part, i) => part !== field[i]);
  if (at < 0) return true;
  return String(saved[at]) !== value && (field[at] as number | string) > (saved[at] as number | string);
}

function fieldsIn(json: unknown, path: string): [string, Field][] {
  if (json === null) return [];
  if (typeof json !== 'object') return [[path, [json]]];
  if (Array.isArray(json) && json.every((part) => typeof part !== 'object')) return [[path, json]];
  return Object.entries(json).flatMap(([key, part]) => fieldsIn(part, `${path}\0${key}`));
}

/** A record is the JSON text that the program printed; null deletes it. */
function parsed(record: string | null): unknown {
  return record === null ? null : JSON.parse(record);
}
