// Uses what version 1.3 added to the library. In a project with Synod installed, its output must equal use.out.txt.
import { runScenario, startCluster } from 'synod';

const show = (name, ...values) => console.log(name, JSON.stringify(values));

const commands = [{ at: '10 s', type: 'partition', groups: [[1, 2], [3, 4, 5]] }, { at: '20 s', type: 'partition', groups: [[1, 2, 3, 4, 5]] }];
const { periods } = await runScenario({ protocol: 'paxos', nodes: 5, seed: 1, client: { demo: true }, commands, until: '30 s' });
for (const { islands } of periods)
  show('period', ...islands.map(({ nodes, quorum, asked, answered, waiting, decisions }) => ({ nodes, quorum, asked, answered, waiting, decisions })));

await startCluster({ protocol: 'none' }).catch((error) => show('error', error.system));
