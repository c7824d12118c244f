/** What a line means in the light of the lines before it. This follows the text alone, and plays nothing. */
import type { NodeId } from '#protocols/kit/protocol.ts';
import { STEP_SLOT_DEFAULT, stepValueText, type MessageStep, type TraceStep } from '#protocols/kit/trace.ts';
import type { Roster } from './roster.ts';
import { REPLIES } from './forms.ts';
import type { Reading } from './parse.ts';
import { quoteInput } from '#cluster/step-syntax/words.ts';

export class TraceContext {
  readonly #roster: Roster;
  /** The words and texts of `given`, any of which may be a vote's value. */
  readonly #given: readonly string[];
  /** By proposer and slot, the value that it last asked for. */
  readonly #wanted = new Map<string, string>();
  /** By node and slot, the values that it may have voted for, or been told of by a promise. */
  readonly #heard = new Map<string, Set<string>>();
  /** By kind, voter and proposer: whether such a reply may wait. `false` if every one has returned. */
  readonly #mayWait = new Map<string, boolean>();
  readonly #down = new Set<NodeId>();

  constructor(roster: Roster) {
    this.#roster = roster;
    this.#given = textsIn(roster.scope.given);
  }

  /** Takes each line in turn. Returns its step, and a warning if a bare word replaces the value that was asked for. */
  next({ step, found }: Reading): { readonly step: TraceStep; readonly warning: string | null } {
    if (!this.#roster.hasPhases) return { step, warning: null };
    const warning = found.isBare ? this.#replacement(step) : null;
    this.#followValues(step);
    this.#followReplies(step);
    return { step: step.type === 'deliver' && found.isNarrated ? this.#narrated(step) : step, warning };
  }

  #replacement(step: TraceStep): string | null {
    if (step.type !== 'accept' || step.value === undefined) return null;
    const { node, value, slot = STEP_SLOT_DEFAULT } = step;
    const wanted = this.#wanted.get(`${node} ${slot}`) ?? value;
    if (wanted === value || this.#heardBy(node, slot).has(value)) return null;
    const read = `${quoteInput(value)} was read as the value, but ${this.#roster.name(node)} wants ${stepValueText(wanted)}`;
    return `${read}, and no promise reports ${stepValueText(value)}. Leave it out, or put it in quotes if it is the value`;
  }

  #heardBy(node: NodeId, slot: number): Set<string> {
    const key = `${node} ${slot}`;
    if (!this.#heard.has(key)) this.#heard.set(key, new Set(this.#given));
    return this.#heard.get(key)!;
  }

  #followValues(step: TraceStep): void {
    const slot = ('slot' in step && step.slot) || STEP_SLOT_DEFAULT;
    // A proposer that was asked for nothing sends v and its number.
    const own = (node: NodeId): string => this.#wanted.get(`${node} ${slot}`) ?? `v${node}`;
    const heard = (node: NodeId): string[] => [...this.#heardBy(node, slot)];
    const known = (node: NodeId): string[] => [own(node), ...heard(node)];
    const tell = (to: readonly NodeId[], values: readonly string[]): void => {
      for (const node of to) values.forEach(Set.prototype.add, this.#heardBy(node, slot));
    };
    if (step.type === 'prepare' || step.type === 'propose') {
      // The accept of an earlier round may still name the earlier value.
      if (this.#wanted.has(`${step.node} ${slot}`)) tell([step.node], [own(step.node)]);
      if (step.value !== undefined) this.#wanted.set(`${step.node} ${slot}`, step.value);
    }
    const { nodes } = this.#roster.scope;
    if (step.type === 'prepare') tell([step.node], step.to.flatMap(heard));
    if (step.type === 'accept')
      tell([step.node, ...step.to], step.value === undefined ? known(step.node) : [step.value]);
    if (step.type === 'deliver' && step.message !== 'prepare') tell(step.to, step.from.flatMap(known));
    if (step.type === 'replied') tell(step.to ?? [], step.nodes.flatMap(heard));
    if (step.type === 'talk') tell(step.nodes ?? nodes, [...new Set(nodes.flatMap(known))]);
  }

  #followReplies(step: TraceStep): void {
    const note = (kinds: readonly string[], proposer: NodeId, voters: readonly NodeId[], waits: boolean): void => {
      for (const key of kinds.flatMap((kind) => voters.map((voter) => `${kind} ${voter} ${proposer}`)))
        this.#mayWait.set(key, this.#mayWait.get(key) || waits);
    };
    if (step.type === 'crash') for (const node of step.nodes) this.#down.add(node);
    if (step.type === 'restart') for (const node of step.nodes) this.#down.delete(node);
    if (step.type === 'prepare') note(['promise', 'nack'], step.node, step.to, this.#down.has(step.node));
    if (step.type === 'accept') note(['nack'], step.node, step.to, true);
    if (step.type === 'deliver' && !(step.message in REPLIES))
      for (const node of step.from)
        note(step.message === 'prepare' ? ['promise', 'nack'] : ['nack'], node, step.to, true);
  }

  /** `A sends promise to P1` delivers that promise. If it has returned with its prepare, the line only states so. */
  #narrated(step: MessageStep): TraceStep {
    const { type: _, message, from, nth, ...rest } = step;
    const hasReturned = (voter: NodeId) =>
      step.to.some((to) => this.#mayWait.get(`${message} ${voter} ${to}`) === false);
    if (nth !== undefined || !from.some(hasReturned)) return step;
    return { type: 'replied', nodes: from, reply: REPLIES[message as keyof typeof REPLIES], ...rest };
  }
}

function textsIn(value: unknown): string[] {
  if (typeof value === 'object' && value !== null) return Object.values(value).flatMap(textsIn);
  return value === undefined ? [] : [String(value), ...String(value).split(/[\s,()"]+/)];
}
