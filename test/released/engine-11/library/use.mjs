// Uses what version 1.4 added to the library. In a project with Synod installed, its output must equal use.out.txt.
import { runScenario } from 'synod';

const show = (name, ...values) => console.log(name, JSON.stringify(values));

const commands = [{ at: '10 s', type: 'partition', groups: [[1, 2], [3, 4, 5]] }];
const scenario = { protocol: 'paxos', nodes: 5, seed: 1, client: { demo: true, everyIsland: true }, commands, until: '40 s' };
const { periods, checksNotRun } = await runScenario({ ...scenario, checks: ['Agreement'] });
for (const { islands } of periods)
  show('period', ...islands.map(({ nodes, longestWait, cause }) => ({ nodes, longestWait, cause: cause?.kind ?? null })));
show('not run', checksNotRun);
