import { clockText, latencyText } from '#util/format.ts';
import { plural } from '#util/plural.ts';
import { estimateText } from './latencies.ts';
import { memberChangesText } from './member-changes.ts';
import { latencyIn, P99_SAMPLES_MIN, type LatencyFigure, type Service, type ServiceSpan } from './summary.ts';

interface ServiceFact {
  readonly label: string;
  readonly text: string;
}

/** Has the words of the table of periods. @param aborts counts transactions, also those whose request was lost before */
export function serviceFacts(service: Service, aborts: number, moment = clockText): ServiceFact[] {
  const { answered, aborted = 0, unfinished, waiting, timedOut, latency, firstAnswer, outage, failover } = service;
  const late = timedOut === 0 ? '' : ` (${timedOut} after the client's timeout)`;
  const failed = unfinished - waiting + aborted;
  const facts = {
    Operations:
      answered + waiting + failed === 0
        ? null
        : `${answered} answered${late}, ${waiting} waiting${failed === 0 ? '' : `, ${failed} failed`}`,
    Aborts: aborts === 0 ? null : plural(aborts, 'transaction'),
    'First answer': firstAnswer === null ? null : `at ${moment(firstAnswer)}`,
    Latency: latency && latencySummary(service),
    'Longest outage': outage && spanText(outage, moment),
    'Longest failover': failover && spanText(failover, moment),
    Members: service.memberChanges ? memberChangesText(service.memberChanges, true) : null,
  };
  return Object.entries(facts).flatMap(([label, text]) => (text === null ? [] : [{ label, text }]));
}

function latencySummary(service: Service): string {
  const { samples, p99, bounds } = service.latency!;
  const text = (figure: LatencyFigure): string => estimateText(latencyIn(service, figure)!);
  if (samples === 0) return `${text('max')} (no write was answered)`;
  const [tail, caveat] = p99 === null ? ['', `; p99 needs ${P99_SAMPLES_MIN}`] : [`p99 ${text('p99')}, `, ''];
  const writes = plural(samples, bounds ? 'answered write' : 'write');
  return `median ${text('median')}, ${tail}slowest ${text('max')} (${writes}${caveat})`;
}

function spanText({ from, us, open }: ServiceSpan, moment: (us: number) => string): string {
  return `${latencyText(us)}${open ? ' and not over' : ''}, ${from === 0 ? 'from the start' : `starting at ${moment(from)}`}`;
}
