/** Holds every heading and cell of an unfolded slot against the packets and disks, searched naively by ballot. */
import { formatRank, compareRanks, sameRank } from '#protocols/kit/votes/rank.ts';
import { textOf } from '#protocols/log-service/command.ts';
import { attemptsIn } from '#test/support/view/attempts.ts';
import { itemsOf } from '#util/shared-list.ts';
import { attemptsAt } from '#cluster/world/attempt-log.ts';
import type { AuditScene } from './scene.ts';

const REQUESTS = ['prepare', 'accept'];

function messagesOf(scene: AuditScene) {
  const all = [];
  for (const packet of scene.ledger.packets.values()) {
    const name = scene.protocol.messages[packet.kind].name.replace('refuse', 'nack');
    if (![...REQUESTS, 'promise', 'accepted', 'nack'].includes(name)) continue;
    all.push({ name, message: scene.decode(packet), ...packet });
  }
  return all;
}

const valueIn = (message) => message.value ?? textOf(message.command);
const isFlying = ({ arrived, lost }) => arrived === undefined && lost === undefined;
const byArrival = (some) => some.filter(({ arrived }) => arrived !== undefined).sort((a, b) => a.arrived - b.arrived);

function reportIn({ message }, slot: number) {
  const item = message.items?.find((one) => one.slot === slot);
  if (item !== undefined) return { rank: item.ballot, value: textOf(item.command) };
  return message.acceptedBallot?.node > 0 ? { rank: message.acceptedBallot, value: message.acceptedValue } : null;
}

export function checkAttempts(scene: AuditScene, slots: readonly number[]): void {
  if (scene.world.attempts === null) return;
  const all = messagesOf(scene);
  for (const slot of slots.filter((one) => one > scene.world.attempts.forgottenUpTo)) {
    const about = all.filter(({ message }) => (message.instance ?? message.slot ?? slot) === slot);
    const shown = attemptsIn(scene.world, slot);
    const isWhole = [slot, 0].every((key) => !scene.world.attempts.slots.get(key)?.evicted);
    if (isWhole) checkColumns(scene, slot, shown, about);
    for (const facts of shown) {
      const own = about.filter(({ message }) => sameRank(message.ballot, facts.rank));
      // A ballot that is used twice has two columns, which share its packets. Each may claim only what some use did.
      const uses = [slot, 0].flatMap((key) => itemsOf(attemptsAt(scene.world.attempts, key)));
      const isSole = new Set(uses.filter(({ rank }) => sameRank(rank, facts.rank)).map(({ id }) => id)).size === 1;
      const column = { scene, slot, facts, own, isSole };
      checkHeading(column);
      for (const voter of new Set([...scene.world.nodes.keys(), ...own.map(({ to }) => to)]))
        for (const phase of [1, 2]) checkCell(column, phase, voter);
    }
    for (const hidden of attemptsIn(scene.world, slot, true))
      scene.equal('ballot: withheld', [hidden.verdict, hidden.bound], [null, null], slot);
  }
}

function checkColumns(scene: AuditScene, slot: number, shown, about): void {
  const ranks = shown.map(({ rank }) => rank);
  const asked = about.filter(({ name }) => name === 'accept' || (name === 'prepare' && !scene.protocol.leaders));
  const voted = scene.ledger.votes.filter((vote) => vote.slot === slot);
  const missing = [...asked.map(({ message }) => message.ballot), ...voted.map(({ rank }) => rank)].filter(
    (rank) => !ranks.some((one) => sameRank(one, rank)),
  );
  scene.equal('ballot: columns', [missing, ranks], [[], ranks.toSorted(compareRanks)], slot);
  const decision = scene.ledger.decision(slot);
  // The window counts a mutant's vote from an erased disk, which the reference gives to a server that is no member.
  const isErased = scene.ledger.events.some(({ type, disk }) => type === 'start' && disk === 'erased');
  if (scene.protocol.membership && scene.header.mutant !== undefined && isErased) return;
  const isTwice = ({ verdict, rank }) => verdict === 'conflict' && sameRank(rank, decision.by.rank);
  const marked = shown.filter((one) => one.verdict === 'chosen' || isTwice(one)).map(({ rank }) => formatRank(rank));
  scene.equal('ballot: chosen', [...new Set(marked)], decision ? [formatRank(decision.by.rank)] : [], slot);
}

const votesOf = ({ scene, slot, facts }, voter?: number) =>
  scene.ledger.votes.filter(
    (vote) => vote.slot === slot && sameRank(vote.rank, facts.rank) && (voter ?? vote.node) === vote.node,
  );

/** The `seq` at which phase 2 began in the slot. A leader without followers only saves its own vote. */
const proposedAt = (column): number =>
  Math.min(...[...column.own.filter(({ name }) => name === 'accept'), ...votesOf(column)].map(({ seq }) => seq));

