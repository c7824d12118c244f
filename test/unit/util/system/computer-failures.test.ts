import { expect, it } from 'vitest';
import { isThreadFailure, threadFailure } from '#util/system/computer-failures.ts';

it('a thread that cannot open a package.json for too many open files has no bug', () => {
  const error = new Error('Cannot read package config /a/package.json: too many open files.');
  expect(isThreadFailure(error)).toBe(true);
  expect(threadFailure('the thread of n1', error).message).toMatch(/too many files are open.*ulimit -n/);
});

it('any other error of a thread is a bug', () => {
  expect(isThreadFailure(new Error('Cannot read package config /a/package.json: invalid JSON.'))).toBe(false);
});
