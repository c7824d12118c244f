/**
 * Turns log rows into the story's entries about requests, elections and decisions. An act has an entry only if there is
 * more to say than the heading of its period does.
 */
import { breachOf, tellViolations } from '#cluster/world/violations.ts';
import { plainText } from '#protocols/kit/plain-text.ts';
import type { Period } from '#cluster/results/period.ts';
import { isResumption, sentence, type LogRow } from '#view/text/log.ts';
import type { RunEvent } from '#cluster/events/events.ts';
import type { SessionInfo } from '#cluster/events/frames.ts';
import { createSaves, savedBy } from '#cluster/disk/saves.ts';
import { operationKey, type ChosenWorld, type World } from '#cluster/world/world.ts';
import { phrase } from '#protocols/kit/face/claim.ts';
import type { Face } from '#protocols/kit/face/face.ts';
import { isClient, nameOf, type AnyProtocol, type NodeId } from '#protocols/kit/protocol.ts';
import { faceOf } from '#protocols/kits.ts';
import { describeResult, isUserSession } from '#protocols/log-service/operation.ts';
import { countUpTo } from '#util/bisect.ts';
import { Reader } from '#util/codec.ts';
import { capital, withDurations } from '#util/format.ts';
import { breachText } from '#view/model/disaster.ts';
import { isScripted, wantedText } from '#view/model/own-value.ts';
import { slotSuffix, valueInSentence } from '#view/model/phases.ts';
import { fateOf, readable } from '#view/model/words.ts';
import type { RunPlace } from '#cluster/setup/run.ts';
import { namedText } from '#protocols/kit/named-text.ts';
import { operationsOf } from '../database/operations.ts';
import { valueMissedByRead } from '#protocols/log-service/stale-reads.ts';
import { islandKey, periodIndexOf } from './chapters.ts';
import { decisionEntries } from './decisions.ts';
import { discardEntries } from './discards.ts';
import { mergeAlike, type StoryEntry } from './entries.ts';
import { RankTeller } from './ranks.ts';
import { defeatOf, proposalProgress, unfinished } from './requests.ts';
import { trackVoters } from './voters.ts';

type Event<Type extends RunEvent['type']> = Extract<RunEvent, { type: Type }>;

interface Draft extends StoryEntry {
  /** A later entry with the same topic replaces this one, so that a repeated step stands once. */
  readonly topic?: string;
  /** Updates the entry for the shown moment; `null` if it no longer needs telling. */
  readonly revise?: (world: World) => Partial<StoryEntry> | null;
}

const ENTRIES_MAX = 60;
const DROPPED = 'Dropped by hand';
/** Housekeeping, which would split the folded decisions every few entries. */
const ROUTINE_NOTE = /^(took|takes) a snapshot/;

/** Matches a proposer's note in every engine's wording. Captures its rank and the higher one. */
const OVERTAKEN = /^g[ai]ves? up (\S+), overtaken by ([^\s,;:]+)/;

const preemptionTopic = (node: NodeId, slot: number): string => `${node} is overtaken in ${slot}`;
const hasLearned = phrase(
  'answered',
  ({ node, value }, face: Face) =>
    `${nameOf(node)} learns that ${valueInSentence(face, value)} is ${face.words.chosen}`,
);

export class Story {
  private readonly protocol: AnyProtocol;
  private readonly face: Face;
  private readonly session: Pick<SessionInfo, 'header' | 'proven'>;
  /** Events do not tell a lesson's requests from the user's. */
  private readonly isLesson: boolean;
  /** The number of latest entries that are kept. */
  private readonly most: number;
  private readonly voters: ReturnType<typeof trackVoters> | undefined;
  private readonly ranks: RankTeller | undefined;
  private drafts: Draft[] = [];
  /** The slots that the user or a script proposed for, and the first words of their operations in the log. */
  private readonly asked = new Set<number | string>();
  /** Each server's latest campaign. A candidate repeats its request to every node, sometimes much later. */
  private readonly campaigns = new Map<NodeId, string>();
  /** Servers that have written a note since they last began to follow. */
  private readonly noted = new Set<NodeId>();
  /** The event that began the latest step By hand. */
  private stepStart = 0;
  /** The violations of the latest step that had any, and the checks that are told already. */
  private violations: Event<'violation'>[] = [];
  private readonly failedChecks = new Set<string>();
  /** The times of the requests that proposed a value, and whether the user made them, by request number. */
  private readonly proposals = new Map<number, RunPlace & { readonly isUsers: boolean }>();
  /** The number of elections won so far. */
  private wins = 0;
  private saves = createSaves();
  /** The next expected event number, to detect gaps. */
  private next = 0;

