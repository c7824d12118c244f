import { ENGINE_REPORT_CHECKS, ENGINE_LABELS } from '../kit/engine.ts';
import { isClient, TEXT_LENGTH_MAX, type NodeId } from '../kit/protocol.ts';
import { reportedProtocols } from './checks/facts.ts';
import { excerpt, isObject, membersOf, type JsonFields } from './json-text.ts';
import {
  decidingKinds,
  guessedPaxosKind,
  kindFor,
  looksForwarded,
  messageKinds,
  paxosKindFor,
  type ProgramMessage,
} from './messages.ts';
import { actorAt, INIT_CLIENT, serverName, SYNOD, type Setup } from './names.ts';
import type { Mistake } from './port.ts';
import { createReport, reportProblem, applyReport } from './report.ts';
import { OWN_TIMER } from './server-state.ts';
import { serviceNames } from './services.ts';
import { labelEffect, mainLabel, type BallotLabel } from './labels/label.ts';
import { closeProposal } from './labels/proposals.ts';
import { stateQuorums } from './labels/stated-quorums.ts';
import { LabelError, readLabels, readLearned, readsLabels } from './labels/read-labels.ts';
import type { PuppetTurn } from './turn.ts';
import { sentenceText } from '../kit/sentences/notes.ts';
import { PAST, writeSentence } from '../kit/sentences/table.ts';
import { programNotes } from './notes.ts';

/** Calls to a service must take time, or a program that polls the service would stop virtual time. */
const SERVICE_LATENCY_US = 1000;
const TIMER_MAX_MS = 1e9;
const EXTENSIONS: readonly unknown[] = ['set_timer', 'cancel_timer', 'save', 'report'];
/** Maximum number of a process's mistakes in the event log. The inspector counts all of them. */
const NOTED_MAX = 20;
/** Maximum number of characters of a service's request or reply that the event log shows. */
export const CALL_SHOWN_MAX = 2000;

/**
 * Reports a non-fatal error in a program's output.
 * @param text the note to store, whose words follow the server's name
 * @param advice is shown but not recorded, so that it can change without changing a run's digest
 */
export function reportMistake({ state, port, out }: PuppetTurn, mistake: Mistake, text: string, advice = ''): void {
  if (++state.mistakes <= NOTED_MAX) out.push({ type: 'note', text });
  port.warn(state.setup.node, mistake, sentenceText(programNotes, text, PAST) + advice);
}

/** @param message the parsed `json`; undefined if the line is not JSON */
export function handlePrinted(turn: PuppetTurn, message: unknown, json: string): void {
  const { state, port, out } = turn;
  const { setup } = state;
  if (json.trim() === '') return;
  if (message === undefined)
    return reportMistake(turn, 'garbage', `printed a line that is not JSON (log to standard error): ${excerpt(json)}`);
  if (isObject(message) && message.dest === SYNOD && message.paxos != null && readsLabels(setup)) {
    out.push(...labelsOn(turn, message, json, null).map(labelEffect));
    if (!isObject(message.body) || !EXTENSIONS.includes(message.body.type)) return;
  }
  if (!isObject(message) || typeof message.dest !== 'string' || !isObject(message.body))
    return reportMistake(turn, 'garbage', `printed JSON that is not a message with dest and body: ${excerpt(json)}`);
  state.printed++;
  const { dest, body: fields } = message;
  const decides = setup.config.instances !== undefined;
  if (dest === SYNOD) {
    if (fields.type === 'report') handleLearned(turn, fields, json);
    const problem = handleExtension(turn, fields, json);
    if (problem !== null)
      reportMistake(turn, 'extension', `sent synod an invalid message (${problem}): ${excerpt(json)}`);
    return;
  }
  const body = bodyOf(json);
  if (dest === INIT_CLIENT) {
    if (fields.type === 'init_ok') {
      state.isReady = true;
      port.shared.paxos.isRegister = fields.register === true && !decides;
      if (!stateQuorums(turn, fields.quorum_sizes)) {
        const args = { servers: setup.nodes.length, body: excerpt(body) };
        reportMistake(turn, 'label', writeSentence(programNotes, 'invalid-quorums', args));
      }
    } else if (!state.isReady) port.fail(setup.node, `the program answered init with ${excerpt(body)}`);
    else if (decides) {
      const problem = closeProposal(turn, fields, body);
      if (problem !== null) reportMistake(turn, 'reply', `answered a proposal with ${problem}: ${excerpt(body)}`);
    }
    return;
  }
  const src = typeof message.src === 'string' && message.src !== '' ? message.src : serverName(setup, setup.node);
  if (serviceNames.includes(dest)) {
    // The call takes effect when the timer fires, so never before an earlier save of this step is durable.
    const name = `${OWN_TIMER}${dest} ${state.printed}`;
    state.calls.set(name, { src, dest, body });
    out.push({ type: 'note', text: `called ${dest}: ${excerpt(body, CALL_SHOWN_MAX)}` });
    out.push({ type: 'setTimer', name, after: SERVICE_LATENCY_US });
    return;
  }
  const to = actorAt(setup, dest);
  if (to === null) {
    const servers = setup.nodes.map((node) => serverName(setup, node)).join(', ');
    const text = `sent a message to "${excerpt(dest, 40)}", which does not exist (the servers are ${servers})`;
    return reportMistake(turn, 'destination', `${text}: ${excerpt(json)}`, namingAdvice(setup, dest));
  }
  const type = (typeof fields.type === 'string' && excerpt(fields.type, 40)) || 'message';
  const labels = labelsOn(turn, message, json, to);
  if (decides || labels.length > 0) {
    // Paxos tolerates duplicates, so these messages are not spared them.
    const main = mainLabel(labels);
    const kind = paxosKindFor(decides ? decidingKinds : messageKinds, main?.is ?? type);
    out.push({ type: 'send', to, message: { kind, type, src, dest, body, isOnce: false, ...(main && { labels }) } });
    return;
  }
  const sent = { kind: kindFor(type, Boolean(fields.in_reply_to)), type, src, dest, body, isOnce: false };
  sent.isOnce = !isClient(to) && (passesOn(turn.cause, type) || looksForwarded(sent));
  if (setup.engine >= ENGINE_LABELS && turn.port.shared.facts.protocol === 'paxos') sent.kind = guessedPaxosKind(sent);
  out.push({ type: 'send', to, message: sent });
}

