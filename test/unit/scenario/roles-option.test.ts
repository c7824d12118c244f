import { expect, it } from 'vitest';
import { protocols } from '#protocols/kits.ts';
import { defaultRun, rolesProblem } from '#scenario/default-run.ts';
import { runScenario } from '../../../src/index.ts';
import { headerWith } from '../../support/trace.ts';

const rolesOf = (roles: string) => (defaultRun({ roles }, 1).header.config as { roles: string[][] }).roles;

it('"separate" gives the settings of a file with three acceptors, two proposers and one learner', () => {
  const roles = [['acceptor'], ['acceptor'], ['acceptor'], ['proposer'], ['proposer'], ['learner']];
  const { header, title } = defaultRun({ roles: 'separate', nodes: 6 }, 1);
  expect(header.config).toEqual(headerWith({ nodes: 6, config: { roles, adaptiveTimeout: true } }).config);
  expect(title).toBe('Acceptors n1–n3, proposers n4–n5, learner n6');
});

it('"all" is the run without the option', () => {
  expect(defaultRun({ roles: 'all', nodes: 4 }, 1)).toEqual(defaultRun({ nodes: 4 }, 1));
});

it.each([
  ['acceptors=1,proposers=1,learners=2', 'apll'],
  ['1 Learner, 1 proposer and 2 acceptors', 'aapl'],
  ['proposers: 3', 'aaapppl'],
  ['acceptors=13,proposers=1', `${'a'.repeat(13)}pl`],
])('%j gives the nodes the roles %s', (text, initials) => {
  expect(
    rolesOf(text)
      .map(([role]) => role[0])
      .join(''),
  ).toBe(initials);
});

it.each([
  [{ roles: 'learners=0' }, 'needs at least one learner'],
  [{ roles: 'acceptors=13' }, 'acceptors=13,proposers=2,learners=1: that makes 16 nodes, and a cluster has at most 15'],
  [{ roles: '3,2,1' }, 'numbers such as acceptors=3,proposers=2,learners=1, not "3,2,1"'],
  [{ roles: 'proposers=-1' }, 'must be all, separate or numbers'],
  [{ roles: 'seperate' }, 'Did you mean separate?'],
  [{ roles: 'constructor=2' }, '"constructor" is not a role; there are acceptors, proposers, learners'],
  [{ roles: 'learners=1,learner=2' }, 'the number of learners twice'],
  [{ roles: 'separate', nodes: 5 }, 'which makes 6 nodes: leave out --nodes'],
])('%j is refused', (choices, message) => expect(rolesProblem(choices)).toContain(message));

it.each(protocols.filter(({ name }) => name !== 'paxos'))('$title refuses the option', ({ name, title }) => {
  expect(rolesProblem({ roles: 'separate', protocol: name })).toBe(
    `--roles needs --protocol paxos: the roles of ${title} cannot be chosen`,
  );
});

it('in the library, the built-in client asks only proposers, and only acceptors promise', async () => {
  const [asked, promising] = [new Set(), new Set()];
  const { exitCode } = await runScenario(null, {
    roles: { acceptors: 2, proposers: 2 },
    seed: 1,
    until: '30 s',
    onEvent({ type, node, text }) {
      if (type === 'request') asked.add(node);
      if (type === 'send' && /^\S+ → \S+ promise/.test(text)) promising.add(text.split(' ')[0]);
    },
  });
  expect([exitCode, [...asked].sort(), [...promising].sort()]).toEqual([0, [3, 4], ['n1', 'n2']]);
});
