/** The rules for OPERATION: what a client can ask of the database. */
import { isOperationText } from '#protocols/log-service/text.ts';
import { Cursor, either, end, optional, type Rule } from './rules.ts';
import { quoteInput, wordsOf } from '#cluster/step-syntax/words.ts';

function note(cursor: Cursor, count: number, fields: object): true {
  return cursor.take(count, { operation: { ...cursor.found.operation, ...fields } });
}

const named = (type: string, phrases: string): Rule => [phrases, (cursor) => note(cursor, 0, { type })];

const BARE = /^[-+/$]?[\p{L}\p{N}\p{M}_\u{1F300}-\u{1FAFF}]+(?:[-./@][\p{L}\p{N}\p{M}_]+)*['′]?$/u;

function text(field: 'key' | 'value' | 'expected'): Rule {
  return (cursor) => {
    const { key, text } = cursor.word();
    const noun = field === 'key' ? 'key' : 'value';
    if (cursor.isAtEnd) return cursor.fail(`the ${noun} is missing, as in "put x = 1"`);
    if (key !== '' && !BARE.test(text)) return cursor.fail(`if ${cursor.quoted} is the ${noun}, put it in quotes`);
    return note(cursor, 1, { [field]: field === 'expected' && key === 'nothing' ? null : text });
  };
}

const transaction: Rule = [
  optional('transaction|txn|tx'),
  (cursor) => {
    const digits = /^#?(\d+)$/.exec(cursor.word().key)?.[1];
    if (digits !== undefined) return note(cursor, 1, { transaction: Number(digits) });
    return cursor.fail(`the transaction's number is missing${cursor.isAtEnd ? '' : ` before ${cursor.quoted}`}`);
  },
];

const equals: Rule = (cursor) => cursor.word().before.includes('=');
const assignment: Rule = [text('key'), either(equals, '←', []), text('value')];
const PUT = 'put|puts|write|writes|set|sets|store|stores|append|appends';

export const NEXT_ID: Rule = [
  optional('the|a'),
  optional('next|new'),
  named('begin', 'transaction id|transaction number|txid'),
];

export const operation: Rule = either(
  ['get|gets', NEXT_ID],
  [named('write', PUT), assignment, 'in', transaction],
  // In `writes 1 to x`, the order is the other one.
  [named('put', 'set|sets'), text('key'), (cursor) => !equals(cursor), 'to', text('value')],
  [named('put', PUT), (cursor) => cursor.word(1).key !== 'to' || cursor.word(1).before.includes('='), assignment],
  [named('get', 'get|read|reads'), text('key')],
  [
    named('cas', 'cas|compare-and-swap|compare-and-set'),
    text('key'),
    either(['from', text('expected'), 'to'], [text('expected'), optional('→')]),
    text('value'),
  ],
  named('begin', 'begin|begin a transaction|begins a transaction|begin transaction|start a transaction'),
  [named('commit', 'commit'), transaction],
  [named('abort', 'abort|rollback|roll back'), transaction],
);

/** A goal shows an operation in quotes, and so it gets copied. */
export const quotedOperation: Rule = (cursor) => {
  if (cursor.isAtEnd || cursor.word().key !== '') return false;
  const inner = new Cursor(wordsOf(cursor.word().text), cursor.roster, false);
  if (inner.match([operation, end])) return note(cursor, 1, { ...inner.found.operation });
  return cursor.fail(`write ${cursor.quoted} without the quotes`);
};

/** In a log, `proposes` writes its value to x, even one that looks like an operation. */
export const doubtOperation: Rule = (cursor) => {
  const { value = '', from: [node = 1] = [] } = cursor.found;
  if (cursor.roster.log === undefined || !isOperationText(value)) return true;
  const meant = `${cursor.roster.name(node)} is asked to ${value}`;
  return cursor.warn({
    message: `"proposes" writes the text ${quoteInput(value)} to x. For the operation, write "${meant}"`,
  });
};
