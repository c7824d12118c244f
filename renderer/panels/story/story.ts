/**
 * Turns log rows into the story: groups of sentences about requests, protocol steps, faults and decisions. Each row is
 * read once.
 */
import {
  createSaves,
  describeOperation,
  describeResult,
  isClient,
  isUserSession,
  nameOf,
  operationKey,
  Reader,
  savedBy,
  sentence,
  type AnyProtocol,
  type Rank,
  type ChosenWorld,
  type EntryWords,
  type Face,
  type LogRow,
  type NodeId,
  type SessionInfo,
  type World,
} from '../../../src/contract/index.ts';
import { breachText, isHarm } from '../../../src/view/model/disaster.ts';
import { votersOf } from '../../../src/view/model/voters.ts';
import { namesOf } from '../../../src/view/model/why/reason.ts';
import { rankPhrase, readable, slotWord } from '../../../src/view/model/words.ts';
import { capital } from '../../../src/view/model/moment-text.ts';
import { factsText } from '../checks/violation-text.ts';
import { operationsOf } from '../database/operations.ts';
import { valueMissedByRead } from '../database/stale-reads.ts';
import { ChangeDescriber } from './changes.ts';
import { decisionGroupOf, groupLogDecisions } from './decisions.ts';
import { addLine, type OpenGroup, type StoryGroup } from './groups.ts';
import { OverwriteTracker } from './overwrites.ts';
import { RetryTracker } from './retry-tracker.ts';

const GROUPS_MAX = 60;
const CHANGES_MAX = 3;
/** After a longer pause, a server's notes start a new group. */
const GROUP_GAP_US = 3_000_000;
/** Must match the prefix of the log's sentence for a dropped packet. */
const DROPPED = 'Dropped by hand';

export class Story {
  private readonly protocol: AnyProtocol;
  private readonly face: Face;
  private readonly proven: SessionInfo['proven'];
  private readonly hidden: ReadonlySet<number>;
  private readonly groups: OpenGroup[] = [];
  private readonly current = new Map<NodeId, OpenGroup>();
  private readonly requestGroups = new Map<NodeId, OpenGroup>();
  /**
   * The node's current group from before the latest request opened a new one. It is restored if that request is
   * refused.
   */
  private interrupted: { readonly request: number; readonly group: OpenGroup } | null = null;
  /** The latest action reported for each leader or candidate, to skip repeats. */
  private readonly lastActions = new Map<NodeId, string>();
  /** Nodes that have written a note since they last began to follow. */
  private readonly notedSinceFollowing = new Set<NodeId>();
  /** Nodes whose next reply only confirms a configuration change. */
  private readonly configured = new Set<NodeId>();
  /** Whether the run has a script. Events do not distinguish its requests from the user's. */
  private readonly scripted: boolean;
  private readonly changes: ChangeDescriber;
  private readonly overwrites: OverwriteTracker;
  private readonly unanswered: RetryTracker;
  private lastFault: { readonly text: string; readonly group: OpenGroup; readonly nodes: NodeId[] } | null = null;
  private given: OpenGroup | null = null;
  private saves = createSaves();
  /** The next expected event number, to detect gaps. */
  private next = 0;
  /** The number of the latest `chosen` or `decided` event. */
  private decided = -1;

  constructor(
    protocol: AnyProtocol,
    face: Face,
    hidden: ReadonlySet<number>,
    { header, proven }: Pick<SessionInfo, 'header' | 'proven'>,
  ) {
    this.protocol = protocol;
    this.face = face;
    this.proven = proven;
    this.hidden = hidden;
    this.scripted = header.script !== undefined;
    this.changes = new ChangeDescriber(protocol, header);
    this.overwrites = new OverwriteTracker(protocol);
    this.unanswered = new RetryTracker(protocol);
  }