function labelsOn(turn: PuppetTurn, { paxos }: JsonFields, json: string, to: NodeId | null): BallotLabel[] {
  if (paxos == null || !readsLabels(turn.state.setup)) return [];
  return validLabel(turn, membersOf(json).get('paxos')!, (labels) => readLabels(turn, labels, to)) ?? [];
}

function handleLearned(turn: PuppetTurn, { learned }: JsonFields, json: string): void {
  const { setup } = turn.state;
  const { seen, isRegister } = turn.port.shared.paxos;
  // A store without labels may use the name for something else.
  if (learned == null || isRegister || (setup.config.instances === undefined && seen.length === 0)) return;
  const label = validLabel(turn, membersOf(bodyOf(json)).get('learned')!, (text) => readLearned(turn, text));
  if (label !== null) turn.out.push(labelEffect(label));
}

function validLabel<T>(turn: PuppetTurn, json: string, read: (json: string) => T): T | null {
  try {
    return read(json);
  } catch (error) {
    if (!(error instanceof LabelError)) throw error;
    reportMistake(turn, 'label', `sent an invalid label, which was ignored (${error.message}): ${excerpt(json)}`);
    return null;
  }
}

/**
 * Whether a message may forward a client's request. Any message sent in response to one may do so, in any encoding and
 * over many hops.
 */
function passesOn(cause: ProgramMessage | null, type: string): boolean {
  return cause !== null && cause.isOnce && (cause.src.startsWith('c') || cause.type === type);
}

function namingAdvice({ config: { firstName }, nodes }: Setup, dest: string): string {
  if (dest !== `n${firstName === 1 ? 0 : nodes.length}`) return '';
  const first = 1 - firstName;
  return `\nIf the program counts its servers from n${first}, use --first-name n${first} (in a scenario, config.firstName: ${first}).`;
}

function bodyOf(json: string): string {
  return membersOf(json).get('body')!;
}

/** Handles a message addressed to `synod`. @returns a description of the error, or `null` */
function handleExtension({ state, port, out }: PuppetTurn, body: JsonFields, json: string): string | null {
  const { type, name, after, records } = body;
  if (type === 'report') {
    const problem = reportProblem(body, state.setup.engine);
    if (problem !== null) return problem;
    state.report ??= createReport();
    for (const effect of applyReport(state.report, state.setup, port.shared, body, json)) out.push(effect);
    if (body.protocol == null || state.setup.engine < ENGINE_REPORT_CHECKS) return null;
    const protocol = reportedProtocols.find((known) => known === String(body.protocol).toLowerCase());
    if (protocol === undefined) return 'protocol must be raft or paxos, or be left out';
    port.shared.facts.protocol = protocol;
    return null;
  }
  if (state.setup.config.mode !== 'lock-step') return 'a wall-clock program can only send report';
  if (type === 'save') {
    if (!isObject(records)) return 'records must be an object';
    // Values are saved as text, so that they come back as they were printed.
    const saved = [...membersOf(membersOf(bodyOf(json)).get('records')!)];
    if (saved.length > 0)
      out.push({ type, records: saved.map(([key, value]) => ({ key, value: value === 'null' ? null : value })) });
    return null;
  }
  if (type !== 'set_timer' && type !== 'cancel_timer') return 'type must be set_timer, cancel_timer, save or report';
  if (typeof name !== 'string' || name.length > TEXT_LENGTH_MAX || name.startsWith(OWN_TIMER))
    return `name must be a string of at most ${TEXT_LENGTH_MAX} characters that does not start with ${OWN_TIMER}`;
  if (type === 'cancel_timer') out.push({ type: 'cancelTimer', name });
  else if (typeof after !== 'number' || after < 0 || after > TIMER_MAX_MS)
    return `after must be a number of milliseconds from 0 to ${TIMER_MAX_MS}`;
  else out.push({ type: 'setTimer', name, after: Math.max(1, Math.round(after * 1000)) });
  return null;
}
