"""Connects a node to Synod (lock-step, version 1) or to Maelstrom. Extend Node, and pass your class to run().

For runs that replay exactly, keep all state in the instance, take time and randomness only from it,
and sort a set before you loop over it: its order differs between processes.
"""
import json
import random
import sys
import threading
import time

_network = sys.stdout
_lock = threading.Lock()  # Under Maelstrom, timers fire on threads of their own.


class Node:
    """Messages of type "read" go to on_read(body, sender), and the timer "retry" goes to timer_retry()."""

    # What init_ok tells Synod of a Paxos: "propose" if it decides values, 1 if only one, True if it is a register.
    workload = instances = register = None

    def __init__(self, init):
        offer = init.get("lockstep", {})
        self.id = init["node_id"]
        self.nodes = init["node_ids"]
        self.peers = [node for node in self.nodes if node != self.id]
        self.majority = len(self.nodes) // 2 + 1
        self.random = random.Random(offer.get("seed"))
        self.now = offer.get("now")  # Milliseconds on this node's clock.
        self._lockstep = offer.get("version") == 1
        self._outbox = []
        self._timers = {}

    def start(self, stored):
        """Called at every start, with the records that were saved before it."""

    def send(self, dest, body, paxos=None):
        """paxos is a list of labels, which say what the message means in Paxos."""
        labels = {"paxos": paxos} if paxos and self._lockstep else {}
        if self._lockstep or dest != "synod":
            self._outbox.append(json.dumps({"src": self.id, "dest": dest, "body": body, **labels}))

    def label(self, *labels):
        """Labels what this node does as its own acceptor, without a message."""
        self.send("synod", {"type": "label"}, labels)

    def reply(self, dest, request, body):
        self.send(dest, {**body, "in_reply_to": request["msg_id"]})

    def save(self, records):
        """The records are on disk before any later message leaves; None deletes one. Maelstrom stores nothing."""
        self.send("synod", {"type": "save", "records": records})

    def report(self, fields):
        """Tells Synod any of: protocol, role, term, commit, and log with the index that it starts "from"."""
        self.send("synod", {"type": "report", **fields})

    def set_timer(self, name, after):
        """Fires once, after so many milliseconds. Replaces a timer of the same name."""
        self.send("synod", {"type": "set_timer", "name": name, "after": after})
        if not self._lockstep:
            timer = self._timers[name] = threading.Timer(after / 1000, self._fire, [name])
            timer.daemon = True
            timer.start()

    def cancel_timer(self, name):
        self.send("synod", {"type": "cancel_timer", "name": name})
        self._timers.pop(name, None)

    def _fire(self, name):
        with _lock:
            if self._timers.get(name) is threading.current_thread():
                self.receive({"src": "synod", "body": {"type": "timer", "name": name}})

    def receive(self, message):
        body, sender = message["body"], message["src"]
        self.now = message.get("now", self.now) if self._lockstep else time.monotonic() * 1000
        self._dispatch(body, sender)
        # In lock-step, every input gets exactly one line in return.
        for line in ["[" + ",".join(self._outbox) + "]"] if self._lockstep else self._outbox:
            _network.write(line + "\n")
        _network.flush()
        self._outbox.clear()

    def _dispatch(self, body, sender):
        if sender == "synod" and body["type"] == "timer":
            getattr(self, "timer_" + body["name"])()
        else:
            getattr(self, "on_" + body["type"])(body, sender)

    def on_init(self, body, sender):
        traits = {name: getattr(self, name) for name in ("workload", "instances", "register")}
        traits = {name: value for name, value in traits.items() if isinstance(value, (str, int))}
        # Every init makes a new instance, so Synod may reset this process instead of starting another.
        self.reply(sender, body, {"type": "init_ok", "reset": True, **traits} if self._lockstep else {"type": "init_ok"})
        self.start(body.get("lockstep", {}).get("stored", {}))


def run(node_class):
    sys.stdout = sys.stderr  # print() goes to the log, which Synod shows by node.
    for line in sys.stdin.buffer:
        message = json.loads(line)
        with _lock:
            if message["body"]["type"] == "init":
                node = node_class(message["body"])
            node.receive(message)