  /**
   * Adds a row to the story.
   * @param world the world at this row's event or later
   */
  addRow(row: LogRow, world: World): void {
    const { event } = row;
    if (event.seq !== this.next) {
      this.changes.forget();
      this.saves = createSaves();
    }
    this.next = event.seq + 1;
    const losesSave = event.type === 'crash' && this.saves.waiting.has(event.node);
    const records = savedBy(this.saves, event);
    switch (event.type) {
      case 'request':
        this.interrupted = this.requestGroups.has(event.node)
          ? { request: event.request, group: this.requestGroups.get(event.node)! }
          : null;
        return this.reportRequest(row, event.node, event.client, event.body);
      case 'invoke':
        return this.unanswered.onInvoke(
          event,
          isUserSession(event.session)
            ? this.openGroup(
                event,
                `${nameOf(event.node)} asks: ${describeOperation(JSON.parse(event.operation))}`,
                event.node,
                'node',
              )
            : null,
        );
      case 'return': {
        const group = this.unanswered.onEnd(event);
        if (group !== null)
          addLine(group, {
            seq: event.seq,
            at: event.at,
            text: `It got a reply: ${describeResult(JSON.parse(event.result))}.${staleText(world, event)}`,
          });
        return;
      }
      case 'abandon': {
        const group = this.unanswered.onEnd(event);
        if (group !== null) addLine(group, { seq: event.seq, at: event.at, text: `${sentence(this.protocol, row)}.` });
        return;
      }
      case 'send': {
        this.unanswered.onSend(event, (title) => this.openGroup(event, title, event.node, 'node'));
        const kind = this.protocol.messages[event.kind]?.name ?? '';
        if (this.hidden.has(event.kind)) return;
        if (kind === this.face.followKind && this.notedSinceFollowing.delete(event.node))
          return this.reportNote(event, `follows ${nameOf(event.to)}`);
        const phraseOf = this.face.storyPhrases[kind];
        if (phraseOf === undefined) return;
        const text = phraseOf(this.protocol.decode(event.kind, new Reader(event.body)) as never);
        if (this.face.replyKinds?.includes(kind)) return this.reportReplyMessage(event, text);
        if (!this.protocol.leaders) return this.addNodeLine(event, event.node, text);
        // A leader sends the same message to each node, sometimes much later. Report it only once.
        if (this.lastActions.get(event.node) !== text) this.reportTurningPoint(event, event.node, text);
        this.lastActions.set(event.node, text);
        return;
      }
      case 'note':
        // A program's notes are mostly calls of services, far too many for a story.
        if (this.face.isOpaque) return;
        // A client writes a note only when a request times out, just before it retries.
        if (isClient(event.node)) return this.unanswered.onTimeout(event.node);
        this.notedSinceFollowing.add(event.node);
        return this.reportNote(event, this.rewordNote(event.text));
      case 'lead':
        return event.on
          ? this.begin(event, `${nameOf(event.node)} leads ${this.rankText(event.rank)}`, event.node, 'node')
          : this.reportTurningPoint(event, event.node, `no longer leads ${this.rankText(event.rank)}`);
      case 'given':
        this.overwrites.onSave({ ...event, type: 'save' });
        if (event.seq === 0) this.given = this.openGroup(event, 'The run starts from a given state', null, 'node');
        if (this.given !== null)
          addLine(this.given, { seq: event.seq, at: event.at, text: sentence(this.protocol, row) });
        return;
      case 'save':
      case 'synced':
        return this.face.entries === undefined || records === null
          ? undefined
          : this.reportOverwrites({ ...event, type: 'save', records }, this.face.entries);
      case 'crash':
        this.unanswered.forget(event.node);
        this.reportTurningPoint(
          event,
          event.node,
          this.textOf({ ...row, event: { ...event, error: event.error.split('\n')[0]! } }, event.node),
        );
        return losesSave ? this.addNodeLine(event, event.node, 'lost what its disk had not synced') : undefined;
      case 'start':
        if (event.disk !== 'kept' && event.incarnation > 1) this.overwrites.forget(event.node);
        if (event.disk === 'new') return;
        // A log server whose disk was erased returns as a new member, so its restart gets a special text.
        return this.reportTurningPoint(
          event,
          event.node,
          event.disk === 'erased' && this.protocol.leaders
            ? 'restarted with an erased disk'
            : this.textOf(row, event.node),
        );
      case 'violation':
        return this.reportViolation(event);
      case 'reply':
        return this.face.pendingProposal === undefined || this.configured.delete(event.node)
          ? undefined
          : this.reportReply(event, this.textOf(row, event.node));
      case 'powerCut':
        return this.reportTurningPoint(event, event.node, this.textOf(row, event.node));
      case 'waiting':
      case 'lost':
        return event.cause === 'dropped' ? this.reportDrop(row) : undefined;
      case 'partition':
        return this.begin(event, this.changes.partition(event.groups), null, 'fault');
      case 'fault':
        return this.reportFault(event, this.textOf(row, event.node));
      case 'tcpEnded':
      case 'cut':
      case 'mend':
      case 'added':
      case 'removed':
      case 'retiring':
        if (event.type === 'removed') this.retractCrash(event);
        return this.begin(event, capital(sentence(this.protocol, row)), null, 'fault');
      case 'network':
      case 'link':
      case 'configure': {
        const changed = this.changes.describeSettings(event, votersOf(world));
        const more = changed.length > CHANGES_MAX ? `, and ${changed.length - CHANGES_MAX} more` : '';
        return this.begin(
          event,
          capital(sentence(this.protocol, row)),
          null,
          'fault',
          changed.length === 0 ? undefined : `${changed.slice(0, CHANGES_MAX).join(', ')}${more}.`,
        );
      }
      case 'members': {
        const text = membersText(row, this.protocol);
        // Every server reports the change, so list it only once.
        if (this.groups.findLast(({ from }) => from !== undefined)?.title !== text)
          this.openGroup(event, text, null, 'fault').from = event.slot;
        return;
      }
      case 'chosen':
      case 'decided':
        this.decided = event.seq;
    }
  }

