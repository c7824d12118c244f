/** Hit testing and keyboard targets for the diagram's event markers (`Sign`) and packets. */
import type { NodeId } from '#protocols/kit/protocol.ts';
import { flightsIn } from '#view/picture/diagram/draw.ts';
import type { Flight, Sign, DiagramStep, DiagramLog } from '#view/picture/diagram/trace.ts';
import * as diagramView from '#view/picture/diagram/view.ts';
import { isTouch } from '../../lib/pointer.ts';

/** The hit tolerance, px. */
const HIT_TOLERANCE_PX = { mouse: 8, finger: 18 };

export interface DiagramTarget {
  /** The number of the event that the target represents. */
  readonly seq: number;
  readonly at: number;
  readonly node: NodeId;
  readonly step: DiagramStep | null;
  /** `null` if the target is an event marker instead of a packet. */
  readonly flight: Flight | null;
  readonly sign: Sign | null;
}

function ofSign(sign: Sign): DiagramTarget {
  const { seq, at, node, step } = sign;
  return { seq, at, node, step, flight: null, sign };
}

/** Returns the target for a packet: its arrival or loss, or, while it is in flight, its last wait or its sending. */
function ofFlight(flight: Flight): DiagramTarget {
  const { endSeq, sentBy, takenBy, until, sentAt, from, to } = flight;
  const wait = flight.waits?.at(-1);
  const hasArrived = flight.fate === 'arrived';
  return {
    seq: endSeq ?? wait?.seq ?? sentBy?.seq ?? 0,
    at: endSeq === null ? (wait?.at ?? sentAt) : until,
    node: hasArrived ? to : from,
    step: takenBy ?? sentBy,
    flight,
    sign: null,
  };
}

/**
 * Returns the target nearest to a point, or `null` if none is within the tolerance.
 * @param now virtual time, µs
 */
export function targetAt(
  trace: DiagramLog,
  view: diagramView.DiagramView,
  hidden: ReadonlySet<number>,
  now: number,
  point: diagramView.DiagramPoint,
): DiagramTarget | null {
  let best: DiagramTarget | null = null;
  let least = HIT_TOLERANCE_PX[isTouch.value ? 'finger' : 'mouse'];
  for (const sign of trace.signs) {
    const y = diagramView.yOf(view, sign.node);
    const far = y === null ? Infinity : Math.hypot(diagramView.xOf(view, sign.at, sign.seq) - point.x, y - point.y);
    // Votes, decisions and requests are drawn on top of other markers, so they win ties.
    const weight = sign.type === 'voted' || sign.type === 'knows' || sign.type === 'asked' ? 0 : 2;
    if (far + weight >= least) continue;
    least = far + weight;
    best = ofSign(sign);
  }
  if (best !== null) return best;
  for (const flight of flightsIn({ trace, view, hidden })) {
    const ends = diagramView.arrowOf(view, flight, now);
    const lines = ends === null ? [] : [ends, ...diagramView.waitLinesOf(view, flight, now)];
    const far = Math.min(...lines.map((line) => diagramView.distanceToSegment(point, line)));
    if (far >= least) continue;
    least = far;
    best = ofFlight(flight);
  }
  return best;
}

export function targetsOf(trace: DiagramLog, node: NodeId, hidden: ReadonlySet<number>): readonly DiagramTarget[] {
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
