/** Finds the servers that a trace's `add D` brings in, before the file is validated and its steps are read. */
import { isKeyword } from '#cluster/step-syntax/vocabulary.ts';
import { wordsOf } from '#cluster/step-syntax/words.ts';
import { hidesIds } from '#cluster/setup/names.ts';
import { STEP_LENGTH_MAX } from './read-step.ts';
import { actorNamed, idOf, NODES_MAX } from '#protocols/kit/protocol.ts';
import { matchName } from '#util/spelling.ts';
import { isPlain, type Plain } from '../units.ts';

const ADDS = /(?:\bto add|\S adds) (?:(?:server|node|replica) )?(\p{L}[\p{L}\p{N}\p{M}_′'-]*|\d+)(?: to the \w+)?$/iu;

/** Returns the words of each step, without comments and quoted text. */
function linesOf({ trace, commands }: Plain): string[] {
  const steps = Array.isArray(commands) ? commands.filter(isPlain).map(({ step }) => step) : [];
  const lines = [trace, steps].flat().flatMap((text) => (typeof text === 'string' ? text.split('\n') : []));
  if (!lines.some((line) => /\badds?\b/i.test(line))) return [];
  return lines.map((line) =>
    wordsOf(line.slice(0, STEP_LENGTH_MAX))
      .map(({ key, text }) => key && text)
      .join(' '),
  );
}

/** Returns the names with those that steps add, and how many of them run from the start unless `nodes` says so. */
export function withAddedNames(file: Plain, listed: readonly string[]): { names: readonly string[]; count: number } {
  const lines = linesOf(file);
  const names = [...listed];
  let taken = 0;
  for (const name of lines.flatMap((line) => ADDS.exec(line)?.[1] ?? [])) {
    if (matchName(name, names) !== undefined || isKeyword(name) || /^(?:itself|all|nobody)$/i.test(name)) continue;
    const id = Number(name) || (hidesIds(listed) ? null : actorNamed(name.toLowerCase()));
    if (id !== null) taken = Math.min(Math.max(taken, id), NODES_MAX);
    else {
      while (names.length < taken) names.push(idOf(names.length + 1));
      if (names.length < NODES_MAX) names.push(name);
    }
  }
  const joinsLater = (name: string): boolean => {
    const first = lines.find((line) => matchName(name, line.replace(/^a client\b/i, '').split(' ')) !== undefined);
    return file.nonVoting === undefined && matchName(ADDS.exec(first ?? '')?.[1] ?? '', [name]) !== undefined;
  };
  return { names, count: listed.findLastIndex((name, at) => at === 0 || !joinsLater(name)) + 1 };
}
