"""Single-decree Paxos: every server proposes its own name. With --bug, a proposer ignores the votes reported to it."""
import sys
from pathlib import Path

sys.dont_write_bytecode = True
sys.path.append(str(Path(__file__).resolve().parents[2] / "src/features/programs/examples/python"))
from synod import Node, run

BUG = "--bug" in sys.argv


class Paxos(Node):
    def start(self, stored):
        self.promised = stored.get("promised", 0)
        self.voted = stored.get("voted", 0)
        self.value = stored.get("value")
        self.round = stored.get("round", 0)
        self.ballot = self.decided = None
        self.report({"protocol": "paxos", "log": [], "commit": 0})
        self.set_timer("propose", self.random.randint(100, 400))

    def everyone(self, body):
        for node in self.nodes:
            self.send(node, body)

    def timer_propose(self):
        self.round += 1
        self.save({"round": self.round})
        self.ballot = 10 * self.round + self.nodes.index(self.id) + 1
        self.promises, self.votes = {}, set()
        self.everyone({"type": "prepare", "ballot": self.ballot})
        self.set_timer("propose", self.random.randint(300, 600))

    def on_prepare(self, body, sender):
        if body["ballot"] > self.promised:
            self.promised = body["ballot"]
            self.save({"promised": self.promised})
            self.send(sender, {"type": "promise", "ballot": self.promised, "voted": self.voted, "value": self.value})

    def on_promise(self, body, sender):
        if body["ballot"] != self.ballot or len(self.promises) >= self.majority:
            return
        self.promises[sender] = body
        if len(self.promises) == self.majority:
            votes = [p for p in self.promises.values() if p["voted"]]
            if BUG or not votes:
                self.proposal = "from " + self.id
            else:
                self.proposal = max(votes, key=lambda p: p["voted"])["value"]
            self.everyone({"type": "accept", "ballot": self.ballot, "value": self.proposal})

    def on_accept(self, body, sender):
        if body["ballot"] >= self.promised:
            self.promised = body["ballot"]
            self.voted, self.value = body["ballot"], body["value"]
            self.save({"promised": self.promised, "voted": self.voted, "value": self.value})
            self.send(sender, {"type": "accepted", "ballot": self.voted})

    def on_accepted(self, body, sender):
        if body["ballot"] == self.ballot:
            self.votes.add(sender)
            if len(self.votes) == self.majority:
                self.everyone({"type": "decided", "value": self.proposal})

    def on_decided(self, body, sender):
        self.decided = body["value"]
        self.cancel_timer("propose")
        print("decided", self.decided)
        self.report({"log": [{"value": self.decided}], "commit": 1})


run(Paxos)
