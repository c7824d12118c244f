"""A register per key on Paxos, without a leader or a log (the variant known as CASPaxos).

Every request runs both phases. Phase 1 learns the register's latest state from a majority.
The proposer applies the request to that state, and phase 2 has a majority accept the result.
"""
import sys

from synod import Node, run

# With --bug, a proposer builds on the first promise instead of the one with the highest accepted ballot.
BUG = "--bug" in sys.argv

RETRY_MS = 200
BACKOFF_MS = 50
GIVE_UP_MS = 1000

# A ballot is [round, node]: lists compare element by element.
NO_BALLOT = [0, ""]
EMPTY = {"promised": NO_BALLOT, "accepted": NO_BALLOT, "state": {"value": None, "applied": {}}}


class Paxos(Node):
    register = True  # Tells Synod that a ballot may change the value.

    def start(self, stored):
        self.round = stored.pop("round", 0)
        self.registers = stored
        self.queue = []  # Requests of clients. The first one is being proposed.
        self.ballot = None

    def tell(self, node, body):
        """Every node is both proposer and acceptor, and needs no network to talk to itself."""
        if node == self.id:
            self.label(label_of(body))
            getattr(self, "on_" + body["type"])(body, node)
        else:
            self.send(node, body, paxos=[label_of(body)])

    # The acceptor

    def update(self, body, proposer, changes):
        """Promises the ballot and saves the changes. Returns the register, or None after a higher promise."""
        key, ballot = body["key"], body["ballot"]
        self.round = max(self.round, ballot[0])
        register = self.registers.get(key, EMPTY)
        if ballot < register["promised"]:
            self.tell(proposer, {"type": "nack", "key": key, "ballot": ballot, "promised": register["promised"]})
            return None
        register = self.registers[key] = {**register, "promised": ballot, **changes}
        self.save({key: register})
        return register

    def on_prepare(self, body, proposer):
        register = self.update(body, proposer, {})
        if register:
            vote = {"accepted": register["accepted"], "state": register["state"]}
            self.tell(proposer, {"type": "promise", "key": body["key"], "ballot": body["ballot"], **vote})

    def on_accept(self, body, proposer):
        if self.update(body, proposer, {"accepted": body["ballot"], "state": body["state"]}):
            self.tell(proposer, {"type": "accepted", "key": body["key"], "ballot": body["ballot"]})

    # The proposer

    def request(self, request, client):
        self.queue.append({**request, "client": client, "deadline": self.now + GIVE_UP_MS})
        if len(self.queue) == 1:
            self.propose()

    on_read = on_write = on_cas = request

    def propose(self):
        self.queue = [request for request in self.queue if request["deadline"] > self.now]
        if not self.queue:
            self.ballot = None
            self.cancel_timer("retry")
            return
        self.round += 1
        self.save({"round": self.round})  # A ballot must never be used twice, even after a crash.
        self.ballot = [self.round, self.id]
        self.promises = {}
        self.acceptors = set()
        self.start_phase({"type": "prepare"})

    timer_retry = propose

    def start_phase(self, body):
        self.set_timer("retry", self.random.randint(RETRY_MS, 2 * RETRY_MS))
        body = {**body, "key": f"key/{self.queue[0]['key']}", "ballot": self.ballot}
        for node in self.peers + [self.id]:
            self.tell(node, body)

    def on_promise(self, body, acceptor):
        if body["ballot"] != self.ballot or len(self.promises) >= self.majority:
            return
        self.promises[acceptor] = body
        if len(self.promises) < self.majority:
            return
        promises = list(self.promises.values())
        latest = promises[0] if BUG else max(promises, key=lambda promise: promise["accepted"])
        self.proposed = self.apply(self.queue[0], latest["state"])
        self.start_phase({"type": "accept", "state": self.proposed})

    def apply(self, request, state):
        # An earlier attempt may have taken effect unnoticed, so the state holds each proposer's last request.
        request_id = [request["client"], request["msg_id"]]
        if state["applied"].get(self.id, {}).get("id") == request_id:
            return state
        value, result = execute(request, state["value"])
        return {"value": value, "applied": {**state["applied"], self.id: {"id": request_id, "result": result}}}

    def on_accepted(self, body, acceptor):
        if body["ballot"] != self.ballot:
            return
        self.acceptors.add(acceptor)
        if len(self.acceptors) == self.majority:
            request = self.queue.pop(0)
            print(f"key {request['key']} is {self.proposed['value']} in round {self.ballot[0]}")
            self.reply(request["client"], request, self.proposed["applied"][self.id]["result"])
            self.propose()

    def on_nack(self, body, acceptor):
        self.round = max(self.round, body["promised"][0])
        if body["ballot"] == self.ballot:
            # A random pause lets one of two duelling proposers finish.
            self.set_timer("retry", self.random.randint(1, BACKOFF_MS))


def label_of(body):
    """Says what a message means, so that Synod can check the rules of Paxos at every step."""
    label = {"is": body["type"], "instance": body["key"], "ballot": body["ballot"]}
    if body["type"] == "promise" and body["accepted"] != NO_BALLOT:
        label["vote"] = {"ballot": body["accepted"], "value": body["state"]}
    if body["type"] == "accept":
        label["value"] = body["state"]
    return label


def execute(request, value):
    """Applies a read, write or compare-and-set to a value. Returns the new value and the reply."""
    if request["type"] == "write":
        return request["value"], {"type": "write_ok"}
    if value is None:
        return value, {"type": "error", "code": 20, "text": "no such key"}
    if request["type"] == "read":
        return value, {"type": "read_ok", "value": value}
    if value != request["from"]:
        return value, {"type": "error", "code": 22, "text": "the value differs"}
    return request["to"], {"type": "cas_ok"}


if __name__ == "__main__":
    run(Paxos)
