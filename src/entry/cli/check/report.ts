import { incidentLines } from '#cluster/checks/incident/incident.ts';
import type { LinearizabilityVerdict } from '#cluster/checks/linearizability/check.ts';
import type { Call } from '#cluster/checks/linearizability/history.ts';
import { callText, countOf, failureText, objectsText } from '#cluster/checks/linearizability/sentences.ts';
import { optionOf, megabytes, type CheckedHistory } from '#session/terminal/check/summary.ts';

/** Only this many operations at the end of a linearization are printed. */
const ORDER_SHOWN = 40;

export function checkText({
  history: { calls },
  model,
  verdict,
  seconds,
  answered,
  program,
  incident,
  warnings,
}: CheckedHistory): string {
  if (verdict === null) return 'Nothing to check: no client asked anything, so there is no history.\n';
  const head = `${countOf(calls.length, 'operation')} of ${countOf(new Set(calls.map(({ client }) => client)).size, 'client')}, model ${model}`;
  const lines = [head];
  if (incident !== null) lines.push(`NOT LINEARIZABLE: ${incidentLines(incident).join('\n  ')}`);
  else if (program?.state !== 'unanswered') lines.push(...verdictLines(calls, verdict, seconds));
  if (program !== null) lines.push(program.text);
  else if (answered !== null)
    lines.push(`${answered.answered} ok, ${answered.failed} failed, ${answered.unknown} with an unknown outcome.`);
  // A program's own verdict already says that nothing was answered.
  if (program === null) lines.push(...warnings.map((warning) => `Warning: ${warning}.`));
  return `${lines.join('\n')}\n`;
}

function verdictLines(calls: readonly Call[], verdict: LinearizabilityVerdict, seconds: number): string[] {
  const after = `(${countOf(verdict.states, 'state')})`;
  switch (verdict.type) {
    case 'linearizable':
      return [`Linearizable: this order explains every answer ${after}`, ...orderLines(calls, verdict.order)];
    case 'unknown': {
      const used = `${countOf(verdict.states, 'state')}, ${seconds.toFixed(1)} s, ${megabytes(verdict.bytes)} MB`;
      return [
        `Not known: no order of ${countOf(verdict.calls.length, 'operation')} was found, and not all were tried (${used})`,
        `The search stopped at its limit of ${verdict.limit}. Raise it with ${optionOf[verdict.limit]}.`,
      ];
    }
    case 'violation': {
      const { objects, calls: part, longest } = verdict.failure;
      return [
        `NOT LINEARIZABLE: no order explains every answer ${after}`,
        `  ${countOf(part.length, 'operation')} on ${objectsText(objects)}`,
        ...longest.flatMap((partial) => [`  ${failureText(calls, partial)}`, ...orderLines(calls, partial.order)]),
      ];
    }
  }
}

function orderLines(calls: readonly Call[], order: readonly number[]): string[] {
  const from = Math.max(0, order.length - ORDER_SHOWN);
  const left = from === 0 ? [] : [`    ${countOf(from, 'operation')} before these`];
  return [
    ...left,
    ...order.slice(from).map((index, i) => `${String(from + i + 1).padStart(6)}  ${callText(calls[index]!)}`),
  ];
}
