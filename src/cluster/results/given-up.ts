import { describeOperation } from '#protocols/log-service/operation.ts';
import { NONE, withItem } from './fates.ts';
import type { EndRecord } from './island-tally.ts';
import type { GivenUp, Island } from './period.ts';
import type { ServiceRequest } from './records.ts';

/**
 * Follows the writes that a program's clients send without a majority. One that is given up may take effect at any
 * time, so all that can be known of it is whether a client has read its value.
 */
export class GivenUpWrites {
  /** Both map a write to its key and value. */
  readonly #waiting = new Map<ServiceRequest, string>();
  readonly #givenUp = new Map<ServiceRequest, string>();
  /** By key and value. */
  readonly #isRead = new Map<string, boolean>();

  addAsked(request: ServiceRequest, { quorum }: Island): void {
    const { operation } = request;
    if (quorum || (operation?.type !== 'put' && operation?.type !== 'cas')) return;
    const written = `${operation.key} ${operation.value}`;
    this.#waiting.set(request, written);
    if (!this.#isRead.has(written)) this.#isRead.set(written, false);
  }

  addEnd(end: EndRecord): void {
    const { request } = end;
    const written = this.#waiting.get(request);
    this.#waiting.delete(request);
    if (written !== undefined && end.type === 'abandoned' && end.hasFailed) this.#givenUp.set(request, written);
    if (end.type !== 'answered' || end.found === undefined) return;
    const found = `${(request.operation as { readonly key: string }).key} ${end.found}`;
    if (this.#isRead.has(found)) this.#isRead.set(found, true);
  }

  toldOn(island: Island): GivenUp {
    const told: { -readonly [fate in keyof GivenUp]: GivenUp[fate] } = { read: NONE, unread: NONE };
    for (const [{ operation, isOwn = false }, written] of this.#on(island)) {
      const fate = this.#isRead.get(written) ? 'read' : 'unread';
      told[fate] = withItem(told[fate], { value: describeOperation(operation!), isOwn });
    }
    return told;
  }

  /** Call it when a period ends, so that each write is told in one period only. */
  forgetTold(island: Island): void {
    for (const [request] of this.#on(island)) this.#givenUp.delete(request);
    if (this.#waiting.size + this.#givenUp.size === 0) this.#isRead.clear();
  }

  #on({ quorum, clients }: Island): [ServiceRequest, string][] {
    return quorum ? [...this.#givenUp].filter(([{ node }]) => clients.includes(node)) : [];
  }
}
