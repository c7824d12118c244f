/**
 * Measures diagram drawing, "Why?" answers, the search of possible outcomes and handout export. The reference draws
 * without levels of detail.
 */
import { faceOf, protocolNamed, protocolOf } from '#protocols/kits.ts';
import { whyChosen } from '#view/model/why/choice.ts';
import { exported } from '../support/exported.ts';
import { readEvents } from '#engine/cluster/events/event-log.ts';
import { createHeader, type RunHeader } from '#engine/cluster/run.ts';
import { singleBranchTree } from '#engine/cluster/run-file/branches.ts';
import { applyEvent, createWorld } from '#engine/cluster/world/world.ts';
import { logRow } from '#contract/log.ts';
import { OUTLOOK_STATES_MAX } from '#explore/can-change.ts';
import type { RunPrefix } from '#explore/job.ts';
import { jobOf } from '#explore/plan.ts';
import { Replayer } from '#host/replayer/replayer.ts';
import { InlineCluster } from '#simulator/inline.ts';
import { finish } from '#simulator/replay.ts';
import { drawDiagram, flightsIn } from '#picture/diagram/draw.ts';
import type { DiagramDrawing } from '#picture/diagram/drawn.ts';
import { Trace } from '#picture/diagram/trace.ts';
import { arrowOf, NAMES } from '#picture/diagram/view.ts';
import { measureWaits } from './answers.ts';
import { measureFrames } from './diagram-frames.ts';
import { median, type BenchRow } from './row.ts';

const SIZES = [10_000, 100_000, 1_000_000];
const LANES = [9, 64];
const TURNS = 40;
const WIDTH = 1400;
/** The number of events that the window keeps. */
const KEPT = 50_000;

const rows: BenchRow[] = [];
const add = (metric: string, value: number, unit: string, more: Partial<BenchRow> = {}) =>
  rows.push({ bench: 'diagram', metric, value, unit, ...more });

function timed(work: () => unknown): number {
  const begun = performance.now();
  work();
  return performance.now() - begun;
}

/**
 * Measures drawing a run of a nine-server log; the trace holds its first `KEPT` events. Extra lanes repeat the same
 * nodes.
 */
function measure(events: number): void {
  const header = createHeader(protocolNamed('multipaxos'), { nodes: 9, seed: 1 });
  const cluster = new InlineCluster(header, { checks: false });
  cluster.runEvents(events);
  const end = { at: cluster.now, seq: cluster.scheduler.log.seq };
  const replayer = new Replayer({ protocolOf });
  finish(replayer.load(cluster.run(), end, 1, null));
  const overview = replayer.overview();
  const protocol = protocolOf(header);
  const moment = replayer.seek(end.seq, Math.min(4000, end.seq), 0);
  const kept = tracedOf(header, Math.min(KEPT, events));
  for (const count of LANES) {
    const lanes = Array.from({ length: count }, (_, i) => (i % 9) + 1);
    const drawn = (from: number): DiagramDrawing => ({
      view: {
        from,
        scale: (WIDTH - NAMES) / Math.max(1, kept.until - from),
        width: WIDTH,
        height: 900,
        scroll: 0,
        laneHeight: Math.max(14, 870 / count),
        lanes,
      },
      ...{
        trace: kept.trace,
        messages: protocol.messages,
        hidden: new Set<number>(),
        chosen: [],
        chosenWord: 'chosen',
        lit: null,
        numbers: [],
        node: null,
      },
      ...{ now: kept.until, moment: null, pointed: null, timeText: String, overview },
    });
    const name = `${events.toLocaleString('en')} events, ${count} lanes`;
    const first = timed(() => drawDiagram(drawn(0)));
    const next = median(Array.from({ length: TURNS }, () => timed(() => drawDiagram(drawn(0)))));
    const plain = median(
      Array.from({ length: 5 }, () =>
        timed(() => flightsIn(drawn(0)).map((flight) => arrowOf(drawn(0).view, flight, kept.until))),
      ),
    );
    add(`first picture, ${name}`, first, 'ms', { aim: '<= 50' });
    add(`picture, ${name}`, next, 'ms', { reference: plain, aim: '<= 16' });
  }
  const window = median(
    Array.from({ length: TURNS }, (_, i) =>
      timed(() => {
        const seq = Math.floor((end.seq * (i + 1)) / (TURNS + 1));
        const found = replayer.seek(seq, 1000, 1000);
        return read(protocol.name, found);
      }),
    ),
  );
  add(`a stretch of 2,000 events, of ${events.toLocaleString('en')}`, window, 'ms', { aim: '<= 50' });
  if (moment.events.count === 0) throw new Error('nothing happened');
}