  /**
   * Returns the latest groups, merged with the decisions in event order.
   * @param carrierOf returns the later slot whose votes decided a value, if any
   */
  latestGroups(
    chosen: Iterable<ChosenWorld>,
    carrierOf: (chosen: ChosenWorld) => number | null = () => null,
  ): readonly StoryGroup[] {
    const first = this.groups[0]?.seq ?? 0;
    const known = [...chosen];
    // If a membership change applies from its own slot, that slot's decision already reports it.
    const places = new Set(known.flatMap(({ sort, slot }) => (sort === 'members' ? [slot] : [])));
    const groups = this.groups
      .filter(({ from }) => from === undefined || !places.has(from))
      .map((group) => {
        const slot = group.violation && known.find((one) => one.slot === group.violation!.slot);
        return slot ? { ...group, title: breachText(this.protocol, this.proven, group.violation!.check, slot) } : group;
      });
    const since = known.filter(({ seq }) => seq >= first);
    const tell = (one: ChosenWorld): StoryGroup => decisionGroupOf(this.protocol, one, carrierOf(one));
    const decisions = this.protocol.leaders
      ? groupLogDecisions(this.protocol, since, groups, tell)
      : since.slice(-GROUPS_MAX).map(tell);
    return [...groups, ...decisions].sort((a, b) => a.seq - b.seq).slice(-GROUPS_MAX);
  }

  private rewordNote(note: string): string {
    return (this.face.rewordNote?.(note) ?? note).replace(/\bmembers( n\d+(@\d+)?)+$/, (members) =>
      readable(this.face, members),
    );
  }

  private rankText(rank: Rank): string {
    return rankPhrase(this.face.rank(rank), 'with');
  }

  /**
   * Reports a violation. One step often violates several checks, so further violations at the same time are skipped,
   * unless they are actual harm and not just a risk.
   */
  private reportViolation(event: Extract<LogRow['event'], { type: 'violation' }>): void {
    const last = this.groups.at(-1);
    const { at, check } = event;
    const title = breachText(this.protocol, this.proven, check);
    if (last?.tone === 'broken' && last.at === at && !isHarm(this.proven, check)) return;
    this.openGroup(event, title, null, 'broken', factsText(event)).violation = event;
  }