function checkHeading(column): void {
  const { scene, slot, facts, own, isSole } = column;
  const where = { slot, facts };
  const values = [
    ...own.filter(({ name }) => name === 'accept').map(({ message }) => valueIn(message)),
    ...votesOf(column).map(({ value }) => value),
  ];
  const isValue = isSole ? facts.value === (values[0] ?? null) : facts.value === null || values.includes(facts.value);
  scene.recordClaim('ballot: value', isValue, where);
  if (facts.wanted !== null) {
    const asks = scene.ledger.events.filter(({ type, node }) => type === 'request' && node === facts.rank.node);
    const isAsked = asks
      .map(({ body }) => JSON.parse(body))
      .some((one) => one.value === facts.wanted && one.instance === slot);
    scene.recordClaim('ballot: wanted', isAsked, where);
  }
  if (facts.verdict !== null) {
    const first = scene.ledger.decision(slot)?.entry.value;
    const voters = new Set(votesOf(column).map(({ node }) => node));
    const isSecond = scene.ledger.decided.some(({ entry }) => entry.slot === slot && entry.value !== first);
    scene.recordClaim(`ballot: ${facts.verdict}`, voters.size > 0 && (facts.verdict !== 'conflict' || isSecond), where);
  }
  if (facts.value === null || facts.isGiven || !isSole) return;
  const heard = byArrival(own.filter(({ name }) => name === 'promise')).filter(
    ({ arrived }) => arrived < proposedAt(column),
  );
  const firsts = heard.filter(
    (one, i) => heard.findIndex((to) => to.node === one.node && to.message.from === one.message.from) === i,
  );
  const self = scene.protocol.leaders ? facts.cells[0][facts.rank.node]?.report : null;
  const reports = [
    ...(self?.rank ? [{ ...self, voter: facts.rank.node }] : []),
    ...firsts.flatMap((promise) =>
      reportIn(promise, slot) ? { ...reportIn(promise, slot), voter: promise.node } : [],
    ),
  ];
  const [highest = null] = reports.sort((a, b) => compareRanks(b.rank, a.rank));
  scene.equal(highest ? 'ballot: forced' : 'ballot: free', facts.bound, highest, where);
  // The table accuses a proposer that departs from the highest vote, which only a mutant does.
  if (scene.isSound && highest) scene.equal('ballot: forced', facts.value, highest.value, where);
}

function checkCell(column, phase: number, voter: number): void {
  const { scene, slot, facts, own, isSole } = column;
  const cell = facts.cells[phase - 1][voter];
  const requests = own.filter(({ name, to }) => name === REQUESTS[phase - 1] && to === voter);
  const replies = own.filter(({ name, node }) => name === (phase === 1 ? 'promise' : 'accepted') && node === voter);
  const votes = phase === 2 ? votesOf(column, voter) : [];
  const isGranted = replies.length + votes.length > 0;
  const claim = (kind: string, isTrue: boolean): void =>
    scene.recordClaim(`cell: ${kind}`, isTrue, { slot, rank: facts.rank, phase, voter, cell });
  const { events } = scene.ledger;
  /** The request whose step sent a message: the last that the voter took, or made to itself, before it. */
  const causeOf = ({ seq, type }) =>
    events.findLast((one) => one.seq < seq && one.type === (type === 'label' ? type : 'deliver') && one.node === voter);
  const nacks = own.filter(
    (one) => one.name === 'nack' && one.node === voter && requests.some(({ arrived }) => arrived === causeOf(one).seq),
  );
  const hasSaved = (rank) =>
    scene.ledger.records
      .filter(
        (record) =>
          record.node === voter && record.value !== null && [0, slot].includes(scene.protocol.votes.slotOf(record)),
      )
      .flatMap((record) => scene.protocol.votes.promiseOf(record) ?? [])
      .some((one) => sameRank(one, rank));
  const isOpen = !isSole || (!isGranted && nacks.length === 0);
  const hasArrived = byArrival(requests).length > 0;
  const lastStart = () => events.findLast(({ type, node }) => type === 'start' && node === voter);
  if (cell?.isForgotten && scene.header.mutant !== undefined && scene.world.handSpans.length > 0)
    claim(
      'forgotten',
      lastStart().incarnation > 1 || events.some(({ key, node }) => key === 'departures' && node === voter),
    );
  else if (cell?.isForgotten)
    claim('forgotten', lastStart().incarnation > 1 && (!scene.isSound || lastStart().disk !== 'new'));
  switch (cell?.state) {
    case undefined:
      return claim('not asked', !isSole || (requests.length === 0 && !isGranted));
    case 'flying':
      return claim('flying', isOpen && requests.some(isFlying));
    case 'lost': {
      const causes = requests.flatMap(({ lost }) => (lost === undefined ? [] : events[lost].cause));
      const hasCrashed = requests.some(({ arrived }) =>
        events.some((one) => one.seq > arrived && one.type === 'crash' && one.node === voter),
      );
      const isGone = !isSole || !requests.some(isFlying);
      return claim(
        `lost ${cell.cause}`,
        isOpen && isGone && (causes.includes(cell.cause) || (cell.cause === 'dead' && hasCrashed)),
      );
    }
    case 'saving':
      return claim('saving', isOpen && hasArrived && !scene.isSteady(voter));
    case 'ignored':
      return claim('ignored', isOpen && hasArrived && (!cell.isRepeat || hasSaved(facts.rank)));
    case 'refused': {
      const isHigher = compareRanks(cell.rival, facts.rank) > 0;
      if (cell.isSilent) return claim('refused silently', isOpen && hasArrived && isHigher && hasSaved(cell.rival));
      return claim(
        'refused',
        (!isSole || !isGranted) && nacks.some(({ message }) => sameRank(message.promised, cell.rival)),
      );
    }
    case 'voted': {
      const isOnDisk = votes.some(({ value }) => value === cell.value);
      if (!cell.isSaved) return claim('voted unsaved', (!isSole || !isOnDisk) && replies.length > 0);
      const [heard] = byArrival(replies.filter(({ to }) => to === facts.rank.node));
      if (cell.isLate) claim('voted late', !isSole || (heard !== undefined && hasGivenUp(column, heard.arrived)));
      return claim('voted', isOnDisk);
    }
    case 'promised':
      claim(
        'promised',
        cell.isSaved ? hasSaved(facts.rank) : replies.length > 0 && /stored|saved/.test(scene.header.mutant),
      );
      return checkPromise(column, cell, voter, replies, claim);
  }
}

