/** Small scenarios for tests of verdicts, as the fields of a file. */
const small = { synod: 1, title: 'Small', nodes: 3, seed: 1, network: { latency: '50 ms' }, until: '6 s' };
const propose = (at: string, node: string, value: string) => ({ at, type: 'propose', node, value, slot: 1 });
const ask = (at: string, node: string, operation: string, server: string) => ({
  at,
  type: 'request',
  node,
  request: { type: 'operate', operation, server },
});

/** Nothing goes wrong. */
export const proposesRed = { ...small, protocol: 'paxos', commands: [propose('1 s', 'n1', 'red')] };

/** A second value is chosen after 4 s, because a single vote counts as a quorum. */
export const twoValues = {
  ...small,
  protocol: 'paxos',
  mutant: 'quorum-of-one',
  commands: [
    { at: '0 s', type: 'partition', groups: [['n1'], ['n2', 'n3']] },
    propose('1 s', 'n1', 'red'),
    propose('4 s', 'n2', 'blue'),
  ],
};

/** After 3 s, n3 answers a read without having heard of the write. */
export const staleRead = {
  ...small,
  protocol: 'raft',
  config: { load: { sessions: 0 }, reads: 'local' },
  commands: [
    { at: '0 s', type: 'request', node: 'n1', request: { type: 'campaign' } },
    { at: '1 s', type: 'cut', links: [{ from: 'n1', to: 'n3' }] },
    ask('1 s', 'c1', 'put x = 3', 'n1'),
    ask('3 s', 'c2', 'get x', 'n3'),
  ],
};