  constructor(protocol: AnyProtocol, session: Story['session'], isLesson = false, most = ENTRIES_MAX) {
    this.protocol = protocol;
    this.face = faceOf(protocol);
    this.session = session;
    this.isLesson = isLesson;
    this.most = most;
    this.ranks = this.face.phases && new RankTeller(protocol, this.face, this.face.phases);
    this.voters = protocol.leaders && this.face.elections ? trackVoters(protocol, this.face.elections) : undefined;
  }

  /** Returns the latest entries from event `from` on, in order of time. None spans two periods or two islands. */
  entries(world: World, periods: readonly Period[], from = 0): readonly StoryEntry[] {
    const drafts = this.drafts.flatMap((draft) => {
      const revision = draft.revise?.(world);
      return revision === null ? [] : { ...draft, ...revision };
    });
    const ranks = this.ranks?.entries(world, periods, from) ?? [];
    const told = [
      ...drafts,
      ...ranks,
      ...discardEntries(this.protocol, periods.slice(periodIndexOf(periods, from)), world.isMutant),
    ].sort((a, b) => a.seq - b.seq);
    const isAsked = ({ slot, value }: ChosenWorld): boolean =>
      this.asked.size > 0 && (this.asked.has(slot) || this.asked.has(value.split(' ', 1)[0]!));
    const stretchOf = (seq: number): number =>
      seq < from ? -1 : countUpTo(told, seq, (one) => one.seq) + periodIndexOf(periods, seq);
    const all = [...told, ...decisionEntries(world, stretchOf, isAsked), ...this.defeats(world)].sort(
      (a, b) => a.seq - b.seq,
    );
    return mergeAlike(
      all.filter(({ seq }) => seq >= from),
      ({ seq, node }) => islandKey(periods, seq, node),
    ).slice(-this.most);
  }

