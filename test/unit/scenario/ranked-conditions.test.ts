import { expect, it } from 'vitest';
import { patternText } from '#cluster/script/pattern-text.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { readCondition } from '#scenario/expectations/conditions.ts';
import { outcome, played, runOf } from '../../support/scenarios.ts';

const vocabulary = (name: string) => ({ protocol: protocolNamed(name), nodes: [1, 2, 3], clients: 0 });
const CAMPAIGN = 'type: request, node: n1, request: { type: campaign }';
const IDLE = 'config: { load: { sessions: 0 } }\n';

it.each([
  {
    protocol: 'paxos',
    story: `given: { n1: { accepted: { ballot: 1.1, value: red } } }
commands: [{ at: 0, type: propose, node: n2, value: blue }, { when: n1 promises ballot 2.2, type: crash, node: n1 }]`,
    met: [
      'n2 leads in ballot 2.2',
      'n2 leads in ballot 2',
      'red chosen in ballot 2.2 in instance 1',
      '3 nodes promise 2.2',
      '2 nodes accept red in instance 1 in ballot 2',
      'n3 votes for red',
      'n3 accepts in ballot 2.2',
      'n3 accepts in instance 1',
    ],
    unmet: [
      'n2 leads in ballot 2.1',
      'n1 accepts',
      '3 nodes accept red',
      'a node promises ballot 1',
      'chosen in ballot 1.1',
      'n2 accepts blue',
    ],
  },
  {
    protocol: 'raft',
    story: `config: { preVote: false, checkQuorum: false, load: { sessions: 0 } }
commands: [{ at: 0, ${CAMPAIGN} }, { at: 1 s, type: crash, node: n1 }, { at: 1 s, type: restart, node: n1 }, { at: 2 s, ${CAMPAIGN} }]`,
    met: [
      'n1 leads in term 1',
      'N1 leads Term 2',
      '3 nodes vote for n1 in term 2',
      'n2 enters term 2',
      'n3 accepts entry 2 of term 2',
      'entry 2 of term 2 committed in term 2',
    ],
    unmet: [
      'n2 leads in term 2',
      '4 nodes vote',
      'n2 votes for n3',
      'n3 accepts entry 2 of term 1',
      'entry 1 committed in term 2',
      'entry 1 of term 2 committed',
    ],
  },
  {
    protocol: 'multipaxos',
    story: `${IDLE}commands: [{ at: 0, ${CAMPAIGN} }]`,
    met: ['n1 leads in ballot 1.1', '3 nodes promise ballot 1.1'],
    unmet: ['n1 leads in ballot 2', 'n2 promises ballot 1.2'],
  },
  {
    protocol: 'zab',
    story: IDLE,
    met: ['n3 leads in epoch 1', '3 nodes enter epoch 1'],
    unmet: ['a node leads in epoch 2'],
  },
])('conditions can refer to the ballots, terms or epochs of $protocol', ({ protocol, story, met, unmet }) => {
  const all = [...met, ...unmet];
  const head = `synod: 1\ntitle: Ranks\nprotocol: ${protocol}\nnodes: 3\nnetwork: { latency: 10 ms }\nuntil: 5 s`;
  const run = runOf(`${head}\n${story}\nexpect: ${JSON.stringify(all)}`);
  expect(outcome(run, played(run)).flatMap(({ text, state }) => (state === 'met' ? text : []))).toEqual(met);
  const words = vocabulary(protocol);
  for (const read of all.map((text) => readCondition(text, words)))
    expect(readCondition(patternText(read.pattern, words.protocol, read.count), words)).toEqual(read);
});

it.each([
  ['paxos', 'n1 leads in term 8', 'write, for example, "ballot 3.1"'],
  ['paxos', 'n1 promises ballot 2.7', 'there is no n7'],
  ['paxos', 'two values chosen in ballot 2', 'cannot follow'],
  ['raft', 'n1 leads in term 8.1', 'write, for example, "term 3"'],
  ['raft', 'n1 leads in term 0', 'a number from 1'],
  ['raft', 'n1 accepts entry 2 in term 3', 'entry N of term 3'],
  ['zab', 'n1 votes for n2', 'saves no votes for candidates'],
  ['twophase', 'n1 leads in term 2', 'has no terms'],
  ['twophase', 'n1 promises', 'has no promises'],
])('%s refuses "%s"', (protocol, text, message) => {
  expect(() => readCondition(text, vocabulary(protocol))).toThrow(message);
});
