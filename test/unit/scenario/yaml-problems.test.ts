import { expect, test } from 'vitest';
import { parseScenario, ScenarioError } from '#scenario/parse.ts';

const head = 'synod: 1\ntitle: Test\nprotocol: paxos\n';

function refusal(text: string): string {
  try {
    parseScenario(text, 'a.yaml');
  } catch (error) {
    if (error instanceof ScenarioError) return error.message;
    throw error;
  }
  throw new Error('the file was taken');
}

const colon = 'a field needs a colon and a space after its name, as in "nodes: 3"';
const comma = 'a comma is missing between two fields or entries';

test.each([
  [
    'a tab before a field',
    `${head}network:\n\tloss: 10 %\n  latency: 1 s\n`,
    `line 5: a tab indents this line: use spaces`,
  ],
  ['a tab in a list', `${head}commands:\n  - at: 1 s\n\ttype: crash\n`, `line 6: a tab indents this line: use spaces`],
  ['no colon', `synod: 1\ntitle: Test\nprotocol paxos\nnodes: 3\n`, `line 3: ${colon}`],
  ['no colon in the last line', `${head}nodes 3\n`, `line 4: ${colon}`],
  [
    'no space after any colon',
    'synod:1\ntitle:Test\n',
    'line 1: a scenario has fields, each with a colon and a space after its name, as in "nodes: 3"',
  ],
  [
    'a colon in the title',
    'synod: 1\ntitle: Paxos: the movie\nprotocol: paxos\n',
    'line 2: text with a colon and a space in it needs quotation marks around it',
  ],
  [
    'a field that is indented',
    'synod: 1\n title: Test\n',
    'line 1: the next line is indented as if it belonged to this one',
  ],
  [
    'a field that is indented too little',
    `${head}commands:\n  - at: 1 s\n    type: crash\n   node: n1\n`,
    'line 7: this line is not indented like the others that it belongs to',
  ],
  [
    'an open quotation mark',
    'synod: 1\ntitle: "Test\nprotocol: paxos\n',
    'line 2: the text that begins here has no closing "',
  ],
  ['an open apostrophe', `${head}expect:\n  - 'two values\n`, `line 5: the text that begins here has no closing '`],
  [
    'an open brace',
    `${head}commands:\n  - { at: 1 s, type: crash, node: n1\n  - { at: 2 s, type: mend }\n`,
    'line 5: what begins here has no closing }',
  ],
  [
    'an open bracket',
    `${head}commands: [{ at: 1 s, type: mend }\nuntil: 3 s\n`,
    'line 4: what begins here has no closing ]',
  ],
  [
    'no comma',
    `${head}commands:\n  - { at: 1 s, type: crash node: n1 }\n`,
    `line 5: ${comma}, or text with a colon in it needs quotation marks`,
  ],
  ['two commas', `${head}network: { loss: 1 %,, latency: 1 s }\n`, 'line 4: there is nothing before this comma'],
  [
    'quotation marks around a part',
    `${head}expect:\n  - "two words" chosen\n`,
    `line 5: there is more after the closing quotation mark: put apostrophes around all of it, as in '"two words" chosen'`,
  ],
  [
    'a reserved character',
    'synod: 1\ntitle: @home\nprotocol: paxos\n',
    'line 2: text that begins with @ needs quotation marks around it',
  ],
  [
    'a backslash',
    'synod: 1\ntitle: "a\\qb"\nprotocol: paxos\n',
    'line 2: \\q is not an escape sequence: for a backslash write two, or put apostrophes around the text',
  ],
  ['two scenarios', `${head}---\n${head}`, 'line 4: "---" begins a second document: a file holds one scenario'],
])('a YAML mistake gets a clear message: %s', (_case, text, message) =>
  expect(refusal(text)).toBe(`a.yaml, ${message}`),
);