  /** @param world the world at this row's event or later */
  addRow(row: LogRow, world: World): void {
    const { event } = row;
    if (event.seq !== this.next) this.saves = createSaves();
    this.next = event.seq + 1;
    if (event.type === 'handStep') this.stepStart = event.seq;
    const losesSave = event.type === 'crash' && this.saves.waiting.has(event.node);
    savedBy(this.saves, event);
    this.voters?.take(event);
    switch (event.type) {
      case 'request':
        // Requests that need no telling must not push others out of a long story.
        if (this.drafts.length > ENTRIES_MAX) this.drafts = this.drafts.filter((one) => one.revise?.(world) !== null);
        return this.onRequest(event);
      case 'invoke':
        if (isUserSession(event.session)) this.asked.add(`${nameOf(event.node)}.${event.session}#${event.sequence}`);
        return;
      case 'return':
        this.retract(`${event.node} unanswered`);
        if (!isUserSession(event.session)) return;
        return this.add(event, `${nameOf(event.node)} gets a reply: ${describeResult(JSON.parse(event.result))}`, {
          detail: staleText(world, event),
        });
      case 'abandon':
        return isUserSession(event.session) ? this.add(event, this.textOf(row)) : undefined;
      case 'reply':
        if (isClient(event.node)) return;
        if (event.reply.ok) return this.onAnswer(event, world);
        return this.add(event, `${nameOf(event.node)} ${event.reply.outcome === 'unknown' ? 'gives up' : 'refuses'}`, {
          detail: `${capital(plainText(event.reply.text))}.`,
        });
      case 'send':
        return this.onSend(event, world);
      case 'note':
        // A program's notes are mostly calls of services, far too many for a story.
        return this.face.isOpaque ? undefined : this.onNote(event);
      case 'lead':
        return this.onLead(event);
      case 'given':
        return event.seq === 0 ? this.add(event, 'The run starts from a given state', { node: null }) : undefined;
      case 'crash':
        if (!losesSave && event.error === '' && (event.point === 'now' || event.point === 'orderly')) return;
        return this.add(event, this.textOf({ ...row, event: { ...event, error: event.error.split('\n')[0]! } }), {
          detail: losesSave ? 'It lost what its disk had not synced.' : undefined,
        });
      case 'start':
        // A log server whose disk was erased returns as a new member, which is safe.
        if (event.disk === 'new' || event.disk === 'kept' || (event.disk === 'erased' && this.protocol.leaders)) return;
        return this.add(event, this.textOf(row));
      case 'violation':
        return this.onViolation(event, world);
      case 'waiting':
      case 'lost':
        return event.cause === 'dropped' ? this.onDrop(row) : undefined;
      case 'retiring':
        return this.add(event, this.textOf(row), { tone: 'fault' });
      case 'members': {
        const topic = `members ${event.slot}`;
        // Every server reports the change. If it applies from its own slot, that slot's decision tells it.
        if (this.drafts.some((one) => one.topic === topic)) return;
        const revise = ({ special }: World) => (special.get(event.slot) === 'members' ? null : {});
        const title = capital(this.textOf(row).replace(/^\S+ learned that /, ''));
        return this.add(event, title, { node: null, tone: 'fault', topic, revise });
      }
    }
  }

  private onRequest(event: Event<'request'>): void {
    const { node, client, request } = event;
    const body = JSON.parse(event.body);
    const name = nameOf(node);
    const wanted = body.operation ?? body.value;
    // A change of configuration has its own event.
    if (body.type === 'configure' || isResumption(this.protocol, event)) return;
    if (wanted === undefined) return this.add(event, `${name} is asked to ${this.protocol.describeRequest(body)}`);
    const slot: number | undefined = body.slot ?? body[this.protocol.slotName];
    const isRoutine = client !== 'you';
    const isUsers = !isRoutine && !this.isLesson && !isScripted(this.session.header, wanted);
    if (!isRoutine && slot !== undefined) {
      this.asked.add(slot);
      this.proposals.set(request, { at: event.at, seq: event.seq, isUsers });
    }
    const revise = (world: World): Partial<StoryEntry> | null => {
      const isOpen = world.requests.has(request);
      if (slot !== undefined) {
        const chosen = world.chosen.get(slot);
        const hasWon = chosen
          ? fateOf(this.face, chosen.value).value === wanted
          : slot <= world.forgottenUpTo && !isOpen;
        if (hasWon) return isRoutine ? null : {};
        if (isOpen) return proposalProgress(world, node, slot, wanted);
      }
      const own = world.userRequests.find((one) => one.request === request);
      return own !== undefined && isUsers ? unfinished(world, own) : {};
    };
    const text = wantedText(wanted);
    if (!isUsers) return this.add(event, `${name} ${isClient(node) ? 'sends' : 'wants'} ${text}`, { revise });
    const to = body.server === undefined ? '' : ` to ${nameOf(body.server)}`;
    this.add(event, isClient(node) ? `You send ${text}${to}` : `You ask ${name} for ${text}`, { tone: 'own', revise });
  }

  /** Returns the entries of the values that lost their slot to another. */
  private defeats(world: World): StoryEntry[] {
    return world.userRequests.flatMap((own) => {
      const asked = this.proposals.get(own.request);
      const entry = asked && defeatOf(world, own, asked.at);
      return entry ? { ...entry, ...(!asked.isUsers && { again: undefined }) } : [];
    });
  }

