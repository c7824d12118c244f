/** Who waited, and why. The reason is the count of that wait, which is only worded here. */
import { rangeList } from '#protocols/kit/face/listing.ts';
import { nameOf } from '#protocols/kit/protocol.ts';
import { faceOf } from '#protocols/kits.ts';
import { capital, latencyText } from '#util/format.ts';
import { causeClause, causeDetails, fullClause, kindWords, longerTrips } from '../cause-text.ts';
import { waitText } from '../service-text.ts';
import type { Cause, Waited } from '#cluster/results/cause/cause.ts';
import { toldOf } from '#cluster/results/fates.ts';
import type { Fate, IslandRow, Sample, ToldRequest } from '#cluster/results/period.ts';
import { sideOf } from './decisions.ts';
import { fateClause, namedOf, requestsText, together } from './fates.ts';
import { be, facts, have, quorumWords, valuesText, was, type Fact, type Telling } from './words.ts';

/** In characters. A longer sentence leaves out the facts of the second kind, and then those of the first. */
const SENTENCE_MAX = 170;
/** A cause stands for a whole wait if it was counted over this share of it. */
const WHOLE_FROM = 4 / 5;

export function waitFacts(telling: Telling): Fact[] {
  const { islands } = telling.period;
  // Servers that are all down on an island of their own are no news.
  const lacking = islands.filter(
    ({ quorum, nodes, down, clients }) =>
      !quorum && (islands.length === 1 || nodes.length > down.length || clients.length > 0),
  );
  return [
    ...islands.flatMap((row) => (row.quorum ? stallFacts(row, telling) : [])),
    ...(lacking.length > 0 ? lackFacts(lacking, telling) : []),
    ...islands.flatMap((row) => blockedFacts(row, telling)),
    ...islands.flatMap(slowdownFacts),
  ];
}

/** Tells the longest wait on an island that has a quorum or, if that was no stall, what keeps it from answering. */
function stallFacts(row: IslandRow, telling: Telling): Fact[] {
  const { cause, causeAtEnd, hasStalled, isCounted, longest, fates, waited } = row;
  const { protocol, isCurrent } = telling;
  if (cause === null) return [];
  const fate = fates.longest;
  if (!isCounted || longest === null || fate === null) {
    const why = fullClause(cause, protocol, isCurrent);
    const cannot = `${capital(sideOf(row, telling).who)} ${isCurrent ? 'cannot' : 'could not'} answer: ${why}.`;
    // That there is no leader has a sentence of its own.
    return waitingFacts([row], why, telling) ?? facts('waited', 65, cause.kind !== 'no-leader' && cannot);
  }
  const { request, from, to } = longest;
  const own = fates.own[fate]?.some.find(
    ({ node, at, value }) => node === request.node && at === request.at && value === request.value,
  );
  const one = { count: 1, some: [own ?? toldOf(request, to)] };
  const what = request.value === undefined ? `a request of ${nameOf(request.node)}` : requestsText(one);
  const isOpen = fate === 'waiting' || fate === 'chosen';
  // A wait that ends in an answer is told whole.
  const isWhole = fate === 'answered' || fate === 'won late';
  const text = isWhole ? fateClause(fate, one, telling, true, what) : waitedClause(what, one, fate, telling);
  // What held for most of the wait may be over, although the request still waits.
  const lasts = isOpen && isCurrent && causeAtEnd?.kind === cause.kind;
  const told = lasts ? { ...causeAtEnd, also: cause.also } : cause;
  // The shares explain only the part of a wait that lies in this period.
  const isPart = isWhole && to - from < WHOLE_FROM * (to - request.at);
  const part = isPart ? `in the last ${latencyText(to - from)}, ` : '';
  const reasons = [...sharesWordings(told, waited, telling, lasts), causeClause(told, protocol, lasts)];
  const wordings = reasons.map((why) => `${capital(text)}: ${part}${why}.`);
  return [
    {
      topic: 'waited',
      weight: cause.kind === 'unknown' ? 45 : hasStalled ? 100 : 70,
      text: wordings.find(({ length }) => length <= SENTENCE_MAX) ?? wordings.at(-1)!,
      tells: isOpen || isWhole ? one.some : [],
    },
  ];
}