  private reportDrop(row: LogRow): void {
    const { seq, at } = row.event;
    const last = this.groups.at(-1);
    const group =
      last?.title === DROPPED && last.seq > this.decided ? last : this.openGroup(row.event, DROPPED, null, 'fault');
    addLine(group, { seq, at, text: `${sentence(this.protocol, row).replace(/^.*?: /, '')}.` });
  }

  private reportFault(event: Extract<LogRow['event'], { type: 'fault' }>, text: string): void {
    const { seq, at, node } = event;
    const last = this.lastFault;
    if (
      last?.text === text &&
      !last.nodes.includes(node) &&
      last.group === this.groups.at(-1) &&
      last.group.seq > this.decided
    ) {
      last.nodes.push(node);
      last.group.lines[0] = { seq, at, text: `The same applies to ${namesOf(last.nodes.slice(1))}.` };
    } else
      this.lastFault = {
        text,
        nodes: [node],
        group: this.openGroup(event, capital(`${nameOf(node)} ${text}`), null, 'fault'),
      };
  }

  private reportOverwrites(event: Extract<LogRow['event'], { type: 'save' }>, { replacedVerb }: EntryWords): void {
    const gone = this.overwrites.onSave(event);
    const [first] = gone;
    if (first === undefined) return;
    const which =
      gone.length === 1 ? `${first.slot}` : `${first.slot} ${gone.length === 2 ? 'and' : 'to'} ${gone.at(-1)!.slot}`;
    const what = gone.map(({ command }) => readable(this.face, this.protocol.votes!.valueOf(command)));
    const text = `The ${this.face.words.proposer} does not have ${gone.length <= 2 ? what.join(' or ') : 'them'}.`;
    this.begin(
      event,
      `${nameOf(event.node)} ${replacedVerb} ${slotWord(this.protocol, gone.length)} ${which}`,
      event.node,
      'node',
      text,
    );
  }

  private reportRequest(row: LogRow, node: NodeId, client: string, body: string): void {
    const { type, value } = JSON.parse(body) as { readonly type?: unknown; readonly value?: unknown };
    // Operations are reported by their `invoke` events, and configuration changes by their `configure` events.
    if (type === 'configure') this.configured.add(node);
    if (type === 'operate' || type === 'configure') return;
    const isOpen = client === 'you' && this.scripted;
    const who = isOpen
      ? 'It is asked'
      : client === 'you'
        ? 'You ask it'
        : client === 'client'
          ? 'A client asks it'
          : capital(`${client} asks it`);
    if (typeof value !== 'string')
      return this.begin(
        row.event,
        isOpen
          ? `${nameOf(node)} is asked to ${this.protocol.describeRequest(JSON.parse(body))}`
          : capital(sentence(this.protocol, row)),
        node,
        'node',
      );
    this.requestGroups.set(
      node,
      this.openGroup(
        row.event,
        `${nameOf(node)} ${isClient(node) ? 'asks for' : 'wants'} ${value}`,
        node,
        'node',
        `${who} to propose ${value}.`,
      ),
    );
  }

  private reportReply(event: Extract<LogRow['event'], { type: 'reply' }>, text: string): void {
    const { node, request, reply } = event;
    // In a protocol that decides an outcome, a successful reply only acknowledges the request.
    if (!reply.ok || this.face.outcome === undefined) this.addNodeLine(event, node, text);
    if (reply.ok || this.interrupted?.request !== request) return;
    for (const groups of [this.current, this.requestGroups]) groups.set(node, this.interrupted.group);
  }

  private begin(
    event: LogRow['event'],
    title: string,
    node: NodeId | null,
    tone: StoryGroup['tone'],
    text?: string,
  ): void {
    this.openGroup(event, title, node, tone, text);
  }