  /** A proposer that came too late learns of its defeat long after the story has told it. */
  private onAnswer(event: Event<'reply'>, world: World): void {
    const own = world.userRequests.find(({ request }) => request === event.request);
    const { slot, value } = event.reply;
    const chosen = world.chosen.get(slot!);
    if (own === undefined || chosen === undefined || value !== chosen.value || value === own.wanted) return;
    if (chosen.seq > own.seq || this.isSameMoment(this.proposals.get(own.request), event)) return;
    const { text, claims } = hasLearned({ node: event.node, slot: chosen.slot, value, at: event.seq }, this.face);
    this.add(event, `${text}${slotSuffix(world, chosen.slot)}`, { claims, tone: 'chosen' });
  }

  private onPhase(event: Event<'send'>, world: World): void {
    const request = this.ranks!.beginning(event);
    if (request?.phase === 1) {
      const preemption = this.retract(preemptionTopic(event.node, this.face.phases!.isShared ? 0 : request.slot));
      const cause =
        preemption?.detail &&
        `${capital(preemption.title.replace(/^.*gave up /, ''))} was ${preemption.detail.replace('Overtaken', 'overtaken')}`;
      this.ranks!.addRank(request, event, this.wins, cause);
    } else if (request !== null) {
      const forced = this.ranks!.forced(world, request);
      if (forced === null) return;
      // The proposer's own note says the same, without the voter.
      if (this.drafts.at(-1)?.topic?.startsWith(`${event.node} gives up `)) this.drafts.pop();
      this.add(event, forced.title, forced);
    }
  }

  private onSend(event: Event<'send'>, world: World): void {
    if (this.ranks !== undefined) return this.onPhase(event, world);
    const { node, to, kind, body } = event;
    const name = this.protocol.messages[kind]?.name ?? '';
    if (name === this.face.followKind && this.noted.delete(node)) {
      this.retract(`${node} looks for a leader`);
      // A later election must not rewrite who followed in this one.
      const title = `${nameOf(node)} follows ${nameOf(to)}`;
      return this.add(event, title, { topic: `${title} after ${this.wins}` });
    }
    const text = this.face.storyPhrases?.[name]?.(this.protocol.decode(kind, new Reader(body)) as never);
    if (text === undefined || this.campaigns.get(node) === text) return;
    this.campaigns.set(node, text);
    this.add(event, `${nameOf(node)} ${text}`, { topic: `${node} campaigns`, attemptOf: node });
  }

