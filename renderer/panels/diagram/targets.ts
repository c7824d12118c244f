/** What can be pointed at in the diagram: signs on the lanes, and packets. Pure. */
import {
  diagramView,
  flightsIn,
  type Flight,
  type NodeId,
  type Sign,
  type Step,
  type Trace,
} from '../../../src/contract/index.ts';

/** So far beside something it still counts, px. */
const SLACK = 8;

export interface Target {
  /** The event that it stands for, and the node to which that happened. */
  readonly seq: number;
  readonly at: number;
  readonly node: NodeId;
  readonly step: Step | null;
  /** `null`: it is a sign. */
  readonly flight: Flight | null;
  readonly sign: Sign | null;
}

function ofSign(sign: Sign): Target {
  const { seq, at, node, step } = sign;
  return { seq, at, node, step, flight: null, sign };
}

/** A packet stands for its end, and until then for the step that sent it. */
function ofFlight(flight: Flight): Target {
  const { endSeq, sentBy, takenBy, until, sentAt, from, to } = flight;
  const hasArrived = flight.fate === 'arrived';
  return {
    seq: endSeq ?? sentBy?.seq ?? 0,
    at: endSeq === null ? sentAt : until,
    node: hasArrived ? to : from,
    step: takenBy ?? sentBy,
    flight,
    sign: null,
  };
}

/** What is nearest to a point; `null`: nothing is near. @param now virtual time, µs */
export function targetAt(
  trace: Trace,
  view: diagramView.DiagramView,
  hidden: ReadonlySet<number>,
  now: number,
  point: diagramView.Point,
): Target | null {
  let best: Target | null = null;
  let least = SLACK;
  for (const sign of trace.signs) {
    const y = diagramView.yOf(view, sign.node);
    const far = y === null ? Infinity : Math.hypot(diagramView.xOf(view, sign.at) - point.x, y - point.y);
    // Votes and decisions stand on what else happened at the same moment.
    const weight = sign.type === 'voted' || sign.type === 'knows' || sign.type === 'asked' ? 0 : 2;
    if (far + weight >= least) continue;
    least = far + weight;
    best = ofSign(sign);
  }
  if (best !== null) return best;
  for (const flight of flightsIn({ trace, view, hidden })) {
    const ends = diagramView.arrowOf(view, flight, now);
    const far = ends === null ? Infinity : diagramView.distance(point, ends);
    if (far >= least) continue;
    least = far;
    best = ofFlight(flight);
  }
  return best;
}

/** All that happened to a node, in order, for the keyboard. */
export function targetsOf(trace: Trace, node: NodeId, hidden: ReadonlySet<number>): readonly Target[] {
  const signs = trace.signs
    .filter((sign) => sign.node === node && sign.type !== 'saved' && sign.type !== 'timer')
    .map(ofSign);
  const flights = trace.flights
    .filter(
      (flight) =>
        flight.to === node &&
        flight.from !== node &&
        flight.fate !== 'flying' &&
        flight.fate !== 'unknown' &&
        !hidden.has(flight.kind),
    )
    .map(ofFlight);
  return [...signs, ...flights].sort((a, b) => a.seq - b.seq);
}
