import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, expect, it, vi } from 'vitest';
import { runCommand } from '#entry/cli/run/options.ts';
import { run } from '#entry/cli/run/run.ts';
import { whyCommand } from '#features/search/cli/why/options.ts';
import { why } from '#features/search/cli/why/why.ts';
import type { ClaimFields } from '#protocols/kit/face/claim.ts';
import { SLOW } from '#test/support/tiers.ts';

const folder = mkdtempSync(join(tmpdir(), 'synod-elections-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));
afterEach(() => void vi.restoreAllMocks());

const PARTITION = '{ at: 0 s, type: partition, groups: [[n1, n2], [n3]] }';
const CUTS = '{ at: 0 s, type: cut, links: [{ from: n1, to: n3 }, { from: n2, to: n3 }] }';

/** Returns the sentences in which the elections of a run give the stance of n3. */
async function stancesOfN3(protocol: string, faults: readonly string[]): Promise<string[]> {
  const [scenario, saved] = [join(folder, 'run.yaml'), join(folder, 'run.synod')];
  const start = protocol === 'paxos' ? ['{ at: 0 s, type: propose, node: n1, value: red }'] : [];
  writeFileSync(
    scenario,
    `{ synod: 1, title: Elections, protocol: ${protocol}, nodes: 3, seed: 1, network: { latency: 500 ms }, until: 20 s,
       commands: [${[...faults, ...start].join(', ')}] }`,
  );
  rmSync(saved, { force: true });
  let text = '';
  vi.spyOn(process.stdout, 'write').mockImplementation((chunk) => ((text += String(chunk)), true));
  await run(runCommand.read([scenario, '--host', 'inline', '--out', saved]));
  text = '';
  await why(whyCommand.read([saved, '--elections']));
  return text.match(/(?<=^ {2})(?:n\d and )?n3 (?:refused|was|were|did not|received).*/gm) ?? [];
}

it.each(['paxos', 'multipaxos', 'raft', 'zab'])(
  'a %s server that nothing reaches was cut off',
  SLOW,
  async (protocol) => {
    for (const fault of [PARTITION, CUTS]) {
      const stances = await stancesOfN3(protocol, [fault]);
      expect(new Set(stances), fault).toEqual(new Set(['n3 was cut off, and did not receive the request.']));
    }
  },
);

it('a ZAB server that hears of a worse candidate refuses it', async () => {
  expect(await stancesOfN3('zab', [])).toContainEqual(expect.stringMatching(/n3 refused\./));
});

it.each([
  ['pre-vote', true, 'n3 said yes'],
  ['election', false, 'n3 voted for n1'],
])('a Raft %s ends when the candidate votes for a rival, so later replies are too late', async (_, preVote, grant) => {
  const scenario = join(folder, 'overtaken.yaml');
  // n3 supports n1 at once, but n2 enters a later term before the slow reply arrives.
  const timeouts = [['n1', 0], ['n2', 5], ...(preVote ? [] : [['n2', 6]])];
  writeFileSync(
    scenario,
    `{ synod: 1, title: Overtaken, protocol: raft, nodes: 3, seed: 1, network: { latency: 10 ms }, until: 300 ms,
       config: { preVote: ${preVote} },
       links: [{ from: n3, to: n1, settings: { latency: 100 ms } }, { from: n1, to: n2, settings: { latency: 100 ms } }],
       commands: [${timeouts.map(([node, at]) => `{ at: ${at} ms, type: fire, node: ${node}, timer: election }`).join(', ')}] }`,
  );
  let text = '';
  vi.spyOn(process.stdout, 'write').mockImplementation((chunk) => ((text += String(chunk)), true));
  await why(whyCommand.read([scenario, '--elections']));
  expect(text).toContain(`${grant}, but the reply arrived too late to matter.`);
  expect(text).toContain('n3 voted for n2.');
});

it.each([
  ['raft', '{ preVote: true }'],
  ['raft', '{ preVote: false }'],
  ['multipaxos', '{ preVote: true }'],
  ['multipaxos', '{ preVote: false }'],
  ['paxos', '{}'],
  // Not ZAB, where votes do not suffice: a quorum must also follow the candidate and accept its history.
])('on a lossy network, no loser in %s with %s has a majority of timely votes', SLOW, async (protocol, config) => {
  const scenario = join(folder, 'lossy.yaml');
  const commands = [1, 2, 3, 4, 5].flatMap((node) => [
    ...(protocol === 'paxos' ? [`{ at: 0 s, type: propose, node: n${node}, value: v${node} }`] : []),
    `{ at: ${8 * node} s, type: crash, node: n${node} }`,
    `{ at: ${8 * node + 3} s, type: restart, node: n${node} }`,
  ]);
  let text = '';
  vi.spyOn(process.stdout, 'write').mockImplementation((chunk) => ((text += String(chunk)), true));
  const wrong: string[] = [];
  let late = 0;
  for (let seed = 1; seed <= 8; seed++) {
    writeFileSync(
      scenario,
      `{ synod: 1, title: Lossy, protocol: ${protocol}, nodes: 5, seed: ${seed}, config: ${config}, until: 60 s,
         network: { latency: { min: 10 ms, max: ${1 + (seed % 4)} s }, loss: 15% }, commands: [${commands.join(', ')}] }`,
    );
    text = '';
    await why(whyCommand.read([scenario, '--elections', '--json']));
    for (const { candidate, outcome, summary, reasons } of JSON.parse(text).elections) {
      const stances: ClaimFields['stance'][] = reasons.flatMap(({ claims }: { claims: unknown[] }) => claims);
      const voters = stances.flatMap(({ state, nodes }) => (state === 'granted' ? nodes : []));
      // A Paxos proposer asks itself like any other acceptor.
      if (protocol !== 'paxos') voters.push(candidate);
      if (outcome !== 'open' && voters.length >= 3 !== (outcome === 'won')) wrong.push(`seed ${seed}: ${summary}`);
      if (outcome === 'lost' && stances.some(({ state }) => state === 'grant late')) late++;
    }
  }
  expect(wrong).toEqual([]);
  expect(late).toBeGreaterThan(0);
});
