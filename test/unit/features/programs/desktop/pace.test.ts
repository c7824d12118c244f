import { expect, it } from 'vitest';
import { defaultNetwork } from '#cluster/network/settings.ts';
import { paceOf } from '#features/programs/desktop/pace.ts';

it('a program that is asked to propose gets the network and client of the built-in Paxos', () => {
  const pace = (choices) => paceOf({ mode: 'lock-step', instances: 1 }, choices);
  expect(pace({}).header).toEqual({
    network: defaultNetwork(),
    client: { enabled: true, demo: true, steady: true, everyIsland: true },
  });
  expect(pace({ oneDecision: true, paused: true })).toMatchObject({
    header: { client: { enabled: false } },
    playback: { paused: true },
  });
});

it('only a lock-step program that nobody asks is played slowly', () => {
  expect(paceOf({ mode: 'lock-step', instances: 0 }, {}).playback.speed).toBe(1 / 64);
  expect(paceOf({ mode: 'lock-step' }, { clients: 0 }).playback.speed).toBe(1 / 64);
  expect(paceOf({ mode: 'lock-step' }, {})).toEqual({ header: {}, playback: { paused: false } });
  expect(paceOf({ mode: 'wall-clock' }, { clients: 0, paused: true })).toEqual({ header: {}, playback: {} });
});
