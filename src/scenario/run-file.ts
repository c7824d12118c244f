import { runFileError } from '#cluster/run-file/error.ts';
import { parseRunFile, type OpenedRunFile, type WrittenExpectations } from '#cluster/run-file/run-file.ts';
import type { RunHeader } from '#cluster/setup/run.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { ConditionError, type ConditionVocabulary } from './expectations/conditions.ts';
import { expectedOf, type Expected } from './expectations/expect.ts';
import { readExpectation } from './expectations/expectations.ts';

export interface OpenedRun extends OpenedRunFile {
  readonly expected: Expected | null;
}

/**
 * @param name the file's name, for messages
 * @throws RunFileError listing up to ten problems.
 */
export function openRunFile(text: string, name: string): OpenedRun {
  const file = parseRunFile(text, name, { expectation });
  return { ...file, expected: file.expect && writtenFor(file.expect, file.run.header) };
}

/**
 * Parses the expectations saved with a session or cluster; null if there are none.
 * @param name the file's name, for messages
 * @throws RunFileError
 */
export function expectedOfSession(
  expect: WrittenExpectations | undefined,
  header: RunHeader,
  name: string,
): Expected | null {
  if (expect === undefined) return null;
  const wrong = expect.list.map((text) => expectation(text, header)).find((message) => message !== '');
  if (wrong !== undefined) throw runFileError(name, 1, wrong);
  return writtenFor(expect, header);
}

export function writtenExpectations(expected: Expected | null): WrittenExpectations | null {
  return expected && { until: expected.until, list: expected.list.map(({ text }) => text) };
}

function writtenFor({ until, list }: WrittenExpectations, header: RunHeader): Expected {
  const vocabulary = vocabularyOf(header);
  return expectedOf(
    list.map((one) => readExpectation(one, vocabulary)),
    until,
    header,
  );
}

function expectation(text: string, header: RunHeader): string {
  try {
    readExpectation(text, vocabularyOf(header));
    return '';
  } catch (error) {
    if (error instanceof ConditionError) return error.message;
    throw error;
  }
}

function vocabularyOf({ protocol, nodes, clients, names }: RunHeader): ConditionVocabulary {
  return { protocol: protocolNamed(protocol), nodes, clients, names, saved: true };
}
