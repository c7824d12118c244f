/** Retells a counterexample as a trace. Only a trace that has been played, and violates the same check, is returned. */
import { CommandError } from '#cluster/commands/command-error.ts';
import { readEvents } from '#cluster/events/event-log.ts';
import { stepText } from '#cluster/step-syntax/step-text.ts';
import { decoded } from '#cluster/by-hand/waiting.ts';
import { createHeader, type RunHeader } from '#cluster/setup/run.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { TRACE_STEPS_MAX, type RunOccurrence, type TraceStep, type WaitingMessage } from '#protocols/kit/trace.ts';
import { kitNamed } from '#protocols/kits.ts';
import { toScenario } from '#scenario/writing/to-scenario.ts';
import { TRACE_SEED_DEFAULT } from '#scenario/trace/trace.ts';
import type { Finding } from '../job.ts';
import { startFrom } from './replay-path.ts';

export interface RetoldFinding {
  readonly steps: readonly string[];
  /** A scenario that plays the steps, and expects the violation. */
  readonly scenario: string;
}

/** Returns `null` if steps cannot say what happened, such as a crash between a node's save and its send. */
export function asTrace(finding: Finding): RetoldFinding | null {
  const { header } = finding.run;
  const { machine, hand } = kitNamed(header.protocol);
  if (hand?.phases === undefined) return null;
  const traces = hand.phases.retell(occurrencesIn(finding));
  const { check } = finding.violation;
  const { mutant, nodes, given } = header;
  const start = { nodes: nodes.length, seed: TRACE_SEED_DEFAULT, client: { enabled: false }, given };
  // The search's settings mostly switch timers off, which a trace does not need.
  const headers = [{}, header.config].map((config) => () => {
    return createHeader(machine, { ...start, ...(mutant !== undefined && { mutant }), config });
  });
  for (const steps of traces.filter(({ length }) => length <= TRACE_STEPS_MAX))
    for (const headerOf of headers) {
      const played = playedUntil(check, headerOf(), steps);
      if (played === null) continue;
      return {
        steps: steps.slice(0, played.count).map((step) => stepText(step, undefined, machine)),
        scenario: toScenario(played.cluster.run(), { title: `${check} violated`, expect: [`${check} violated`] }),
      };
    }
  return null;
}

/** Plays steps until the check is violated; `null` if it is not, or if a step is impossible. */
function playedUntil(check: string, header: RunHeader, steps: readonly TraceStep[]) {
  const cluster = new InlineCluster(header);
  cluster.command({ type: 'by-hand', on: true });
  try {
    for (const [at, step] of steps.entries()) {
      cluster.command({ type: 'step', step });
      if (cluster.scheduler.violations.some((one) => one.check === check)) return { cluster, count: at + 1 };
    }
  } catch (error) {
    if (!(error instanceof CommandError)) throw error;
  }
  return null;
}

function occurrencesIn({ run, end }: Finding): RunOccurrence[] {
  const { log, protocol } = startFrom(run.header, { ...run, end }).scheduler;
  const messages = new Map<number, WaitingMessage>();
  const occurrences: RunOccurrence[] = [];
  let sent: WaitingMessage[] = [];
  const react = (node: number, input: WaitingMessage | null, request?: unknown): void => {
    sent = [];
    occurrences.push({ type: 'reaction', node, input, sent, request });
  };
  const events = log.since(log.firstMark);
  for (const event of events === null ? [] : readEvents(events)) {
    if (event.type === 'send') {
      messages.set(event.packet, decoded(protocol, { ...event, from: event.node }));
      sent.push(messages.get(event.packet)!);
    } else if (event.type === 'duplicate') {
      messages.set(event.packet, messages.get(event.of)!);
      occurrences.push({ type: 'duplicate', message: messages.get(event.of)! });
    } else if (event.type === 'deliver') react(event.node, messages.get(event.packet)!);
    else if (event.type === 'request') react(event.node, null, JSON.parse(event.body));
    else if (event.type === 'timer') react(event.node, null);
    else if (event.type === 'crash') occurrences.push({ type: 'crash', nodes: [event.node] });
    else if (event.type === 'start') {
      sent = [];
      const erased = event.disk === 'erased' && { erased: true };
      if (event.disk !== 'new') occurrences.push({ type: 'restart', nodes: [event.node], ...erased });
    }
  }
  return occurrences;
}
