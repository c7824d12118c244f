// Single-decree Paxos with flexible quorums: all but one promise, and two vote.
import { compare, Paxos, run } from './synod-paxos.mjs';

// With --throw, n4 fails when it is asked for a value.
const THROWS = process.argv.includes('--throw');

class Decree extends Paxos {
  start(stored) {
    // A ballot is [round, node number].
    this.round = stored.round ?? 0;
    this.promised = stored.promised ?? [0, 0];
    this.vote = stored.vote ?? null;
    this.ballot = [0, 0];
    this.voters = {};
  }

  quorumSizes() {
    return [this.nodes.length - 1, 2];
  }

  // The proposer

  /** Phase 1a: pick a new ballot, and ask the acceptors to promise it. */
  propose(value) {
    if (THROWS && this.number === 4) throw new RangeError('no ballot is left');
    this.round = Math.max(this.round, this.promised[0]) + 1;
    this.save({ round: this.round }); // No ballot is used twice, even after a crash.
    this.wanted = value;
    this.ballot = [this.round, this.number];
    this.promises = new Map();
    this.broadcast({ type: 'prepare', ballot: this.ballot });
    this.setTimer('retry', 3000 + 3000 * this.random()); // At random, so that a duel ends.
  }

  /** Phase 2a: with a quorum of promises, propose the value of the highest vote reported, or else your own. */
  on_promise({ ballot, vote }, acceptor) {
    if (compare(ballot, this.ballot) !== 0 || this.promises.size === this.quorumSizes()[0]) return;
    this.promises.set(acceptor, vote);
    if (this.promises.size < this.quorumSizes()[0]) return;
    const [highest] = [...this.promises.values()].filter(Boolean).sort((a, b) => compare(b.ballot, a.ballot));
    this.broadcast({ type: 'accept', ballot, value: highest ? highest.value : this.wanted });
  }

  on_nack({ promised }) {
    this.round = Math.max(this.round, promised[0]);
  }

  timer_retry() {
    this.propose(this.wanted);
  }

  // The acceptor

  /** Phase 1b: promise to refuse lower ballots, and report the last vote. */
  on_prepare({ ballot }, proposer) {
    if (compare(ballot, this.promised) < 0) return this.refuse(ballot, proposer);
    this.promised = ballot;
    this.save({ promised: this.promised });
    this.send(proposer, { type: 'promise', ballot, vote: this.vote });
  }

  /** Phase 2b: vote, unless a higher ballot has the promise, and tell the learners. */
  on_accept({ ballot, value }, proposer) {
    if (compare(ballot, this.promised) < 0) return this.refuse(ballot, proposer);
    this.promised = ballot;
    this.vote = { ballot, value };
    this.save({ promised: this.promised, vote: this.vote });
    this.broadcast({ type: 'accepted', ballot, value });
  }

  refuse(ballot, proposer) {
    this.send(proposer, { type: 'nack', ballot, promised: this.promised });
  }

  // The learner

  /** A value is chosen once a quorum has voted for it in one ballot. */
  on_accepted({ ballot, value }, acceptor) {
    const voters = (this.voters[String(ballot)] ??= new Set()).add(acceptor);
    if (voters.size !== this.quorumSizes()[1]) return;
    this.cancelTimer('retry');
    this.learn(value);
  }
}

run(Decree);
