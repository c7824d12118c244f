/** Plays a run, and holds the summary and its expectations against the references. */
import { isDeepStrictEqual } from 'node:util';
import { RunReport } from '#session/terminal/run/report.ts';
import { expectedOf } from '#scenario/expectations/expect.ts';
import { readExpectation } from '#scenario/expectations/expectations.ts';
import { createRandom } from '#util/random.ts';
import { breadth } from '#test/support/breadth.ts';
import { LOG_START } from '#test/support/events.ts';
import { isSameVote } from '../../view/claims/ledger.ts';
import { AuditScene } from '../../view/claims/scene.ts';
import { ServiceAudit } from '../../view/claims/service.ts';
import { drawAnswers } from './expectations.ts';
import { History } from './history.ts';
import type { JudgedRun } from './runs.ts';
import { checkAgreement, checkText, fieldReferences, type Summary } from './summary.ts';

const EVENTS_MAX = breadth(700, 1500);

export interface VerdictAudit {
  readonly wrong: readonly string[];
  /** Each form with the verdict that it got, each type of pattern, and each field of the summary. */
  readonly covered: ReadonlySet<string>;
  readonly answers: number;
  readonly facts: number;
}

const UNITS_US: Readonly<Record<string, number>> = { µs: 1, ms: 1e3, s: 1e6, min: 6e7, h: 36e8 };

/** Reads the time in `it happened at 1.5 s`, µs. */
function timeIn(why: string): number | null {
  const [, number, unit] = /^it happened.*? at ([\d.]+) ([a-zµ]+)/.exec(why) ?? [];
  return unit === undefined ? null : Number(number) * UNITS_US[unit]!;
}

/**
 * Once broken servers share an entry but not those before it, the papers do not say which of those it commits. Returns
 * the time of the first such commit, µs.
 */
function firstAmbiguousCommit({ ledger: { events, decided, votes } }: AuditScene): number | undefined {
  const broken = events.find(({ type }) => type === 'violation')?.seq ?? Infinity;
  const found = decided.find(
    ({ seq, entry, quorum }) =>
      seq > broken &&
      quorum.some((node) => {
        const own = votes.findLast((vote) => vote.node === node && vote.slot === entry.slot && vote.seq <= seq);
        return own === undefined || !isSameVote(own, entry);
      }),
  );
  return found && events[found.seq]!.at;
}

export function auditVerdicts({ header, until: planned }: Omit<JudgedRun, 'name'>): VerdictAudit {
  const scene = new AuditScene(header);
  const { cluster, protocol } = scene;
  const service = new ServiceAudit(scene);
  scene.advance(EVENTS_MAX, planned, (event) => service.take(event));
  const until = Math.min(planned, Math.max(cluster.now, scene.world.at + 1));
  scene.advance(Infinity, until, (event) => service.take(event));
  const ambiguous = protocol.votes?.log && firstAmbiguousCommit(scene);
  if (ambiguous === 0) return { wrong: [], covered: new Set(), answers: 0, facts: 0 };
  if (ambiguous !== undefined) return auditVerdicts({ header, until: ambiguous });
  const history = new History(scene);
  const answers = drawAnswers(history, until, createRandom(header.seed));
  const list = answers.map(({ text }) =>
    readExpectation(text, { protocol, nodes: header.nodes, clients: header.clients }),
  );

  let text = '';
  const write = (more: string): void => void (text += more);
  const report = new RunReport(header, {
    title: '',
    json: false,
    only: ['decisions'],
    expected: expectedOf(list, until, header),
    write,
  });
  const ending = { at: scene.world.byHand ? cluster.now : until, digest: cluster.scheduler.log.digest };
  report.events(cluster.scheduler.log.since(LOG_START)!);
  const conclusion = report.end(ending);
  const summary = JSON.parse(JSON.stringify(report.summary(ending, conclusion))) as Summary;

  const [wrong, covered] = [[] as string[], new Set<string>()];
  let facts = 0;
  const comparing = (place: string) => (what: string, printed: unknown, real: unknown) => {
    facts++;
    if (!isDeepStrictEqual(printed, real)) wrong.push(`${place}, ${what}: ${JSON.stringify({ printed, real })}`);
  };
  for (const [i, { text: sentence, forms, isMet, at, step }] of answers.entries()) {
    const { state, why } = summary.expectations[i]!;
    if (summary.checksNotRun?.some((check) => new RegExp(`\\b${check} violated`).test(sentence))) {
      if (state !== 'not-evaluated') wrong.push(`${sentence}: ${state}; but that check is not run`);
      continue;
    }
    const named = timeIn(why);
    // Verdicts round times to the millisecond.
    const isOnTime = at === null || named === null ? at === named : Math.abs(named - at) <= 501;
    const isInPlace = step
      ? new RegExp(`^it happened.* in step ${step}\\b`).test(why)
      : isOnTime && !why.includes('in step');
    if (state !== (isMet ? 'met' : 'broken') || !isInPlace)
      wrong.push(`${sentence}: ${state}, ${why}; but it is ${isMet ? 'met' : 'broken'} at ${at}, step ${step}`);
    for (const form of forms) covered.add(`${form}: ${state}`);
    const { subject } = list[i]!;
    if (subject.type === 'occurs' && at !== null) covered.add(subject.pattern.type);
  }
  for (const field of Object.keys(summary)) {
    covered.add(field);
    if (field in fieldReferences) fieldReferences[field]!(summary, history, comparing(field), ending.at);
    else wrong.push(`the summary's ${field} has no reference in verdicts/summary.ts`);
  }
  checkText(text, summary, history, comparing('text'));
  checkAgreement(history, comparing('checks'));
  service.check(summary.service, ending.at);
  wrong.push(...[...scene.refuted.values()].filter((claim) => claim.startsWith('service')));
  // The reference's own disks must be the real ones.
  for (const [node, disk] of history.disks) {
    if (!scene.ledger.servers.get(node)?.up || disk.waiting.length + disk.cached.length > 0) continue;
    comparing('reference')(
      `disk of ${node}`,
      new Map(cluster.stored(node).map((one) => [one.key, one])),
      disk.contents(),
    );
  }
  return { wrong, covered, answers: answers.length, facts };
}
