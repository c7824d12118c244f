/** Matches the patterns of conditions against the latest event. */
import { NO_RANK, type Rank } from '#protocols/kit/votes/rank.ts';
import { isClient, type NodeId } from '#protocols/kit/protocol.ts';
import { didNotHappen, describeResult, type OperationResult } from '#protocols/log-service/operation.ts';
import type { RunEvent } from '../events/events.ts';
import type { NamedRank, Pattern, PledgePattern } from './patterns.ts';
import { namesOperation } from './named-value.ts';
import { looksSame } from '../world/same-text.ts';
import { Reader } from '#util/codec.ts';
import { getPaged } from '#util/paged.ts';
import { getSorted, withSorted } from '#util/sorted-map.ts';
import type { Pledge } from './pledges.ts';
import { FactTracker, type EventFacts } from './event-facts.ts';

export class Observer extends FactTracker {
  /** Whether a condition's text names a value. An operation in a log can be named as it was typed. */
  names(text: string, value: string): boolean {
    return this.same(text, value) || (this.isExact && this.protocol.clients > 0 && namesOperation(text, value));
  }

  /** Returns the slots that a node learns in this event. A snapshot teaches every slot that it covers. */
  learnedIn(event: RunEvent): EventFacts['news'] {
    if (event.type === 'chosen' || event.type === 'decided') return [event];
    if (event.type !== 'apply' || event.by !== 'snapshot' || !this.isExact) return [];
    const { chosen, taken } = this.state;
    return Array.from({ length: event.to - event.from + 1 }, (_, i) => event.from + i).flatMap((slot) => {
      const value = (getPaged(chosen, slot) ?? getPaged(taken, slot))?.[0];
      return value === undefined ? [] : { slot, value };
    });
  }

  /**
   * Counts the pattern's occurrences in the latest event. One save can choose several values.
   * @param waiter identifies the waiting condition, because a slot, or a node's promise or vote, counts once per condition
   */
  countIn(pattern: Pattern, event: RunEvent, waiter = ''): number {
    const { news, decisions, pledges } = this.facts;
    switch (pattern.type) {
      case 'chosen': {
        const { rank, entry } = pattern;
        const matching =
          rank === undefined && entry === undefined
            ? news
            : decisions.filter((one) => isNamed(one.rank, rank) && isNamed(one.entry ?? one.rank, entry));
        const slots = matching.filter((one) => this.isOf(one, pattern)).map(({ slot }) => slot);
        if (!this.isExact || slots.length === 0) return slots.length;
        return [...new Set(slots)].filter((slot) => this.countsOnce(waiter, slot, pattern, event)).length;
      }
      case 'promises':
      case 'votes':
      case 'accepts': {
        if (!('node' in event) || (pattern.node ?? event.node) !== event.node) return 0;
        if (!pledges.some((pledge) => this.isPledge(pledge, pattern))) return 0;
        return this.countsOnce(waiter, event.node!, pattern, event) ? 1 : 0;
      }
      default:
        return this.matches(pattern, event) ? 1 : 0;
    }
  }

  /** Whether this event is the first in which the slot or node matches for the waiting condition. */
  private countsOnce(waiter: string, subject: number, pattern: Pattern, { seq }: RunEvent): boolean {
    const { state } = this;
    const key = `${waiter} ${subject} ${JSON.stringify(pattern)}`;
    const first = getSorted(state.counted, key);
    if (first === undefined) state.counted = withSorted(state.counted, key, seq);
    return (first ?? seq) === seq;
  }

  /** `a node` is any server, but no client. */
  private isServer(named: NodeId | null, node: NodeId): boolean {
    return named === null ? !this.isExact || !isClient(node) : named === node;
  }

  private isPledge(pledge: Pledge, pattern: PledgePattern): boolean {
    if (!isNamed(pledge.rank, pattern.rank)) return false;
    if (pledge.type === 'promises') return pattern.type === 'promises';
    if (pledge.type === 'votes') return pattern.type === 'votes' && (pattern.to ?? pledge.to) === pledge.to;
    return (
      pattern.type === 'accepts' &&
      this.isOf({ slot: pledge.slot, value: this.reader!.valueOf(pledge.command) }, pattern)
    );
  }

