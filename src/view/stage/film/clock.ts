/** A film's own time. It follows virtual time, and also passes while a step by hand is read, which takes none. */
import { DiagramAxis } from '#view/picture/diagram/axis.ts';
import type { FilmStep } from './film.ts';

/** A step is shown for a multiple of this time, µs. */
const BEAT_US = 500_000;

export class FilmClock {
  readonly steps: FilmStep[] = [];
  private readonly axis = new DiagramAxis(BEAT_US);

  /** Lets at least `ms` pass on a step, before the event `next`. Returns the film's time afterwards. */
  rest(next: { readonly at: number; readonly seq: number }, step: number, ms: number): number {
    const from = this.filmTime(next.at, next.seq);
    for (let us = 0; us < 1000 * ms; us += BEAT_US) this.axis.setApart(next);
    const until = this.filmTime(next.at, next.seq);
    this.steps.push([from, until, step]);
    return until;
  }

  /** @param seq the event; by default the last of the instant */
  filmTime(at: number, seq = Infinity): number {
    return this.axis.placeOf(at, seq);
  }

  virtualTime(filmTime: number): number {
    return this.axis.timeAt(filmTime);
  }
}