/** Words the largest share of a wait, and the second if it has one, from longest to shortest. */
function sharesWordings(cause: Cause, waited: Waited, { protocol }: Telling, lasts: boolean): string[] {
  const { also } = cause;
  const timeOf = ({ kind }: Pick<Cause, 'kind'>): string => latencyText(waited[kind]!);
  // A client that asks in vain is only the symptom of a missing leader, however soon the next was elected.
  const isVacancyUntold = cause.kind === 'retry' && 'no-leader' in waited && also?.kind !== 'no-leader';
  const vacancy = isVacancyUntold ? `; for ${timeOf({ kind: 'no-leader' })}, nobody led` : '';
  const firsts = [withFrozen(cause, protocol, lasts), causeClause(cause, protocol, lasts)].map((one) => one + vacancy);
  if (also === undefined) return firsts;
  const workOf = (one: Cause): string | null =>
    one.kind === 'work' || one.kind === 'unknown'
      ? `the ${one.kind === 'work' ? 'messages themselves' : 'program'} took ${timeOf(one)}`
      : null;
  const brief = `${kindWords(also.kind, protocol).word} cost ${timeOf(also)}`;
  // The clause of a retry has its own time. That of a timeout has the timer's, which is not the share's.
  const opening = also.kind === 'retry' ? '' : also.kind === 'timeout' ? `${brief}, since ` : `for ${timeOf(also)}, `;
  const whole = opening + fullClause(also, protocol, false);
  // Of the two, the one that is no work is the news.
  if (workOf(cause) !== null) return [whole, brief].map((second) => `${second}; ${workOf(cause)}`);
  const short = workOf(also) ?? (also.kind === 'no-leader' ? `for ${timeOf(also)}, nobody led` : brief);
  // The facts of the first kind say more than the time of the work.
  if (workOf(also) !== null) return [`${firsts[0]}; ${short}`, firsts[0]!, `${firsts[1]}; ${short}`];
  return [`${firsts[0]}; ${whole}`, ...firsts.map((first) => `${first}; ${short}`)];
}

/** A frozen server looks as if it ran, so a quorum that lacks one says who is missing. */
function withFrozen(cause: Cause, protocol: Telling['protocol'], isCurrent: boolean): string {
  const details = cause.kind === 'no-quorum' && cause.frozen.length > 0 ? causeDetails(cause, isCurrent) : [];
  return [fullClause(cause, protocol, isCurrent), ...details].join('; ');
}

/** Tells that the usual time to answer has doubled, and what has changed. Loss and disks show in the longest wait. */
function slowdownFacts({ slowdown, pace, isCounted }: IslandRow): Fact[] {
  if (slowdown === null) return [];
  const { from, to, before } = slowdown;
  const rose = `The usual time to answer rose from ${latencyText(from)} to ${latencyText(to)}`;
  const trips = longerTrips({ slowdown, pace });
  if (trips.length === 0) return facts('after', 60, !isCounted && `${rose}.`);
  const { leader, region } = pace!;
  const isNew = leader !== null && leader !== before!.leader;
  const led = isNew ? `${nameOf(leader)} led${region === null ? '' : `, in ${region}`}, and ` : '';
  return facts('after', 90, `${rose}: ${led}a round trip took ${trips.join(' and ')}.`);
}

