// Uses what version 2.0 added to the library. In a project with Synod installed, its output must equal use.out.txt.
import { runScenario, sweepScenario } from 'synod';

const show = (name, ...values) => console.log(name, JSON.stringify(values));

const crash = { protocol: 'raft', until: '20 s', commands: [{ at: '12 s', type: 'crash', node: 'n1' }] };
const { conclusion } = await runScenario({ ...crash, seed: 1 });
show('conclusion', conclusion.state, conclusion.missing);

const { periods } = await runScenario(crash, { seeds: 5 });
show('repeated', periods.length, periods[1].islands[0].details.answered?.of);

const { points } = await sweepScenario(crash, { vary: { loss: ['0%', '10%'] }, seeds: 5, measure: 'failed', period: 2 });
for (const { settings, columns } of points) show('point', settings.loss, columns.failed?.of);
