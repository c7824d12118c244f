"""A key-value store on a log of single-decree Paxos instances, without a leader.

--bug=own-value, --bug=promise-not-saved or --bug=accept-keeps-promise plants a classic mistake.
--unlabelled leaves out the labels.
"""
import sys
from pathlib import Path

sys.dont_write_bytecode = True
sys.path.append(str(Path(__file__).resolve().parents[2] / "src/features/programs/examples/python"))
from synod import Node, run

BUG = next((a[6:] for a in sys.argv if a.startswith("--bug=")), "")
LABELLED = "--unlabelled" not in sys.argv
FRESH = {"promised": 0, "voted": 0, "value": None}


class Paxos(Node):
    def start(self, stored):
        self.round = stored.pop("round", 0)
        self.slots = stored  # The acceptor's state, by slot.
        self.chosen, self.applied, self.data, self.done = {}, 0, {}, {}
        self.queue, self.ballot = [], None
        self.report({"protocol": "paxos", "log": [], "commit": 0})

    def send(self, dest, body):
        if not LABELLED or "ballot" not in body:
            return super().send(dest, body)
        vote = {"ballot": body["voted"], "value": body["value"]} if body.get("voted") else None
        super().send(dest, body, paxos=[{**body, "is": body["type"], "instance": body["slot"], "vote": vote}])

    def everyone(self, body):
        for node in self.nodes:
            self.send(node, body)

    # The acceptor
    def keep(self, slot, state):
        self.slots[str(slot)] = state
        if BUG == "promise-not-saved":
            state = {**state, "promised": state["voted"]}
        self.save({str(slot): state})

    def on_prepare(self, body, sender):
        slot, ballot = body["slot"], body["ballot"]
        state = self.slots.get(str(slot), FRESH)
        if slot in self.chosen and sender != self.id:
            return self.send(sender, {"type": "decided", "slot": slot, "value": self.chosen[slot]})
        if ballot > state["promised"]:
            self.keep(slot, {**state, "promised": ballot})
            self.send(sender, {"type": "promise", "slot": slot, "ballot": ballot, "voted": state["voted"], "value": state["value"]})
        else:
            self.send(sender, {"type": "nack", "slot": slot, "ballot": ballot, "promised": state["promised"]})

    def on_accept(self, body, sender):
        slot, ballot = body["slot"], body["ballot"]
        state = self.slots.get(str(slot), FRESH)
        if ballot >= state["promised"]:
            promised = state["promised"] if BUG == "accept-keeps-promise" else max(ballot, state["promised"])
            self.keep(slot, {"promised": promised, "voted": ballot, "value": body["value"]})
            self.send(sender, {"type": "accepted", "slot": slot, "ballot": ballot})
        else:
            self.send(sender, {"type": "nack", "slot": slot, "ballot": ballot, "promised": state["promised"]})

    # The proposer
    def request(self, request, client):
        self.queue.append(({**request, "client": client}, self.now + 1000))
        if self.ballot is None:
            self.propose()

    on_read = on_write = on_cas = request

    def propose(self):
        self.queue = [(op, end) for op, end in self.queue if end > self.now and op["msg_id"] > self.done.get(op["client"], -1)]
        self.ballot = None
        if not self.queue:
            return self.cancel_timer("retry")
        self.round += 1
        self.save({"round": self.round})
        self.ballot = 100 * self.round + self.nodes.index(self.id) + 1
        self.slot, self.promises, self.votes = self.applied + 1, [], set()
        self.everyone({"type": "prepare", "slot": self.slot, "ballot": self.ballot})
        self.set_timer("retry", self.random.randint(100, 200))

    timer_retry = propose

    def current(self, body):
        return self.ballot is not None and body["slot"] == self.slot and body["ballot"] == self.ballot

    def on_promise(self, body, sender):
        if not self.current(body) or len(self.promises) >= self.majority:
            return
        if any(p["from"] == sender for p in self.promises):
            return
        self.promises.append({**body, "from": sender})
        if len(self.promises) == self.majority:
            votes = [p for p in self.promises if p["voted"]]
            if BUG == "own-value" or not votes:
                self.proposal = self.queue[0][0]
            else:
                self.proposal = max(votes, key=lambda p: p["voted"])["value"]
            self.everyone({"type": "accept", "slot": self.slot, "ballot": self.ballot, "value": self.proposal})

    def on_accepted(self, body, sender):
        if self.current(body) and len(self.promises) == self.majority and sender not in self.votes:
            self.votes.add(sender)
            if len(self.votes) == self.majority:
                self.everyone({"type": "decided", "slot": self.slot, "value": self.proposal})

    def on_nack(self, body, sender):
        self.round = max(self.round, body["promised"] // 100)
        if self.current(body):
            self.set_timer("retry", self.random.randint(5, 50))

    # The learner
    def on_decided(self, body, sender):
        if LABELLED:
            self.report({"learned": {"instance": body["slot"], "value": body["value"]}})
        self.chosen.setdefault(body["slot"], body["value"])
        while self.applied + 1 in self.chosen:
            self.applied += 1
            op = self.chosen[self.applied]
            text = " ".join(str(op[k]) for k in ("type", "key", "from", "to", "value", "client", "msg_id") if k in op)
            self.report({"from": self.applied, "log": [{"value": text}], "commit": self.applied})
            if op["msg_id"] > self.done.get(op["client"], -1):
                self.done[op["client"]] = op["msg_id"]
                answer = self.execute(op)
                if any(op == mine for mine, _ in self.queue):
                    self.reply(op["client"], op, answer)
        if self.ballot is not None and self.slot <= self.applied:
            self.propose()

    def execute(self, op):
        key = op["key"]
        if op["type"] == "write":
            self.data[key] = op["value"]
            return {"type": "write_ok"}
        if key not in self.data:
            return {"type": "error", "code": 20}
        if op["type"] == "read":
            return {"type": "read_ok", "value": self.data[key]}
        if self.data[key] != op["from"]:
            return {"type": "error", "code": 22}
        self.data[key] = op["to"]
        return {"type": "cas_ok"}


run(Paxos)
