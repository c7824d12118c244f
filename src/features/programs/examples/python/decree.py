"""Single-decree Paxos, after section 2 of Lamport's "Paxos Made Simple". Every node has all three roles."""
import sys

from synod_paxos import Paxos, run

# With --bug, a proposer ignores the votes that the promises report.
BUG = "--bug" in sys.argv


class Decree(Paxos):
    def start(self, stored):
        # A ballot is [round, node number]. Lists compare element by element.
        self.round = stored.get("round", 0)
        self.promised = stored.get("promised", [0, 0])
        self.vote = stored.get("vote")
        self.ballot = None
        self.voters = {}

    # The proposer

    def propose(self, value):
        """Phase 1a: pick a new ballot, and ask the acceptors to promise it."""
        self.round = max(self.round, self.promised[0]) + 1
        self.save({"round": self.round})  # No ballot is used twice, even after a crash.
        self.wanted, self.ballot, self.promises = value, [self.round, self.number], {}
        self.broadcast({"type": "prepare", "ballot": self.ballot})
        self.set_timer("retry", self.random.randint(3000, 6000))  # At random, so that a duel ends.

    def on_promise(self, body, acceptor):
        """Phase 2a: with a majority of promises, propose the value of the highest vote reported, or else your own."""
        if body["ballot"] != self.ballot or len(self.promises) == self.majority:
            return
        self.promises[acceptor] = body["vote"]
        if len(self.promises) == self.majority:
            votes = [vote for vote in self.promises.values() if vote and not BUG]
            value = max(votes, key=lambda vote: vote["ballot"])["value"] if votes else self.wanted
            self.broadcast({"type": "accept", "ballot": self.ballot, "value": value})

    def on_nack(self, body, acceptor):
        self.round = max(self.round, body["promised"][0])

    def timer_retry(self):
        self.propose(self.wanted)

    # The acceptor

    def on_prepare(self, body, proposer):
        """Phase 1b: promise to refuse lower ballots, and report the last vote."""
        if body["ballot"] < self.promised:
            return self.refuse(body, proposer)
        self.promised = body["ballot"]
        self.save({"promised": self.promised})
        self.send(proposer, {"type": "promise", "ballot": self.promised, "vote": self.vote})

    def on_accept(self, body, proposer):
        """Phase 2b: vote, unless a higher ballot has the promise, and tell the learners."""
        if body["ballot"] < self.promised:
            return self.refuse(body, proposer)
        self.promised = body["ballot"]
        self.vote = {"ballot": body["ballot"], "value": body["value"]}
        self.save({"promised": self.promised, "vote": self.vote})
        self.broadcast({"type": "accepted", **self.vote})

    def refuse(self, body, proposer):
        self.send(proposer, {"type": "nack", "ballot": body["ballot"], "promised": self.promised})

    # The learner

    def on_accepted(self, body, acceptor):
        """A value is chosen once a majority has voted for it in one ballot."""
        voters = self.voters.setdefault(str(body["ballot"]), set())
        voters.add(acceptor)
        if len(voters) == self.majority:
            self.cancel_timer("retry")
            self.learn(body["value"])


if __name__ == "__main__":
    run(Decree)
