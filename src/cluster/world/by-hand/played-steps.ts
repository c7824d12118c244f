/** Folds the events of By hand into the world's list of steps, each with its outcome in a line. */
import { inRank } from '#protocols/kit/face/face.ts';
import { isLogStep } from '#protocols/kit/log-steps.ts';
import { isClient, nameOf } from '#protocols/kit/protocol.ts';
import { describeOperation, describeResult } from '#protocols/log-service/operation.ts';
import {
  isPhaseStep,
  STEP_SLOT_DEFAULT,
  type MessageStep,
  type TraceStep,
  type WaitingMessage,
} from '#protocols/kit/trace.ts';
import { kitNamed, protocolNamed } from '#protocols/kits.ts';
import { plainText } from '#protocols/kit/plain-text.ts';
import { DEPARTURES_ENTRY, type Departure } from '#protocols/kit/mutants/departure.ts';
import { markedText, nameSpans, retold } from '#util/marked-names.ts';
import type { RunEvent } from '../../events/events.ts';
import { errorText } from '../../events/fault-text.ts';
import { operationKey, type OpenStep, type PlayedStep, type World } from '../world-types.ts';
import { onlyGiven, withGiven, withLabel, withMessage, withSave } from '../../by-hand/answers.ts';
import { canJoin, joinedStep, withoutJoin } from './join.ts';
import { logOutcome } from './log-outcome/log-outcome.ts';
import { staleReadSentence } from './log-outcome/stale-read.ts';
import { mistakeIn } from './mistake.ts';
import { serverLogs } from './server-logs.ts';
import { whyImpossible } from '../../by-hand/obstacles.ts';
import { afterCrash, standingOf, withEntry } from '../../by-hand/standings.ts';
import { stepMessagesOf } from './step-messages.ts';
import { stepOutcome } from './step-outcome.ts';
import { decodeWaiting, decoded, messageMeant, placeOf } from '../../by-hand/waiting.ts';
import { followMessages } from './world-messages.ts';
import { handViewOf, voterStates } from './world-view.ts';
import { noteText } from '../../events/note-text.ts';

/** Call before the event is applied to the rest of the world. */
export function followSteps(world: World, event: RunEvent): void {
  const protocol = protocolNamed(world.protocol);
  followMessages(world, event);
  switch (event.type) {
    case 'given':
      world.answers = withGiven(protocol, world.answers, event.node, event.records);
      return;
    case 'byHand':
      world.byHand = event.on;
      world.handSpans = event.on
        ? [...world.handSpans, { at: event.at, seq: event.seq, end: null }]
        : world.handSpans.map((span) => ({ ...span, end: span.end ?? event.seq }));
      world.standings = {};
      world.closedStep = null;
      world.answers = onlyGiven(world.answers, world.counters.delivered === 0);
      return;
    case 'standing':
      if (event.key === DEPARTURES_ENTRY) break;
      world.standings = withEntry(world.standings, event.node, event.key, event.value);
      return;
    case 'handStep':
      return begin(world, event.step, event.seq);
    case 'handRefused': {
      const { text: outcome, names: outcomeNames } = markedText(
        () => `${whyImpossible(protocol, event, world.names)}.`,
      );
      return add(world, event.step, { seq: event.seq, end: event.seq + 1, outcome, outcomeNames, impossible: true });
    }
    case 'handDone':
      return close(world, event.seq + 1);
    case 'label':
      world.answers = withLabel(world.answers, event.node, event.label, world.openStep && world.steps.at(-1)!.step);
      break;
    case 'save':
      world.answers = withSave(protocol, world.answers, event.node, event.records);
      break;
    case 'send':
      if (event.at === 0 && world.steps.length + world.requests.size === 0) world.openingPackets = event.packet;
      world.answers = withMessage(
        protocol,
        world.answers,
        decodeWaiting(protocol, { from: event.node, ...event }),
        false,
      );
      break;
    case 'deliver': {
      const packet = world.packets.get(event.packet);
      if (packet !== undefined) world.answers = withMessage(protocol, world.answers, decoded(protocol, packet), true);
      break;
    }
    case 'crash':
      world.standings = afterCrash(world.standings, event.node);
  }
  world.openStep &&= withEvent(world, world.openStep, event);
}

/** A step can move thousands of messages, so its lists of them grow in place. */
export function forkOpenStep(open: OpenStep | null): OpenStep | null {
  return open && { ...open, reactions: [...open.reactions], lost: [...open.lost] };
}