/** The proposer's own notes on giving up a ballot. The table reads none of them. */
function notesOn({ scene, slot, facts: { rank } }) {
  const pattern = new RegExp(`^(gave up|timed out .* for) ${rank.round}\\.${rank.node}\\b.*\\(instance ${slot}\\)$`);
  return scene.ledger.events.filter(
    ({ type, node, text }) => type === 'note' && node === rank.node && pattern.test(text),
  );
}

/** Whether the proposer has left a ballot before an event: by its own word, or because it lost or ended the request. */
function hasGivenUp(column, seq: number): boolean {
  const { scene, slot, facts } = column;
  const since = scene.ledger.events.slice(Math.max(0, facts.id), seq).filter(({ node }) => node === facts.rank.node);
  const ends = ({ type, name }) =>
    type === 'start' ||
    (type === 'cancelTimer' && name === (scene.protocol.leaders ? 'heartbeat' : `retry/${slot}`)) ||
    (scene.protocol.leaders && type === 'timer' && name === 'election');
  return !scene.isSound || facts.isGiven || since.some(ends) || notesOn(column).some((note) => note.seq < seq);
}

/** The table learns of a timeout from the next prepare, which a crash or a full disk can prevent. */
function hasMissedRetry({ scene, facts }, seq: number): boolean {
  return scene.ledger.events
    .slice(facts.id, seq)
    .some(({ type, node }) => type === 'crash' && node === facts.rank.node);
}

function checkPromise(column, cell, voter: number, replies, claim): void {
  const { scene, slot, facts, isSole } = column;
  const { fate, report } = cell;
  const isSame = (vote) =>
    vote === null || report === null
      ? vote === report
      : sameRank(vote.rank, report.rank) && vote.value === report.value;
  if (scene.protocol.leaders && voter === facts.rank.node && fate !== 'given') {
    const earlier = scene.ledger.votes.filter(
      (vote) => vote.node === voter && vote.slot === slot && compareRanks(vote.rank, facts.rank) < 0,
    );
    if (report !== 'unknown')
      claim(
        'own report',
        scene.isSound
          ? isSame(earlier.at(-1) ?? null) ||
              scene.world.nodes.get(voter)?.disk === 'erased' ||
              earlier.at(-1).disk !== scene.ledger.servers.get(voter)?.disk
          : true,
      );
    return;
  }
  const [heard] = byArrival(replies.filter(({ message }) => !message.next));
  if (report !== 'unknown') {
    const told = isSole && heard && !replies.some(({ message }) => message.next) ? [heard] : replies;
    claim(
      report ? 'report' : 'no report',
      told.some((promise) => isSame(reportIn(promise, slot))),
    );
  }
  if (!isSole) return;
  const at = proposedAt(column);
  const unheard = replies.some(isFlying)
    ? 'flying'
    : replies.some(({ lost }) => lost !== undefined)
      ? 'lost'
      : facts.isGiven
        ? 'given'
        : 'unsent';
  const real = heard === undefined ? unheard : at === Infinity ? 'heard' : heard.arrived < at ? 'used' : 'late';
  claim(
    `promise ${fate}`,
    fate === 'abandoned' ? heard !== undefined && hasGivenUp(column, heard.arrived) : fate === real,
  );
  const isTimeout = ({ seq, text }) => seq < heard?.arrived && text.startsWith('timed out');
  if (scene.isSound && scene.world.handSpans.length === 0 && !scene.protocol.leaders && notesOn(column).some(isTimeout))
    claim('promise after a timeout', fate === 'abandoned' || hasMissedRetry(column, heard.arrived));
}
