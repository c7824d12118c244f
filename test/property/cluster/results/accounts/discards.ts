/**
 * Counts the entries that servers gave up, from a run's exported events. It imports nothing of the product, and counts
 * no votes: it keeps every disk whole, and takes the winner of a slot from the first server that learned it.
 */
const slotOf = ({ key }) => (key.startsWith('log.') ? Number(key.slice(4)) : 0);

/** An entry of Raft or ZAB belongs to its leader. A value of Multi-Paxos stays the same in every ballot. */
const nameOf = ({ term, epoch, leader, command }) => JSON.stringify([term ?? epoch, leader, command]);

/** Returns each slot's chosen entry. A learner of Multi-Paxos need not hold it, but names the ballot that proposed it. */
function winnersIn(protocol, events) {
  const [written, winners] = [new Map(), new Map()];
  const isVote = protocol === 'multipaxos';
  for (const { type, node, slot, ballot, records = [] } of events) {
    for (const record of records.filter((one) => slotOf(one) > 0 && one.value !== null))
      written.set(`${slotOf(record)} ${isVote ? record.value.ballot : node}`, nameOf(record.value));
    if (type === 'chosen' && !winners.has(slot))
      winners.set(slot, written.get(`${slot} ${isVote ? [ballot.round, ballot.node] : node}`));
  }
  return winners;
}

/** Returns the events with the records that each makes durable. A slow disk syncs later, and a crash may come first. */
function withSyncedRecords(events) {
  const [unsynced, isSlow] = [{}, {}];
  return events.map((event) => {
    const { type, node, fault, settings, records } = event;
    const queue = (unsynced[node] ??= []);
    if (type === 'fault' && fault === 'slow-disk') isSlow[node] = settings.sync > 0;
    if (type === 'removed') isSlow[node] = false;
    if (type === 'crash' || type === 'removed') queue.length = 0;
    if (type === 'synced') return { ...event, records: queue.shift() };
    if (type !== 'save' || !(isSlow[node] || queue.length > 0)) return event;
    queue.push(records);
    return { ...event, records: undefined };
  });
}

/** A server's records, with what it takes to lose the last save, or all that a lying disk has cached. */
class Disk {
  records = new Map();
  lies = false;
  #honest = null;
  #undo = [];

  write(records) {
    if (this.lies) this.#honest ??= new Map(this.records);
    else [this.#honest, this.#undo] = [null, []];
    for (const { key, value } of records) {
      if (!this.lies) this.#undo.push({ key, value: this.records.get(key) ?? null });
      this.#put(key, value);
    }
  }

  restart(how) {
    [this.records, this.#honest] = [this.#honest ?? this.records, null];
    if (how === 'kept' || how === 'new') return;
    const lost = this.#undo.slice(how === 'last-torn' ? Math.floor(this.#undo.length / 2) : 0);
    for (const { key, value } of lost.toReversed()) this.#put(key, value);
    if (how === 'last-torn' && lost.length > 0) this.records.delete(lost[0].key);
    if (how === 'erased') this.records.clear();
    this.#undo = [];
  }

  #put(key, value) {
    if (value === null) this.records.delete(key);
    else this.records.set(key, value);
  }
}

/** Returns each entry that a server gave up, with the event at which it did, and `how`. */
export function discardsIn(protocol, events) {
  const [winners, disks, outvoted, found] = [winnersIn(protocol, events), {}, new Set(), []];
  for (const { type, node, seq, records, fault, settings, disk: state, to } of withSyncedRecords(events)) {
    if (type === 'removed') delete disks[node];
    const disk = (disks[node] ??= new Disk());
    const add = (key, entry, how) => outvoted.has(entry) || found.push({ node, seq, slot: slotOf({ key }), how });
    const hasLost = (key, entry) => winners.get(slotOf({ key })) !== nameOf(entry);
    if (type === 'fault' && fault === 'lying-disk') disk.lies = settings.lies === 'yes';
    if (type === 'start') disk.restart(state);
    // In Multi-Paxos, a vote stays on the disk of a server that has applied another value.
    if (type === 'apply' && protocol === 'multipaxos')
      for (const [key, entry] of disk.records)
        if (slotOf({ key }) > 0 && slotOf({ key }) <= to && hasLost(key, entry)) {
          add(key, entry, 'outvoted');
          outvoted.add(entry);
        }
    if (records === undefined) continue;
    const before = new Map(records.filter(slotOf).map(({ key }) => [key, disk.records.get(key)]));
    disk.write(records);
    if (type === 'given') disk.write([]);
    for (const [key, entry] of before) {
      const now = disk.records.get(key);
      if (entry === undefined) continue;
      if (now !== undefined) {
        if (nameOf(now) !== nameOf(entry)) add(key, entry, 'replaced');
      } else if (slotOf({ key }) > (disk.records.get('snapshot')?.upTo ?? 0)) add(key, entry, 'truncated');
      else if (hasLost(key, entry)) add(key, entry, 'under a snapshot');
    }
  }
  return found;
}
