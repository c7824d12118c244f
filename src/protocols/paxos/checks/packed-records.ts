/** Recognises acceptor and proposer records from their bytes, only in the exact form that machine/state.ts writes. */
import type { Reader } from '#util/codec.ts';
import { digitsIn, literal, skip, skipJsonString, skipText } from '#util/packed.ts';
import { proposerOf, roundOf } from '../../paxos-family/conformance/state.ts';
import { ROUND_KEY } from '../machine/state.ts';

const PROMISED = literal('{"promised":[');
const COMMA = literal(',');
const NO_VOTE = literal('],"accepted":null}');
const VOTE = literal('],"accepted":[');
const END = literal(']}');

/** Returns the round in a proposer's record, or -1 for any other record. */
export function roundIn(record: Reader): number {
  if (!skipText(record, ROUND_KEY)) return -1;
  record.uint();
  const round = digitsIn(record);
  return record.done ? round : -1;
}

/** Classifies the next JSON value as a plain promise of the ballot, or a vote at it for `value`; otherwise `null`. */
export function recordKindIn(json: Reader, ballot: number, value: string): 'promise' | 'vote' | null {
  json.uint();
  if (!skip(json, PROMISED) || !skipBallot(json, ballot)) return null;
  if (skip(json, NO_VOTE)) return json.done ? 'promise' : null;
  const isVote =
    skip(json, VOTE) && skipBallot(json, ballot) && skip(json, COMMA) && skipJsonString(json, value) && skip(json, END);
  return isVote && json.done ? 'vote' : null;
}

function skipBallot(json: Reader, ballot: number): boolean {
  return digitsIn(json) === roundOf(ballot) && skip(json, COMMA) && digitsIn(json) === proposerOf(ballot);
}