function begin(world: World, step: TraceStep, seq: number): void {
  if (step.joins && canJoin(world, step, seq)) {
    const last = world.steps.at(-1)!;
    world.steps = [...world.steps.slice(0, -1), { ...last, step: joinedStep(last.step, step)!, end: null }];
    world.openStep = forkOpenStep(world.closedStep);
    return;
  }
  add(world, withoutJoin(step), { seq, end: null, outcome: '', outcomeNames: [], impossible: false });
  world.openStep = {
    reactions: [],
    lost: [],
    facts: [],
    consequences: [],
    replies: [],
    departures: [],
    violations: [],
    chosen: new Map(world.chosen),
    servers: world.steps.at(-1)!.servers,
    standings: world.standings,
    groups: world.groups,
    labelCount: world.answers.said?.length ?? 0,
  };
}

function add(
  world: World,
  step: TraceStep,
  rest: Pick<PlayedStep, 'seq' | 'end' | 'outcome' | 'outcomeNames' | 'impossible'>,
): void {
  // A step without a slot of its own, such as a crash, stays in the slot of the step before.
  const usual = isPhaseStep(step) || step.type === 'propose' ? undefined : world.steps.at(-1)?.slot;
  const slot = ('slot' in step ? step.slot : usual) ?? STEP_SLOT_DEFAULT;
  const last = world.steps.at(-1);
  const servers = last?.end === rest.seq ? last.servers : serverLogs(world, last?.servers);
  world.steps = [
    ...world.steps,
    { step, ...rest, slot, servers, votes: [], voters: voterStates(world, slot), messages: [] },
  ];
}

/** A step that names no slot is in that of the message which it has moved or caused. */
function slotAfter(world: World, { step, slot }: PlayedStep, { reactions, lost }: OpenStep): number {
  const isOpaque = kitNamed(world.protocol).hand?.labels !== undefined;
  const sent =
    step.type === 'timeout' || (isOpaque && step.type === 'operate') ? reactions.flatMap((one) => one.sent) : [];
  const moved = [...reactions.flatMap(({ input }) => input ?? []), ...lost.map(({ message }) => message)];
  const own =
    'message' in step
      ? (moved.findLast(({ label }) => isOpaque || label === step.message) ?? stillWaiting(world, step))
      : sent.find(({ from }) => !isOpaque || !isClient(from));
  const place = own && placeOf(protocolNamed(world.protocol), own);
  return (place?.rank && place.slot) ?? slot;
}

/** Returns a step's message if it has stayed: after a duplication, or a loss that TCP repairs. */
function stillWaiting(world: World, step: MessageStep): WaitingMessage | undefined {
  return messageMeant(protocolNamed(world.protocol), handViewOf(world), step, step.from[0] ?? null, step.to[0] ?? null);
}

function close(world: World, end: number): void {
  const { openStep, steps } = world;
  if (openStep === null) return;
  const last = steps.at(-1)!;
  const slot = slotAfter(world, last, openStep);
  const servers = serverLogs(world, last.servers);
  const { stuck } = openStep;
  const tell = () => {
    const log = logOutcome(world, last.step, openStep, servers);
    const mistake = mistakeIn(world, openStep);
    // An election that is lost gives each voter's reason.
    const sentences =
      stuck !== undefined && !isLogStep(last.step)
        ? kitNamed(world.protocol).hand?.labels
          ? openStep.facts.map(retold)
          : []
        : stepOutcome(world, last.step, slot, openStep, mistake, log?.sentences);
    return { log, mistake, outcome: [...(stuck === undefined ? [] : [retold(stuck)]), ...sentences].join(' ') };
  };
  const { log, mistake, outcome } = tell();
  world.steps = steps.with(steps.length - 1, {
    ...last,
    end,
    outcome,
    outcomeNames: nameSpans(outcome, () => tell().outcome),
    ...(mistake && { mistake }),
    impossible: stuck !== undefined,
    servers,
    votes: log?.votes ?? [],
    slot,
    voters: voterStates(world, slot),
    messages: stepMessagesOf(world, openStep),
  });
  world.closedStep = openStep;
  world.openStep = null;
}