  /** Returns the rank (such as a term) in which this event makes a node leader or, without leaders, asks for votes. */
  private rankLed(event: RunEvent): Rank {
    if (event.type === 'lead' && event.on) return event.rank;
    if (event.type !== 'send' || event.kind !== this.leading) return NO_RANK;
    return this.reader?.rankAsked?.(this.protocol.decode(event.kind, new Reader(event.body))) ?? NO_RANK;
  }

  private matches(pattern: Exclude<Pattern, { type: 'chosen' | Pledge['type'] }>, event: RunEvent): boolean {
    const { facts: meaning } = this;
    switch (pattern.type) {
      case 'message':
        return (
          event.type === ({ sent: 'send', delivered: 'deliver', lost: 'lost' } as const)[pattern.happens] &&
          meaning.packet !== null &&
          (meaning.packet.kind === pattern.kind ||
            this.protocol.messages[meaning.packet.kind]?.within === this.protocol.messages[pattern.kind]!.name) &&
          (pattern.from ?? meaning.packet.from) === meaning.packet.from &&
          (pattern.to ?? meaning.packet.to) === meaning.packet.to
        );
      case 'learns':
        return (
          'node' in event &&
          (pattern.node ?? event.node) === event.node &&
          this.learnedIn(event).some((one) => this.isOf(one, pattern))
        );
      case 'conflict':
        return meaning.conflict;
      case 'leads':
        if (pattern.rank !== undefined)
          return (
            'node' in event && (pattern.node ?? event.node) === event.node && isNamed(this.rankLed(event), pattern.rank)
          );
        if (pattern.again && event.type === 'lead' && event.on) return this.isServer(pattern.node, event.node);
        return meaning.leads !== null && (pattern.node ?? meaning.leads) === meaning.leads;
      case 'leader-changes':
        return meaning.changes;
      case 'applies':
        return (
          event.type === 'apply' &&
          (pattern.node ?? event.node) === event.node &&
          (pattern.slot === null || (event.from <= pattern.slot && pattern.slot <= event.to))
        );
      case 'answered':
        return (
          event.type === 'return' &&
          !didNotHappen(event.result) &&
          (pattern.node ?? event.node) === event.node &&
          (pattern.result === null || this.isResult(pattern.result, JSON.parse(event.result) as OperationResult))
        );
      case 'joins': {
        const { joined, before } = meaning;
        const wasMember =
          before !== null && before.nodes.includes(pattern.node) && !before.erased.includes(pattern.node);
        return joined.includes(pattern.node) && !wasMember;
      }
      case 'leaves': {
        const { joined, before } = meaning;
        if (joined.length === 0 || joined.includes(pattern.node)) return false;
        return (
          before === null ||
          (before.nodes.includes(pattern.node) && (this.isExact || !before.erased.includes(pattern.node)))
        );
      }
      case 'crashes':
        return event.type === 'crash' && this.isServer(pattern.node, event.node);
      case 'restarts':
        return event.type === 'start' && meaning.again && this.isServer(pattern.node, event.node);
      case 'saves':
        // A save without records only waits for earlier ones.
        return (
          event.type === 'save' &&
          (!this.isExact || event.records.length > 0) &&
          this.isServer(pattern.node, event.node)
        );
      case 'refused':
        return (
          event.type === 'deliver' &&
          meaning.packet !== null &&
          this.protocol.messages[meaning.packet.kind]?.family === 'refuse' &&
          this.isServer(pattern.node, event.node)
        );
      case 'violated':
        return event.type === 'violation' && (pattern.check ?? event.check) === event.check;
      case 'parted':
        return meaning.parted;
      case 'healed':
        return meaning.healed;
    }
  }

  /** Whether a result matches the wanted text. Since engine 4, quotation marks around a value are optional. */
  private isResult(wanted: string, result: OperationResult): boolean {
    if (this.same(wanted, describeResult(result))) return true;
    return this.usesLooksSame && result.type === 'value' && result.value !== null && this.same(wanted, result.value);
  }

  private isOf(
    event: { readonly slot: number; readonly value: string },
    { slot, value }: { readonly slot: number | null; readonly value: string | null },
  ): boolean {
    return (slot ?? event.slot) === event.slot && (value === null || this.names(value, event.value));
  }

  private same(a: string, b: string): boolean {
    return this.usesLooksSame ? looksSame(a, b) : a === b;
  }
}

function isNamed({ round, node }: Rank, named: NamedRank | undefined): boolean {
  return named === undefined || (named.round === round && (named.node ?? node) === node);
}
