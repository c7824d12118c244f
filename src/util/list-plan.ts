export interface Finished<Result> {
  readonly index: number;
  readonly result: Result;
}

/** Indexes from `from` up to, but not including, `to`. */
export interface IndexRange {
  readonly from: number;
  readonly to: number;
}

/** Reports results in the order of the pieces, whichever thread finishes first, and keeps none afterwards. */
export class ListPlan<Piece extends object, Result> {
  readonly #to: number;
  readonly #pieceAt: (index: number) => Piece;
  readonly #running = new Map<Piece, number>();
  readonly #waiting = new Map<number, Result>();
  #started: number;
  #reported: number;

  constructor({ from, to }: IndexRange, pieceAt: (index: number) => Piece) {
    this.#started = this.#reported = from;
    this.#to = to;
    this.#pieceAt = pieceAt;
  }

  next(): Piece | null {
    if (this.#started === this.#to) return null;
    const piece = this.#pieceAt(this.#started);
    this.#running.set(piece, this.#started++);
    return piece;
  }

  take(): readonly Finished<Result>[] {
    return [];
  }

  end(piece: Piece, result: Result): readonly Finished<Result>[] {
    this.#waiting.set(this.#running.get(piece)!, result);
    this.#running.delete(piece);
    const due: Finished<Result>[] = [];
    while (this.#waiting.has(this.#reported)) {
      due.push({ index: this.#reported, result: this.#waiting.get(this.#reported)! });
      this.#waiting.delete(this.#reported++);
    }
    return due;
  }

  result(): boolean {
    return this.#reported === this.#to;
  }
}
