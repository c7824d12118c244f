/** Warns about a value in a condition that will probably never occur in the challenge's runs. */
import { looksSame } from '#cluster/world/same-text.ts';
import { faceOf, protocolNamed } from '#protocols/kits.ts';
import { operationIn, sortOf, textOfOperation } from '#protocols/log-service/command.ts';
import type { Operation } from '#protocols/log-service/operation.ts';
import { isOperationText, parseOperationText } from '#protocols/log-service/text.ts';
import { FIXED_RESULT } from '#scenario/judge/values.ts';
import { closestName } from '#util/spelling.ts';
import type { IdleRun } from './idle-run.ts';
import type { ChallengeHeader } from './setup.ts';
import { knownValues, setupWriteOf, writesByHand, type KnownValues, type NamedValue } from './values.ts';

/** Words that look like part of the sentence, as in `nothing is chosen`, but are read as a value. */
const GRAMMAR = /^(?:(?:no|some|any|every)thing|none|no|not|never|any|all|both|values?)$/i;

const NAMES_SHOWN = 5;

const quoted = (text: string): string => JSON.stringify(text);

/** Returns the rest of a sentence about the condition; `null` if the value can occur. */
export function valueSlip({ kind, text }: NamedValue, header: ChallengeHeader, idle: IdleRun): string | null {
  const known = knownValues(header, kind);
  // A given vote may be written as VALUE@RANK.
  const isGiven = JSON.stringify(header.given ?? null)
    .replaceAll(/@[\d.]+"/g, '"')
    .includes(quoted(text));
  if (kind === 'result') {
    if (isGiven || FIXED_RESULT.test(text)) return null;
    const results = { ...known, isOpen: known.isOpen || idle.hasLoad };
    return unknownValue(text.replace(/^"(.+)"$/, '$1'), results, 'no client writes', header);
  }
  if (isGiven || idle.learned.some((value) => looksSame(value, text))) return null;
  const protocol = protocolNamed(header.protocol);
  if (protocol.propose === null) {
    if (sortOf(text) !== 'command' || operationIn(text) !== null) return null;
    if (writesByHand(header) && /^(put x = )?\S+$/.test(text) && !GRAMMAR.test(text)) return null;
    if (setupWriteOf(text, header) !== null) return null;
    const typed = text.replace(/^c\d+:?\s+/, '');
    if (isOperationText(typed)) {
      const operation = parseOperationText(typed, { quotes: true, nothing: 'nothing' }) as Operation | null;
      const texts = askedOperations(header).map((one) => textOfOperation(one));
      const canAsk = header.challenge.moves.includes('request') || idle.hasLoad;
      if (operation !== null && canAsk) return null;
      return unknownValue(
        operation ? textOfOperation(operation) : typed,
        { texts, isOpen: false },
        'nobody proposes',
        header,
      );
    }
    const example = idle.learned.find((value) => sortOf(value) === 'command');
    return (
      `names ${quoted(text)}, but a log holds whole commands${example === undefined ? '' : `, such as ${quoted(example)}`}. ` +
      `Write "${protocol.slotName} N ${faceOf(protocol).words.chosen}" or "c1 answered RESULT"`
    );
  }
  if (protocol.votes?.promiseOf !== undefined) return unknownValue(text, known, 'nobody proposes', header);
  // Without ranked votes, the nodes agree on an outcome: a verb, and then the proposed value.
  const [, verb = '', value] = /^(\S+) (.+)$/.exec(text) ?? [];
  const [example] = idle.learned;
  const verbs = idle.learned.map((outcome) => outcome.split(' ')[0]!);
  const isMisspelt = !verbs.includes(verb) && closestName(verb, verbs) !== undefined;
  if (value !== undefined && !isMisspelt && !known.texts.includes(text))
    return unknownValue(value, known, 'nobody proposes', header);
  return `names ${quoted(text)}, which is not an outcome${example === undefined ? '' : ` such as ${quoted(example)}`}`;
}

/** Returns the operations that the set-up's commands and steps ask for. */
function askedOperations({ script = [], protocol, engine }: ChallengeHeader): Operation[] {
  return script.flatMap(({ command }) => {
    if (command.type === 'step') return command.step.type === 'operate' ? (command.step.operation as Operation) : [];
    if (command.type !== 'request' || command.request['operation'] === undefined) return [];
    const { type, operation } = command.request;
    return (protocolNamed(protocol).request({ type, operation }, engine) as { operation: Operation }).operation;
  });
}

function unknownValue(text: string, known: KnownValues, lack: string, { challenge }: ChallengeHeader): string | null {
  const { texts, isOpen } = known;
  if (texts.some((one) => looksSame(one, text))) return null;
  if (GRAMMAR.test(text))
    return `was read as being about a value called ${quoted(text)}. For any value, leave the word out; for none, begin with "never"`;
  const closest = closestName(text, texts);
  // The player may be meant to bring this value in.
  if (isOpen && (closest === undefined || challenge.task.split(/[^\p{L}\p{N}]+/u).includes(text))) return null;
  const others = texts.length === 0 ? '' : `. There is ${texts.slice(0, NAMES_SHOWN).map(quoted).join(', ')}`;
  return `names ${quoted(text)}, which ${lack}${closest === undefined ? others : `. Did you mean ${quoted(closest)}?`}`;
}
