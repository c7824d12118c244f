import { describe, expect, it, onTestFinished } from 'vitest';
import * as z from 'zod';
import { checkAdditions } from '#cluster/setup/additions.ts';
import { clientAdditions, clientDefaults, clientSchema } from '#cluster/client/client-settings.ts';
import { deploymentAdditions, deploymentShape } from '#cluster/setup/deployment.ts';
import { disconnect } from '#cluster/network/faults/disconnect.ts';
import { loss } from '#cluster/network/faults/loss.ts';
import { faults } from '#cluster/network/faults/registry.ts';
import { completeNetwork, everyFault } from '#cluster/network/settings.ts';
import { ENGINE_PINNED } from '#protocols/kit/engine.ts';
import { protocolNamed } from '#protocols/kits.ts';

const NEXT = ENGINE_PINNED + 1;
const whileOpen = () => checkAdditions({ current: NEXT, pinned: ENGINE_PINNED });
const whilePinned = () => checkAdditions({ current: ENGINE_PINNED, pinned: ENGINE_PINNED });
const raft = protocolNamed('raft').settingTable.declarations;

/** Adds a property for the rest of the test. */
function add(target: object, value: unknown, key = 'novel'): void {
  target[key] = value;
  onTestFinished(() => void delete target[key]);
}

const additions: Record<string, (since?: number) => void> = {
  fault(since) {
    faults.push({ ...loss, name: 'novel', since });
    onTestFinished(() => void faults.pop());
  },
  'field of a fault': (since) => add(loss.fields, { since }),
  'setting of a protocol': (since) => add(raft, { type: 'flag', since }),
  'setting of the clients’ load': (since) => add(raft.load.table.declarations, { type: 'flag', since }),
  'setting of the built-in client'(since) {
    add(clientSchema.shape, z.boolean().optional());
    add(clientAdditions, since && { since });
  },
  'setting of the deployment'(since) {
    add(deploymentShape, z.boolean().exactOptional());
    add(deploymentAdditions, since && { since });
  },
};

describe.each(Object.entries(additions))('a new %s', (_, declare) => {
  it.each([
    ['without an engine', undefined, 'has no `since`'],
    ['with a pinned engine', ENGINE_PINNED, 'already pinned'],
    ['with a future engine', NEXT + 1, 'not open'],
  ])('is refused %s, and told what to write', (_, since, flaw) => {
    declare(since);
    expect(whileOpen).toThrow(new RegExp(`novel.*${flaw}.*\\. Write .*since: ${NEXT}`));
    expect(whilePinned).toThrow(new RegExp(`novel.*${flaw}.*npm run next-engine.*since: ${NEXT}`));
  });

  it('is accepted with the next engine only once that is open', () => {
    declare(NEXT);
    expect(whilePinned).toThrow(/novel.*not open/);
    expect(whileOpen).not.toThrow();
  });
});

it('a new setting of the built-in client is refused if it has a default', () => {
  additions['setting of the built-in client'](NEXT);
  add(clientDefaults, true);
  expect(whileOpen).toThrow('Make it optional, with no default');
});

it('a released fault cannot move to another engine', () => {
  add(loss, NEXT, 'since');
  expect(whileOpen).toThrow('“loss” is released, so its `since` must stay absent');
});

it.each([loss, disconnect])(
  'a new field of $name is always shown, but stored only when it is set',
  ({ name, fields }) => {
    add(fields, { ...loss.fields.probability, since: ENGINE_PINNED });
    const network = completeNetwork({ [name]: {} });
    expect(network[name]).not.toHaveProperty('novel');
    expect(everyFault(network)[name].novel).toBe(0);
    expect(completeNetwork({ [name]: { novel: 1 } })[name].novel).toBe(1);
  },
);
