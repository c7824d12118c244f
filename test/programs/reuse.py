"""A Paxos register per key. After a success, the proposer skips phase 1: its accept also prepared its next ballot.

The bug: if phase 2 times out, the proposer keeps that ballot, and sends another value in it. --correct drops the ballot.
"""
import sys
from pathlib import Path

sys.dont_write_bytecode = True
sys.path.append(str(Path(__file__).resolve().parents[2] / "src/features/programs/examples/python"))
from synod import Node, run

CORRECT = "--correct" in sys.argv
EMPTY = {"promised": [0, ""], "voted": [0, ""], "value": None}


class Register(Node):
    register = True

    def start(self, stored):
        self.name = f"{self.id}/{stored.get('starts', 0)}"
        self.save({"starts": stored.get("starts", 0) + 1})
        self.registers, self.round, self.prepared, self.queue, self.attempt = stored, 0, {}, [], 0

    def on_prepare(self, body, sender):
        old = self.registers.get(body["key"], EMPTY)
        self.answer(body, sender, body["ballot"] > old["promised"], {**old, "promised": body["ballot"]}, "promise")

    def on_accept(self, body, sender):
        (number, name), old = body["ballot"], self.registers.get(body["key"], EMPTY)
        new = {"promised": [number + 1, name], "voted": body["ballot"], "value": body["value"]}
        self.answer(body, sender, body["ballot"] >= old["promised"], new, "accepted")

    def answer(self, body, sender, agreed, new, kind):
        if agreed:
            self.registers[body["key"]] = new
            self.save({body["key"]: new})
        kind, vote = kind if agreed else "nack", {"ballot": new["voted"], "value": new["value"]}
        labels = [{"is": kind, "instance": body["key"], "ballot": body["ballot"], "vote": vote}]
        if kind == "accepted":
            labels.append({**labels[0], "is": "promise", "ballot": new["promised"]})
        self.send(sender, {"type": kind, "attempt": body["attempt"], **self.registers[body["key"]]}, paxos=labels)

    def request(self, request, client):
        self.queue.append({**request, "client": client, "tries": 0})
        if len(self.queue) == 1:
            self.begin()

    on_read = on_write = on_cas = request

    def begin(self):
        self.attempt += 1
        self.cancel_timer("wait")
        if not self.queue:
            return
        self.key = f"key {self.queue[0]['key']}"
        if self.key in self.prepared:
            return self.propose(*self.prepared[self.key])
        self.round += 1
        self.phase("prepare", [self.round, self.name])

    def phase(self, kind, ballot, **more):
        self.attempt += 1
        self.kind, self.ballot, self.yes, self.no = kind, ballot, {}, set()
        self.set_timer("wait", 200)
        body = {"type": kind, "key": self.key, "ballot": ballot, "attempt": [self.name, self.attempt], **more}
        for node in self.nodes:
            self.send(node, body, paxos=[{"is": kind, "instance": self.key, "ballot": ballot, **more}])

    def propose(self, ballot, value):
        op = self.queue[0]
        if op["type"] == "write":
            self.value, self.result = op["value"], {"type": "write_ok"}
        elif value is None or (op["type"] == "cas" and value != op["from"]):
            self.value, self.result = value, {"type": "error", "code": 20 if value is None else 22}
        elif op["type"] == "cas":
            self.value, self.result = op["to"], {"type": "cas_ok"}
        else:
            self.value, self.result = value, {"type": "read_ok", "value": value}
        self.prepared[self.key] = (ballot, value)
        self.phase("accept", ballot, value=self.value)

    def on_promise(self, body, sender):
        if body["attempt"] == [self.name, self.attempt]:
            self.yes[sender] = body
            if len(self.yes) == self.majority and self.kind == "prepare":
                self.propose(self.ballot, max(self.yes.values(), key=lambda p: p["voted"])["value"])
            elif len(self.yes) == self.majority:
                self.round = max(self.round, self.ballot[0] + 1)
                self.prepared[self.key] = ([self.ballot[0] + 1, self.name], self.value)
                self.finish(self.result)

    on_accepted = on_promise

    def on_nack(self, body, sender):
        self.round = max(self.round, body["promised"][0])
        if body["attempt"] == [self.name, self.attempt]:
            self.prepared.pop(self.key, None)
            self.no.add(sender)
            if len(self.no) == self.majority:
                self.timer_wait()

    def timer_wait(self):
        if CORRECT:
            self.prepared.pop(self.key, None)
        op = self.queue[0]
        op["tries"] += 1
        if op["tries"] == 3 or (self.kind == "accept" and op["type"] != "read"):
            return self.finish({"type": "error", "code": 13})  # It may have taken effect.
        self.begin()

    def finish(self, result):
        op = self.queue.pop(0)
        self.reply(op["client"], op, result)
        self.begin()


run(Register)
