"""Single-decree Paxos with a classic mistake or a correct variation: --variant=NAME (test/support/programs/paxos-variants.ts).

It knows one instance, or with --instances any number.
"""
import sys
from pathlib import Path

sys.dont_write_bytecode = True
sys.path.append(str(Path(__file__).resolve().parents[2] / "src/features/programs/examples/python"))
from synod_paxos import Paxos, run

VARIANT = next((word[10:] for word in sys.argv if word.startswith("--variant=")), "plain")
NUMBERED = VARIANT in ("ballot-shared", "numbered-from-zero")
# As in the paper, these report the highest vote below the ballot. A proposer's own vote then does not hide its reuse.
KEEPS_VOTES = VARIANT in ("keeps-all-votes", "ballot-reused-after-timeout")


class Variant(Paxos):
    instances = None if "--instances" in sys.argv else 1

    def start(self, stored):
        lost = {"promise-not-saved": "promised", "vote-not-saved": "votes", "ballot-reused-after-restart": "round"}
        stored.pop(lost.get(VARIANT), None)
        self.round, self.votes = stored.get("round", 0), stored.get("votes", [])
        self.promised = stored.get("promised", self.votes[-1]["ballot"] if self.votes else -1 if NUMBERED else [0, ""])
        self.ballot, self.promises, self.voters, self.ahead = None, {}, {}, {}

    def send(self, dest, body):
        if VARIANT == "own-acceptor" and dest == self.id:
            self._server.label({**body, "is": body["type"], "instance": self._instance})
            return getattr(self, "on_" + body["type"])(body, dest)
        for _ in range(2 if VARIANT == "repeats" and body["type"] in ("promise", "accepted") else 1):
            super().send(dest, body)

    def propose(self, value):
        self.wanted = value
        self.next_round(self.round + 1)
        self.prepare()

    def next_round(self, number):
        self.round = number
        self.save({"round": number})
        from_zero = (number - 1) * len(self.nodes) + self.number - 1
        self.ballot = {"ballot-shared": number, "numbered-from-zero": from_zero}.get(VARIANT, [number, self.id])

    def prepare(self):
        self.promises, self.has_proposed = {}, False
        self.set_timer("retry", self.random.randint(3000, 6000))
        for acceptor, promise in list(self.ahead.items()):
            self.on_promise(promise, acceptor)
        if not self.has_proposed:
            self.broadcast({"type": "prepare", "ballot": self.ballot})

    def timer_retry(self):
        # Only a nack makes this proposer take a new ballot.
        if VARIANT == "ballot-reused-after-timeout" and self.round == self.ballot[0]:
            return self.prepare()
        self.propose(self.wanted)

    def on_nack(self, body, acceptor):
        promised = body["promised"]
        number = promised // len(self.nodes) + 1 if VARIANT == "numbered-from-zero" else promised if NUMBERED else promised[0]
        self.round = max(self.round, number + (VARIANT == "ballot-reused-after-timeout"))

    def on_promise(self, body, acceptor):
        if self.ballot is None or self.has_proposed or (body["ballot"] != self.ballot and VARIANT != "old-promises"):
            return
        self.promises[acceptor] = body["vote"]
        if VARIANT == "waits-for-more" and len(self.promises) < len(self.nodes):
            return self.set_timer("enough", 300)
        self.timer_enough()

    def timer_enough(self):
        if self.has_proposed or len(self.promises) < self.majority:
            return
        self.has_proposed = True
        votes = [vote for vote in self.promises.values() if vote and VARIANT != "own-value"]
        if VARIANT != "first-vote":
            votes.sort(key=lambda vote: vote["ballot"], reverse=True)
        if VARIANT == "commonest-vote":
            values = [vote["value"] for vote in votes]
            votes.sort(key=lambda vote: -values.count(vote["value"]))
        self.broadcast({"type": "accept", "ballot": self.ballot, "value": votes[0]["value"] if votes else self.wanted})

    def refuses(self, body, proposer):
        if body["ballot"] < self.promised and VARIANT != "no-nacks":
            self.send(proposer, {"type": "nack", "ballot": body["ballot"], "promised": self.promised})
        return body["ballot"] < self.promised

    def on_prepare(self, body, proposer):
        if self.refuses(body, proposer) or (VARIANT == "vote-without-prepare" and self.random.random() < 0.1):
            return
        votes = [vote for vote in self.votes if not KEEPS_VOTES or vote["ballot"] < body["ballot"]]
        vote = max(votes, key=lambda vote: vote["ballot"], default=None)
        if vote and VARIANT == "reports-promised-ballot":
            vote = {**vote, "ballot": self.promised}
        self.promised = body["ballot"]
        self.save({"promised": self.promised})
        self.send(proposer, {"type": "promise", "ballot": self.promised, "vote": vote})

    def on_accept(self, body, proposer):
        if VARIANT != "promise-not-compared" and self.refuses(body, proposer):
            return
        ballot, vote = body["ballot"], {"ballot": body["ballot"], "value": body["value"]}
        self.votes = (self.votes if KEEPS_VOTES else []) + [vote]
        if VARIANT == "promise-with-vote":
            self.promised = [ballot[0] + 1, ballot[1]]
        elif VARIANT not in ("lower-vote-overwrites", "keeps-all-votes"):
            self.promised = max(self.promised, ballot)
        self.save({"promised": self.promised, "votes": self.votes})
        accepted = {"type": "accepted", "instance": self._instance, **vote}
        if VARIANT == "promise-with-vote":
            promise = {"is": "promise", "instance": self._instance, "ballot": self.promised, "vote": vote}
            self._server.send(proposer, {**accepted, "promise": promise}, [promise, {**accepted, "is": "accepted"}])
        elif VARIANT == "one-learner":
            self.send(proposer, accepted)
        else:
            self.broadcast(accepted)

    def on_accepted(self, body, acceptor):
        if "promise" in body:
            self.ahead[acceptor] = body["promise"]
        voters = self.voters.setdefault(str(body["value" if VARIANT == "votes-added-up" else "ballot"]), set())
        voters.add(acceptor)
        if len(voters) == self.majority and VARIANT in ("one-learner", "promise-with-vote"):
            self.broadcast({"type": "decided", "value": body["value"]})
        elif len(voters) == self.majority:
            self.on_decided(body, acceptor)

    def on_decided(self, body, learner):
        self.cancel_timer("retry")
        self.learn(body["value"])


run(Variant)