/** The islands without a quorum share a sentence. */
function lackFacts(rows: readonly IslandRow[], telling: Telling): Fact[] {
  const { protocol, period, isCurrent } = telling;
  const [{ nodes, down, clients, causeAtEnd }] = rows as [IslandRow];
  const { one, none } = quorumWords(protocol, rows[0]!.isQuorumStated);
  const isAll = period.islands.every(({ quorum }) => !quorum);
  const { who, count } = sideOf(rows[0]!, telling);
  let lack = `${who} ${have(telling, count)} ${none}`;
  if (isAll && period.islands.length > 1) lack = `no island ${have(telling, 1)} ${one}`;
  else if (rows.length > 1) lack = `${rows.length} islands ${have(telling, rows.length)} ${none}`;
  else if (nodes.length === down.length)
    lack = isAll
      ? `every server ${be(telling, 1)} down`
      : `${rangeList(clients)} ${isCurrent ? 'can' : 'could'} reach no server`;
  const why =
    rows.length === 1 && nodes.length > down.length && causeAtEnd !== null
      ? withFrozen(causeAtEnd, protocol, isCurrent)
      : null;
  // An outage in which nobody asks is in no figure.
  const isIdle =
    isAll && !isCurrent && !period.isByHand && period.to > period.from && rows.every(({ longest }) => !longest);
  const idle = isIdle && causeAtEnd?.kind === 'unreachable' ? '; no request waited for it' : '';
  return (
    waitingFacts(rows, why ?? lack, telling) ??
    facts('waited', isAll ? 92 : 55, `${capital(lack)}${why === null ? '' : `: ${why}`}${idle}.`)
  );
}

/** Tells the requests that wait on these islands at the end; `null` if none has waited yet. */
function waitingFacts(rows: readonly IslandRow[], why: string, telling: Telling): Fact[] | null {
  const all = (['waiting', 'chosen'] as const).flatMap((fate): Fact[] => {
    const waiting = together(rows.flatMap(({ fates }) => [fates.own[fate], fates.others[fate]]));
    if (
      telling.period.isByHand ||
      telling.period.to === telling.period.from ||
      waiting.some.every(({ us }) => us === 0)
    )
      return [];
    const text = `${capital(waitedClause(requestsText(waiting), waiting, fate, telling))}: ${why}.`;
    return [{ topic: 'waited', weight: fate === 'waiting' ? 98 : 96, text, tells: namedOf(waiting) }];
  });
  return all.length === 0 ? null : all;
}

/** `clover has waited 22 s`. Like *Results*, it gives the part of the wait that lies in the period. */
function waitedClause(what: string, { count, some }: Sample<ToldRequest>, fate: Fate, telling: Telling): string {
  const { period, protocol, isCurrent } = telling;
  const { outcome, words } = faceOf(protocol);
  // Each sample begins with its oldest request.
  const { at, us } = some.reduce((most, one) => (one.us > most.us ? one : most));
  const isOpen = fate === 'waiting' || fate === 'chosen';
  const isOlder = at < period.from;
  const time = `${count > 1 ? 'up to ' : ''}${waitText(at + us - Math.max(at, period.from), period.islands)}`;
  const waited = `${isCurrent && isOpen ? `${have(telling, count)} ` : ''}waited ${time}`;
  if (fate !== 'chosen') return `${what} ${waited}${isOlder ? ' more' : ''}`;
  // Without its span, the time would read as that since the decision.
  const span = isOlder ? 'in this period' : 'in all';
  return `${what} ${be(telling, count)} ${outcome ? 'committed' : words.chosen}, but ${waited} ${span} for an answer`;
}

function blockedFacts({ unblocked, blocked }: IslandRow, telling: Telling): Fact[] {
  return [unblocked, blocked].flatMap((one) => {
    const { nodes, transactions, least, most } = one;
    if (nodes.length === 0) return [];
    // The timeout sets them apart from a participant that waited almost as long.
    const [state, span] =
      one === blocked
        ? [`${be(telling, nodes.length)} still blocked`, 'after']
        : [`timed out and ${was(nodes.length)} blocked`, 'for'];
    const upTo = latencyText(least) === latencyText(most) ? '' : 'up to ';
    const time = telling.period.isByHand || most === 0 ? '' : ` ${span} ${upTo}${latencyText(most)}`;
    return facts(
      'after',
      89,
      `${rangeList(nodes)} ${state}${time}, waiting for the outcome of ${valuesText(transactions, 'transaction')}.`,
    );
  });
}
