/** Measures *Can it still change?* on undecided slots of fuzzed runs, and holds it against the exhaustive search. */
import { exactOutcomes } from '#features/search/futures/exact/analysis.ts';
import { sampleFuzzRun } from '#features/fuzz/fuzz-run.ts';
import { RunMoment } from '#features/search/futures/moment.ts';
import { searchOutcomes } from '#features/search/futures/outlook.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { createRandom, nextItem } from '#util/random.ts';
import { Refusal } from '#util/refusal.ts';
import { eventsOf } from '../support/events.ts';
import { auditAgainstSearch, emptyAudit } from '../support/oracles/exact-audit.ts';
import { answerAt, momentOf } from '../support/futures.ts';
import { openSlots } from '../support/random/hand-run.ts';
import { runJobInline } from '../support/jobs.ts';
import { median, type BenchRow } from './row.ts';

const PROTOCOLS = ['paxos', 'multipaxos', 'raft'];
const RUNS = 40;
const EVENTS_MAX = 2000;
const STATES_MAX = 5000;

function cpuMs(work: () => void): number {
  const before = process.cpuUsage();
  work();
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1000;
}

/** Asks at three random saves of each run. The times include the replay up to that moment. */
function askAtRandom(protocol: string, seed: number, times: { exact: number[]; search: number[] }): boolean[] {
  const { header, until } = sampleFuzzRun({ protocol, mutant: null, plan: 'full' }, seed);
  const whole = new InlineCluster(header);
  while (whole.scheduler.log.seq < EVENTS_MAX && whole.runNextSlice(until));
  const saves = eventsOf(whole.scheduler.log).filter(({ type }) => type === 'save' || type === 'start');
  const random = createRandom(seed);
  return [0, 1, 2].flatMap((i) => {
    const from = momentOf(header, nextItem(random, saves).at);
    const moment = RunMoment.at(from);
    const slot = openSlots(moment, 2)[i >> 1]!;
    if ('outside' in exactOutcomes(moment, slot)) return [];
    let hasVerdict = false;
    times.exact.push(cpuMs(() => (hasVerdict = answerAt(from, slot).canChange !== null)));
    if (i > 0 || seed % 4 !== 0) return hasVerdict;
    try {
      const request = { type: 'outlook', protocol, from, slot, statesMax: STATES_MAX } as const;
      times.search.push(cpuMs(() => runJobInline(searchOutcomes(request))));
    } catch (error) {
      if (!(error instanceof Refusal)) throw error;
    }
    return hasVerdict;
  });
}

async function run(): Promise<BenchRow[]> {
  const times = { exact: [] as number[], search: [] as number[] };
  const audit = emptyAudit();
  const verdicts: boolean[] = [];
  for (const protocol of PROTOCOLS) {
    for (let seed = 0; seed < RUNS; seed++) {
      verdicts.push(...askAtRandom(protocol, seed, times));
      auditAgainstSearch(protocol, 3 + (seed % 2), seed, STATES_MAX, audit);
    }
  }
  const share = (100 * verdicts.filter(Boolean).length) / verdicts.length;
  const slow = times.exact.toSorted((a, b) => a - b)[Math.floor(times.exact.length * 0.98)]!;
  const bench = 'exact';
  return [
    { bench, metric: `verdicts for ${verdicts.length} undecided slots`, value: share, unit: '%', aim: '>= 98' },
    {
      bench,
      metric: 'median answer',
      value: median(times.exact),
      unit: 'CPU ms',
      reference: median(times.search),
      referenceName: 'Our search of 5,000 states',
      isBaseline: true,
    },
    { bench, metric: 'answer at the 98th percentile', value: slow, unit: 'CPU ms', aim: '<= 200' },
    { bench, metric: 'answers checked by the search, 3 and 4 servers', value: audit.answers, unit: 'answers' },
    { bench, metric: 'of which the search was exhaustive', value: audit.exhausted, unit: 'answers' },
    { bench, metric: 'of which were No', value: audit.final, unit: 'answers' },
    { bench, metric: 'contradictions', value: audit.errors.length, unit: 'answers', aim: '<= 0' },
  ];
}

export default { name: 'exact', run };
