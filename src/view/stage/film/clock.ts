/** A film's own time. It follows virtual time, and also passes during steps by hand, which take none. */
import type { RunEvent } from '#engine/cluster/events/events.ts';
import { Axis } from '#picture/diagram/axis.ts';
import type { FilmStep } from './film.ts';

/** How long a packet flies when it is delivered by hand, and how long the picture rests before a step, µs. */
export const FLIGHT_US = 500_000;
const RESTS = 2;

export class FilmClock {
  readonly steps: FilmStep[] = [];
  private readonly axis = new Axis(FLIGHT_US);
  /** The event that last set each packet's motion, once steps have begun. */
  private readonly movedIn = new Map<number, number>();

  /** Returns the film's time of an event. @param number the number that a step would have if it began here */
  take(event: RunEvent, isByHand: boolean, number: number): number {
    const { axis, steps } = this;
    if (event.type === 'handStep') {
      const from = axis.placeOf(event.at, event.seq);
      steps.push([from, from, number]);
      for (let i = 0; i < RESTS; i++) axis.setApart(event);
    }
    if (steps.length === 0) return event.at;
    if (event.type === 'deliver' && isByHand) axis.setApart(event);
    const at = axis.placeOf(event.at, event.seq);
    if (axis.gaps.at(-1)!.seq === event.seq) steps.at(-1)![1] += (event.type === 'handStep' ? RESTS : 1) * FLIGHT_US;
    return at;
  }

  /** Call after the packet's earlier movement is recorded. */
  noteMotion(event: RunEvent): void {
    const { type } = event;
    const moves = type === 'send' || type === 'duplicate' || type === 'held' || type === 'retimed' || type === 'resent';
    if (type === 'deliver' || type === 'lost') this.movedIn.delete(event.packet);
    if (moves && this.steps.length > 0) this.movedIn.set(event.packet, event.seq);
  }

  motionStart({ packet, goneAt }: { readonly packet: number; readonly goneAt: number }): number {
    return this.axis.placeOf(goneAt, this.movedIn.get(packet));
  }

  /** @param seq the event; by default the last of the instant */
  filmTime(at: number, seq = Infinity): number {
    return this.axis.placeOf(at, seq);
  }

  virtualTime(filmTime: number): number {
    return this.axis.timeAt(filmTime);
  }
}