function withEvent(world: World, open: OpenStep, event: RunEvent): OpenStep {
  const { machine, face, hand } = kitNamed(world.protocol);
  const messageIn = (packet: number): WaitingMessage | null => {
    const found = world.packets.get(packet);
    return found === undefined ? null : decoded(machine, found);
  };
  const withReply = (reply: () => string): OpenStep => ({ ...open, replies: [...open.replies, markedText(reply)] });
  const withFact = (fact: () => string): OpenStep => ({ ...open, facts: [...open.facts, markedText(fact)] });
  const reactionOf = (actor: number): number => open.reactions.findLastIndex(({ node }) => node === actor);
  const withAction = (node: number, action: () => string): OpenStep => {
    const sentence = (): string => `${nameOf(node)} ${action()}.`;
    return open.applying === reactionOf(node)
      ? { ...open, consequences: [...open.consequences, markedText(sentence)] }
      : withFact(sentence);
  };
  switch (event.type) {
    case 'apply':
      return hand?.log === undefined ? open : { ...open, applying: reactionOf(event.node) };
    case 'start':
    case 'request':
    case 'timer':
    case 'broken':
    case 'deliver': {
      const input = event.type === 'deliver' ? messageIn(event.packet) : null;
      const slot = input && placeOf(machine, input).slot;
      const promised =
        slot && hand?.phases ? voterStates(world, slot).find(({ node }) => node === event.node)?.promised : null;
      const standing = standingOf(world.standings, event.node).held;
      open.reactions.push({ node: event.node, input, promised, sent: [], standing });
      return event.type === 'timer' ? { ...open, fired: event.name } : open;
    }
    case 'send': {
      const at = reactionOf(event.node);
      const reaction = open.reactions[at];
      if (reaction === undefined) return open;
      const sent = [...reaction.sent, decodeWaiting(machine, { from: event.node, ...event })];
      open.reactions[at] = { ...reaction, sent };
      return open;
    }
    case 'lost': {
      const message = messageIn(event.packet);
      if (message !== null) open.lost.push({ message, cause: event.cause });
      return open;
    }
    case 'lead': {
      const leads = (): string => `${nameOf(event.node)} leads ${inRank(face, event.rank)}.`;
      if (event.on) return withFact(leads);
      // On its way to the rank that a step names, a server may lead and give up every rank before it.
      const facts = open.facts.filter(({ text }) => text !== leads());
      const isPassing = facts.length < open.facts.length && open.reactions[reactionOf(event.node)]?.input === null;
      if (isPassing) return { ...open, facts };
      return withAction(event.node, () => `stops leading ${inRank(face, event.rank)}`);
    }
    case 'note':
      // Where a protocol has steps for its phases, its own outcome says the same.
      return hand?.phases === undefined
        ? withAction(event.node, () => noteText({ name: world.protocol }, event))
        : open;
    case 'return': {
      const { node, session, sequence } = event;
      const asked = world.operations.get(operationKey({ client: node, session, sequence }));
      const from = open.reactions.at(-1)?.input?.from;
      if ((hand?.log ?? hand?.requests) === undefined || from === undefined) return open;
      const what = asked === undefined ? 'request' : describeOperation(JSON.parse(asked.operation));
      return withReply(() => {
        const reply = `${nameOf(from)} answers ${nameOf(node)}’s ${what}: ${describeResult(JSON.parse(event.result))}.`;
        const stale = hand?.log && asked && staleReadSentence(world, asked, event.result);
        return stale ? `${reply} ${stale}` : reply;
      });
    }
    case 'reply':
      if (hand?.log !== undefined) {
        const isAsked =
          world.requests.get(event.request)?.client === 'you' &&
          !(isClient(event.node) && event.reply.outcome !== 'retry');
        return isAsked ? withReply(() => `${nameOf(event.node)} answers: ${plainText(event.reply.text)}.`) : open;
      }
      return event.reply.outcome === 'refused' ? withFact(() => `Refused: ${plainText(event.reply.text)}.`) : open;
    case 'crash': {
      if (event.point === 'before-save' || event.point === 'after-save') {
        const at = reactionOf(event.node);
        if (at >= 0) open.reactions[at] = { ...open.reactions[at]!, isCutShort: true };
        const when = event.point === 'before-save' ? 'before it saves' : 'after it saves';
        return withReply(() => `${nameOf(event.node)} crashes ${when}.`);
      }
      return event.error === ''
        ? open
        : withFact(() => `${nameOf(event.node)} crashes: ${errorText(event).split('\n')[0]}.`);
    }
    case 'standing': {
      const own = (event.value as unknown as Departure[]).map((departure) => ({ node: event.node, departure }));
      return { ...open, departures: [...open.departures, ...own] };
    }
    case 'handStuck':
      return { ...open, stuck: markedText(() => `${whyImpossible(machine, event, world.names)}.`) };
    case 'violation':
      if (open.violations.some(({ check }) => check === event.check)) return open;
      return { ...open, violations: [...open.violations, { check: event.check, text: event.text }] };
    default:
      return open;
  }
}