  private openGroup(
    { seq, at }: LogRow['event'],
    title: string,
    node: NodeId | null,
    tone: StoryGroup['tone'],
    text?: string,
  ): OpenGroup {
    const group: OpenGroup = {
      seq,
      at,
      title,
      node,
      tone,
      lines: text === undefined ? [] : [{ seq, at, text: capital(text) }],
    };
    this.groups.push(group);
    if (this.groups.length > 2 * GROUPS_MAX) this.groups.splice(0, GROUPS_MAX);
    if (node !== null) this.current.set(node, group);
    return group;
  }

  private textOf(row: LogRow, node: NodeId): string {
    return sentence(this.protocol, row).replace(new RegExp(`^${nameOf(node)} `), '');
  }

  /**
   * Reports a major event at the end of the story, in a new group if needed. If the node's previous line is from the
   * same step, it moves to the new group too.
   */
  private reportTurningPoint(event: LogRow['event'], node: NodeId, text: string): void {
    const group = this.current.get(node);
    if (group === undefined || (group === this.groups.at(-1) && group.seq > this.decided))
      return this.addNodeLine(event, node, text);
    const reason = group.lines.at(-1)?.at === event.at ? [group.lines.pop()!] : [];
    this.openGroup(event, `${nameOf(node)} ${text}`, node, 'node').lines.push(...reason);
  }

  /** Removes the crash that a server's removal causes, since it is not a fault. */
  private retractCrash({ node, at }: Extract<LogRow['event'], { type: 'removed' }>): void {
    const group = this.current.get(node);
    if (group?.lines.at(-1)?.at === at) group.lines.pop();
    else if (group === this.groups.at(-1) && group?.title === `${nameOf(node)} crashed`) this.groups.pop();
  }

  /**
   * Reports a note. A log server writes notes throughout the run, so a note long after its group's last line goes to
   * the end of the story instead.
   */
  private reportNote(event: Extract<LogRow['event'], { type: 'note' | 'send' }>, text: string): void {
    const group = this.current.get(event.node);
    const isPast =
      this.protocol.leaders && group !== undefined && event.at - (group.lines.at(-1)?.at ?? group.at) > GROUP_GAP_US;
    if (isPast) this.reportTurningPoint(event, event.node, text);
    else this.addNodeLine(event, event.node, text);
  }

  private reportReplyMessage(event: Extract<LogRow['event'], { type: 'send' }>, text: string): void {
    const { seq, at, node, to } = event;
    const group = this.requestGroups.get(to);
    if (group !== undefined && this.groups.includes(group))
      addLine(group, { seq, at, text: `${nameOf(node)} ${text}.` });
    else this.begin(event, `${nameOf(node)} ${text}`, node, 'node');
  }

  private addNodeLine(event: LogRow['event'], node: NodeId, text: string): void {
    const group = this.current.get(node);
    const { seq, at } = event;
    if (group === undefined || !this.groups.includes(group))
      return this.begin(event, `${nameOf(node)} ${text}`, node, 'node');
    // After a line about another node, “It” would refer to that node.
    const last = /^n\d+\b/.exec(group.lines.at(-1)?.text ?? '')?.[0];
    const line = { seq, at, text: `${last === undefined || last === nameOf(node) ? 'It' : nameOf(node)} ${text}.` };
    if (
      group.lines.at(-1)?.text === line.text ||
      (group.lines.length === 0 && group.title === `${nameOf(node)} ${text}`)
    )
      return;
    addLine(group, line);
  }
}

/** Returns a sentence to append if the operation was a stale read, otherwise an empty string. */
function staleText(world: World, { node, session, sequence }: Extract<LogRow['event'], { type: 'return' }>): string {
  const all = operationsOf(world);
  const read = all.find(({ key }) => key === operationKey({ client: node, session, sequence }));
  const missed = read === undefined ? null : valueMissedByRead(read, all);
  return missed === null ? '' : ` That is stale: ${missed} was written before the read began.`;
}

function membersText(row: LogRow, protocol: AnyProtocol): string {
  return capital(sentence(protocol, row).replace(/^n\d+ learned that /, ''));
}
