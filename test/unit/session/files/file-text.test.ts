import { describe, expect, test } from 'vitest';
import { EncodingError, fileText } from '#session/files/file-text.ts';

const text = 'title: Bär\nvalue: 値 🌱\n';

/** Windows-1252, which equals Latin-1 for the letters used here. */
const ansi = (of: string) => Buffer.from(of, 'latin1');
const little = (of: string) => Buffer.from(of, 'utf16le');
const big = (of: string) => little(of).swap16();

describe('fileText decodes', () => {
  test.each([
    ['UTF-8', Buffer.from(text)],
    ['UTF-8 with a mark', Buffer.from(`\uFEFF${text}`)],
    ['UTF-16, as Notepad and PowerShell write it', little(`\uFEFF${text}`)],
    ['UTF-16, big end first', big(`\uFEFF${text}`)],
    ['UTF-16 with half a character at its end', Buffer.concat([little(`\uFEFF${text}`), Buffer.from([0])])],
  ])('fileText decodes %s', (_name, bytes) => {
    expect(fileText(bytes)).toBe(text);
  });

  test('fileText decodes an empty file', () => {
    expect(fileText(Buffer.alloc(0))).toBe('');
    expect(fileText(Buffer.from('\uFEFF'))).toBe('');
  });
});

describe('fileText rejects', () => {
  const refusalOf = (bytes: Buffer): EncodingError => {
    try {
      fileText(bytes);
    } catch (error) {
      if (error instanceof EncodingError) return error;
      throw error;
    }
    throw new Error('the bytes were taken');
  };

  test('fileText rejects ANSI, in which Bär and Bör would be the same text', () => {
    const error = refusalOf(ansi('title: Two\r\nvalue: Bär\r\n'));
    expect(error.line).toBe(2);
    expect(error.message).toContain('save the file as UTF-8');
    expect(refusalOf(ansi('Bör')).line).toBe(1);
  });

  test('fileText rejects binary files', () => {
    expect(refusalOf(Buffer.from('89504e470d0a1a0a0000000d49484452000005a0', 'hex')).message).toBe(
      'this is not a text file',
    );
    expect(refusalOf(Buffer.from('504b0304140006000800000021b5d7', 'hex')).message).toBe('this is not a text file');
  });

  test.each([
    ['UTF-16', little(text)],
    ['UTF-16', big(text)],
    ['UTF-32', Buffer.from([0xff, 0xfe, 0, 0, 0x61, 0, 0, 0])],
  ])('fileText rejects %s, with advice to save as UTF-8', (encoding, bytes) => {
    expect(refusalOf(bytes).message).toMatch(RegExp(`${encoding}.*save it as UTF-8`));
  });
});
