/**
 * Verifies what violations say a server held, reported or learned. A violation event has only its text, so the text is
 * parsed.
 */
import type { NodeId } from '#protocols/kit/protocol.ts';
import { holdersIn, nodesOf, votesIn, type EventOf } from './ledger.ts';
import type { AuditScene } from './scene.ts';
import { reportsOf } from './truth.ts';

type Phrase = readonly [kind: string, pattern: RegExp, isTrue: (...parts: string[]) => boolean];

const phrase = (parts: TemplateStringsArray, ...inner: string[]): RegExp => new RegExp(String.raw(parts, ...inner));
/** Captures `n2`, or `n2@3` with its disk. */
const HOLDER = String.raw`(n\d+(?:@\d+)?)`;
const NAMES = String.raw`(n[\d@]+(?:(?:, | and )n[\d@]+)*)`;
const QUOTED = String.raw`("(?:[^"\\]|\\.)*")`;
const VOTE = String.raw`(\d+\.\d+) (?:= )?${QUOTED}`;

export function checkViolations(scene: AuditScene): void {
  for (const event of scene.ledger.events.filter((one) => one.type === 'violation'))
    for (const [kind, pattern, isTrue] of phrasesOf(scene, event))
      for (const [, ...parts] of event.text.matchAll(new RegExp(pattern, 'g')))
        scene.recordClaim(`violation: ${kind}`, isTrue(...parts), event.text);
}

function phrasesOf(scene: AuditScene, { seq, slot, text }: EventOf<'violation'>): Phrase[] {
  const { ledger, face, header } = scene;
  const before = ledger.events.slice(0, seq);
  const diskAt = (node: NodeId, at: number): number =>
    before
      .filter((event) => event.type === 'start')
      .findLast((start) => start.node === node && start.seq < at && ['new', 'erased'].includes(start.disk))!
      .incarnation;
  const saved = before.flatMap((event) =>
    event.type === 'save'
      ? votesIn(header, event.node, event.records).map((vote) => ({ ...vote, seq: event.seq }))
      : [],
  );
  // A broken acceptor can vote without saving.
  const announced = (node: NodeId, rank: string): boolean =>
    before.some((event) => {
      if (event.type !== 'send' || event.node !== node) return false;
      const { type, ballot, instance, slot: at = instance } = scene.decode(event);
      return type === 'accepted' && at === slot && face.rank(ballot as never).text === rank;
    });
  /**
   * A server name without `@disk` refers to the server's current disk or, in a sentence about a past vote, to any of
   * its disks.
   */
  const hasSaved =
    (isPast: boolean) =>
    (name: string, rank: string, value: string): boolean => {
      const { node, disk } = holdersIn(name)[0]!;
      const isOnDisk = (at: number): boolean =>
        name.includes('@') ? diskAt(node, at) === disk : isPast || diskAt(node, at) === diskAt(node, seq);
      return (
        saved.some(
          (vote) =>
            vote.node === node &&
            vote.slot === slot &&
            face.rank(vote.rank).text === rank &&
            vote.value === JSON.parse(value) &&
            isOnDisk(vote.seq),
        ) ||
        (header.mutant !== undefined && announced(node, rank))
      );
    };
  const [voted, held] = [hasSaved(true), hasSaved(false)];
  const learned = (node: string, value: string): boolean =>
    before.some(
      (event) =>
        (event.type === 'chosen' || event.type === 'decided') &&
        event.node === +node &&
        event.slot === slot &&
        event.value === JSON.parse(value),
    );
  const reported = (node: string, rank: string | undefined): boolean => {
    const [ballot, proposer] = /\d+\.(\d+)/.exec(text)!;
    const reports = reportsOf(scene, +node, ballot, slot);
    // A leader's promise to itself is not sent as a packet.
    return reports.includes(rank ?? null) || (reports.length === 0 && node === proposer);
  };
  const led = (node: NodeId, round: string): boolean =>
    before.some((event) => event.type === 'lead' && event.node === node && event.rank.round === +round);
  const allHeld = (rank: string, value: string, list: string): boolean =>
    list.split(/, | and /).every((name) => voted(name, rank, value));
  return [
    ['holder', phrase`${VOTE}(?:,| is) accepted by ${NAMES}`, allHeld],
    ['holder', phrase`learned ${VOTE} .* only ${NAMES} had accepted`, allHeld],
    ['holder', phrase`${HOLDER} (?:accepted|had voted|reports no vote although it had voted) ${VOTE}`, voted],
    ['holder', phrase`^${HOLDER} promised .* though it had accepted ${VOTE}`, voted],
    [
      'holder',
      phrase`^${HOLDER} .*(?:deleted|overwrote) entry \d+, ${QUOTED} of term (\d+)`,
      (node, value, term) => held(node, term, value),
    ],
    [
      'holder',
      phrase`of term (\d+) is ${QUOTED} in the log of ${HOLDER}, and ${QUOTED} in that of ${HOLDER}`,
      (term, one, first, other, second) => held(first, term, one) && held(second, term, other),
    ],
    ['holder', phrase`${HOLDER} (?:has|removed transaction \d+,) \((\d+), \d+\) ${QUOTED}`, held],
    ['report', /n(\d+)(?:@\d+)? report(?:s|ed) (?:(\d+\.\d+)|nothing|no vote)/, reported],
    ['report', /^n(\d+) promised .*? and reported (?:(\d+\.\d+)|nothing)/, reported],
    ['learner', phrase`n(\d+) (?:applied|delivered|(?:later )?decided|learned [\d.]+(?: =)?) ${QUOTED}`, learned],
    [
      'leader',
      phrase`${NAMES} (?:were both elected|leads) in (?:term|epoch) (\d+)`,
      (list, round) => nodesOf(holdersIn(list)).every((node) => led(node, round)),
    ],
    [
      'committed',
      phrase`${QUOTED}(?: of term \d+)?,? (?:which )?(?:is|was) committed`,
      (value) => ledger.decided.some(({ entry }) => entry.slot === slot && entry.value === JSON.parse(value)),
    ],
  ];
}
