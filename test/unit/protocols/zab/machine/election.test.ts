import { expect, it } from 'vitest';
import { zab } from '#protocols/zab/machine/zab.ts';

it.each([
  [4, 'looking'],
  [5, 'following'],
])(
  'in engine %i, a server that holds a stale membership change and whose candidate is elected is %s',
  (engine, mode) => {
    const nodes = [1, 2, 3];
    const state = zab.init({
      engine,
      node: 3,
      nodes,
      peers: nodes,
      clients: [],
      incarnation: 1,
      seed: 1,
      config: zab.config({}, nodes),
    });
    zab.step(state, { type: 'start', stored: [] });
    const [config] = state.configs;
    // Under this change n1 would have to agree too, but n2 has never seen the change.
    state.configs = [config, { index: 1, members: config.members.slice(0, 2) }];
    const vote = {
      type: 'vote',
      round: state.round,
      disk: 1,
      config,
      choice: { leader: 2, current: 2, last: { epoch: 2, counter: 1 } },
    };
    for (const own of ['looking', 'leading'])
      zab.step(state, { type: 'message', from: 2, message: { ...vote, mode: own } });
    expect(state.mode).toBe(mode);
  },
);