  private onNote(event: Event<'note'>): void {
    const { node } = event;
    // A client writes a note only when a request times out.
    if (isClient(node)) {
      const topic = `${node} unanswered`;
      if (!this.drafts.some((one) => one.topic === topic)) this.add(event, `${nameOf(node)} gets no answer`, { topic });
      return;
    }
    const [note = '', members] = (this.face.rewordNote?.(event.text) ?? event.text).split(
      /\b(members(?: n\d+(?:@\d+)?)+)$/,
    );
    const text = plainText(note) + (members === undefined ? '' : readable(this.face, members));
    if (text === '' || ROUTINE_NOTE.test(text)) return;
    this.noted.add(node);
    const [, rank, rival] = this.ranks === undefined ? [] : (OVERTAKEN.exec(namedText(event.text)) ?? []);
    if (rank !== undefined) {
      const slot = Number(/ (\d+)\)$/.exec(event.text)?.[1] ?? 0);
      const title = `${nameOf(node)} gave up ${this.face.words.rank} ${rank}`;
      const revise = (now: World) => ({ title: `${title}${slot === 0 ? '' : slotSuffix(now, slot, 'of')}` });
      return this.add(event, title, {
        detail: `Overtaken by ${rival}.`,
        topic: preemptionTopic(node, slot),
        attemptOf: node,
        revise,
      });
    }
    const [action = '', reason] = text.split(/: (.*)/s);
    const detail = reason && `${capital(reason)}.`;
    this.add(event, `${nameOf(node)} ${action}`, { detail, topic: `${node} ${withoutNumbers(action)}` });
  }

  private onLead(event: Event<'lead'>): void {
    const { node, rank, on } = event;
    const { words, isOpaque } = this.face;
    if (!on) {
      const note = this.takeBackStep(event);
      const detail = note && (note.detail ?? `${note.title.replace(/^\S+/, 'It')}.`);
      return this.add(event, `${nameOf(node)} no longer leads`, { detail });
    }
    this.wins++;
    this.retract(`${node} campaigns`);
    this.retract(`${node} looks for a leader`);
    const office = rank.round === 0 ? '' : ` ${words.rank} ${this.face.rank(rank).text}`;
    const detail = this.voters?.sentence(node, rank.round);
    this.add(event, `${nameOf(node)} ${isOpaque ? 'leads' : 'wins'}${office}`, { detail });
  }

  /** One step often violates several checks, and a mutant breaks its rule again and again. Each is told once. */
  private onViolation(event: Event<'violation'>, world: World): void {
    const { proven } = this.session;
    if (!this.isSameMoment(this.violations[0], event)) this.violations = [];
    const topic = event.check === proven.disaster ? `${event.check} ${event.slot}` : event.check;
    // After the first mistake, a correct node's steps leave the specification too.
    const isAftermath = this.failedChecks.size > 0 && breachOf(this.protocol, event.check)?.kind === 'action';
    if (isAftermath || this.failedChecks.has(topic)) return;
    this.failedChecks.add(topic);
    this.violations.push(event);
    const { cause, harm, text } = tellViolations(this.protocol, this.violations);
    const told = harm ?? cause;
    const second = told.check === proven.disaster && world.chosen.get(told.slot)?.alsoChosen?.[0];
    const title = second
      ? `${capital(readable(this.face, second))} is ${this.face.words.chosen} as well`
      : breachText(world, proven, told);
    this.add(told, title, { tone: 'broken', detail: text, topic: `violation ${this.violations[0]!.seq}` });
  }

  private onDrop(row: LogRow): void {
    const last = this.drafts.at(-1);
    const before = last?.title === DROPPED && this.isSameMoment(last, row.event) ? `${this.drafts.pop()!.detail} ` : '';
    this.add(row.event, DROPPED, { tone: 'fault', detail: `${before}${this.textOf(row).replace(/^.*?: /, '')}.` });
  }

  private add(event: RunEvent, title: string, more: Partial<Draft> = {}): void {
    if (more.topic !== undefined) this.retract(more.topic);
    const node = 'node' in event ? event.node : null;
    this.drafts.push({ seq: event.seq, at: event.at, title, node, tone: 'node', ...more });
    if (this.drafts.length > 3 * this.most) this.drafts.splice(0, this.most);
  }

  private retract(topic: string): Draft | undefined {
    const index = this.drafts.findLastIndex((draft) => draft.topic === topic);
    return index < 0 ? undefined : this.drafts.splice(index, 1)[0];
  }

  /** Removes and returns the last entry, if it is about the same node and moment. */
  private takeBackStep(event: Event<'lead'>): Draft | undefined {
    const last = this.drafts.at(-1);
    return last?.node === event.node && this.isSameMoment(last, event) ? this.drafts.pop() : undefined;
  }

  private isSameMoment(earlier: RunPlace | undefined, event: RunEvent): boolean {
    return earlier?.at === event.at && earlier.seq >= this.stepStart;
  }

  private textOf(row: LogRow): string {
    return capital(withDurations(sentence(this.protocol, row)));
  }
}

const withoutNumbers = (text: string): string => text.replaceAll(/[\d.]+/g, '');

/** Returns a remark if the operation was a stale read. */
function staleText(world: World, { node, session, sequence }: Event<'return'>): string | undefined {
  const all = operationsOf(world);
  const read = all.find(({ key }) => key === operationKey({ client: node, session, sequence }));
  const missed = read === undefined ? null : valueMissedByRead(read, all);
  return missed === null ? undefined : `That is stale: ${missed} was written before the read began.`;
}
