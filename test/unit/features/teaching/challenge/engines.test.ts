import { describe, expect, onTestFinished, test } from 'vitest';
import { clientDefaults } from '#cluster/client/client-settings.ts';
import { runFileText } from '#cluster/run-file/run-file.ts';
import { ENGINE_VERSION, EXACT_ENGINES } from '#cluster/setup/run.ts';
import { linkFaults } from '#cluster/network/faults/registry.ts';
import { ENGINE_CHALLENGES, ENGINE_PINNED } from '#protocols/kit/engine.ts';
import { headerInEngine } from '#features/teaching/challenge/engines.ts';
import { identify, readChallenge } from '#features/teaching/challenge/library.ts';
import { releasedDefaults } from '#features/teaching/challenge/released-defaults.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { gradeText, Player } from '#test/support/teaching/challenges.ts';

const homework = (setup = '') =>
  readChallenge(
    `synod: 1\ntitle: Homework\nprotocol: multipaxos\nnodes: 3\nuntil: 10 s\n${setup}
challenge: { goal: [nothing chosen], moves: [crash], par: 2 }`,
    'homework.yaml',
  );

function headerOfEngine5(setup = '') {
  const { header, stated } = homework(setup);
  return headerInEngine(header, 5, stated)!;
}

const solve = (header: ReturnType<typeof headerOfEngine5>) => new Player(header).crash(1).crash(2).at(10);
const outcomeOf = (player: Player, setup = '') => gradeText(homework(setup), player.text).outcome;
const fault = (name: string) => linkFaults.find((one) => one.name === name)!;

/** Overrides a property for the rest of the test, as a later version of Synod might. */
function change(target: object, key: string, value: unknown): void {
  const before = Object.getOwnPropertyDescriptor(target, key)!;
  onTestFinished(() => void Object.defineProperty(target, key, before));
  Object.defineProperty(target, key, { value, writable: true, enumerable: true, configurable: true });
}

test('the defaults of every released engine with challenges are recorded', () => {
  const released = EXACT_ENGINES.filter((engine) => engine >= ENGINE_CHALLENGES && engine <= ENGINE_PINNED);
  expect(Object.keys(releasedDefaults).map(Number)).toEqual(released);
});

describe('after defaults have changed', () => {
  function changeDefaults(): void {
    const protocol = protocolNamed('multipaxos');
    const { config } = protocol;
    change(protocol, 'config', (given: object, nodes: number[]) => config({ heartbeat: 500_000, ...given }, nodes));
    change(protocol, 'clients', 3);
    change(fault('latency').fields.max, 'default', 900_000);
    change(clientDefaults, 'interval', 1_000_000);
  }

  test.each(['', 'network: lan', 'network: { loss: 1 % }\nconfig: { load: { keys: 2 } }'])(
    'a solution keeps its grade, and its challenge keeps its ID: %j',
    (setup) => {
      const header = headerOfEngine5(setup);
      const player = solve(header);
      changeDefaults();
      expect(homework(setup).header).toMatchObject({ clients: 3, config: { heartbeat: 500_000 } });
      expect(gradeText(homework(setup), player.text)).toEqual({
        outcome: 'solved',
        moves: 2,
        branch: null,
        reason: '',
      });
      expect(identify(homework(setup).header).id).toBe(identify(header).id);
    },
  );

  test.each(['config: { heartbeat: 500 ms }', 'Clients: 3', 'network: { latency: { max: 900 ms } }'])(
    'a setting that the challenge states is enforced even if it equals the new default: %j',
    (setup) => {
      const [stated, usual] = [solve(headerOfEngine5(setup)), solve(headerOfEngine5())];
      changeDefaults();
      expect([outcomeOf(stated, setup), outcomeOf(usual, setup)]).toEqual(['solved', 'other-setup']);
      expect(outcomeOf(stated)).toBe('other-setup');
    },
  );
});

describe('a later addition matters only if the challenge turns it on', () => {
  test('a setting added in a later engine affects grading only if the challenge turns it on', () => {
    const recorded = releasedDefaults[5].protocols.multipaxos;
    const { preVote: _, ...earlier } = recorded.config;
    change(recorded, 'config', earlier);
    const header = headerOfEngine5();
    expect(header.config).not.toHaveProperty('preVote');
    const setups = ['', 'config: { preVote: false }', 'config: { preVote: true }'];
    expect(setups.map((setup) => outcomeOf(solve(header), setup))).toEqual(['solved', 'solved', 'other-setup']);
  });

  test('a network fault added in a later engine affects grading only if the challenge turns it on', () => {
    const player = solve(headerOfEngine5());
    change(fault('disconnect'), 'since', 6);
    const setups = ['', 'network: { disconnect: { share: 0 } }', 'network: { disconnect: { share: 1 % } }'];
    expect(setups.map((setup) => outcomeOf(player, setup))).toEqual(['solved', 'solved', 'other-setup']);
  });
});

describe('a run of engine 5 is refused', () => {
  test.each([
    'seed: 2',
    'clients: 1',
    'mutant: quorum-of-one',
    'config: { preVote: false }',
    'config: { load: { keys: 2 } }',
    'network: { loss: 100 % }',
    'network: { disconnect: { share: 1 % } }',
  ])('a solution of engine 5 is refused with another set-up: %j', (setup) => {
    expect(outcomeOf(new Player(headerOfEngine5(setup)).at(1))).toBe('other-setup');
  });

  const edited = (fields: object) => {
    const { file } = solve(headerOfEngine5());
    const header = { ...file.run.header, ...fields };
    return gradeText(homework(), runFileText({ ...file, run: { ...file.run, header } }));
  };

  test('a solution of engine 5 is refused with another number of nodes', () => {
    expect(edited({ nodes: [1, 2, 3, 4] })).toMatchObject({ reason: 'the number of nodes is 4, not 3' });
  });

  test('a solution of engine 5 is refused if it lacks a setting that its engine has', () => {
    const { preVote: _, ...config } = headerOfEngine5().config;
    expect(edited({ config }).outcome).toBe('other-setup');
  });

  test.each([
    [4, `the engine is 4, not ${ENGINE_VERSION}`],
    [77, `the engine is 77, not ${ENGINE_VERSION}: update Synod to grade this run`],
  ])('a solution of engine 5 is refused if it claims engine %i', (engine, reason) => {
    expect(edited({ engine })).toMatchObject({ outcome: 'other-setup', reason });
  });
});