function read(name: string, { world, events, ahead }: ReturnType<Replayer['seek']>): Trace {
  const protocol = protocolNamed(name);
  const trace = new Trace(protocol, faceOf(protocol));
  for (const packed of [events, ahead]) {
    for (const event of readEvents(packed)) {
      const row = logRow(world, event);
      trace.take(row.event, row.packet);
      applyEvent(world, event);
    }
  }
  return trace;
}

function tracedOf(header: RunHeader, events: number): { readonly trace: Trace; readonly until: number } {
  const cluster = new InlineCluster(header, { checks: false });
  const begin = cluster.scheduler.log.mark();
  cluster.runEvents(events);
  const protocol = protocolOf(header);
  const world = createWorld(header);
  const trace = new Trace(protocol, faceOf(protocol));
  const all = [...readEvents(cluster.scheduler.log.since(begin)!)].map((event) => {
    const row = logRow(world, event);
    applyEvent(world, event);
    return row;
  });
  add(
    `reading ${events.toLocaleString('en')} events`,
    timed(() => all.forEach(({ event, packet }) => trace.take(event, packet))),
    'ms',
  );
  return { trace, until: trace.until };
}

function duel(nodes: number): InlineCluster {
  const cluster = new InlineCluster(
    createHeader(protocolNamed('paxos'), { nodes, seed: 3, client: { enabled: false } }),
    { observe: true },
  );
  cluster.runUntil(100_000);
  cluster.command({ type: 'propose', node: 1, value: 'red', slot: 1 });
  cluster.command({ type: 'propose', node: 3, value: 'blue', slot: 1 });
  cluster.runUntil(300_000);
  return cluster;
}

function timeJob(job: ReturnType<typeof jobOf>): number {
  const begun = performance.now();
  while (job.next().done !== true);
  return performance.now() - begun;
}

function measureFutures(): void {
  for (const nodes of [3, 5]) {
    const cluster = duel(nodes);
    const from: RunPrefix = { ...cluster.run(), end: { at: cluster.now, seq: cluster.scheduler.log.seq } };
    const search = timeJob(jobOf({ type: 'outlook', protocol: 'paxos', from, slot: 1, statesMax: OUTLOOK_STATES_MAX }));
    add(`what can still be chosen, ${nodes} nodes`, search, 'ms');
  }
}

async function measureAnswers(): Promise<void> {
  const cluster = duel(5);
  cluster.runUntil(20_000_000);
  const header = cluster.scheduler.header;
  const run = cluster.run();
  const end = { at: cluster.now, seq: cluster.scheduler.log.seq };
  const replayer = new Replayer({ protocolOf });
  finish(replayer.load(run, end, 1, null));
  const moment = replayer.seek(end.seq, end.seq, 0);
  const trace = read('paxos', moment);
  const chosen = moment.world.chosen.get(1)!;
  const answer = median(
    Array.from({ length: TURNS }, () =>
      timed(() => whyChosen({ trace, world: moment.world, protocol: protocolOf(header), chosen })),
    ),
  );
  add('why, from the question to the answer', answer, 'ms');
  const begun = performance.now();
  const { text: page } = await exported({ run, end, tree: singleBranchTree(run, end, null) }, { format: 'handout' });
  add(`a handout of ${end.seq.toLocaleString('en')} events`, page.length / 1000, 'kB');
  add('writing it', performance.now() - begun, 'ms');
  rows.push(...(await measureWaits(page)));
}

async function run(): Promise<BenchRow[]> {
  for (const events of SIZES) measure(events);
  measureFutures();
  await measureAnswers();
  return [...rows, ...(await measureFrames())];
}

export default { name: 'diagram', run };
