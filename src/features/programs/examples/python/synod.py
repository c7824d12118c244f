"""Connects a node to Synod (lock-step, version 1) or to Maelstrom. Extend Node, and pass your class to run().

For runs that replay exactly, keep all state in the instance, use only self.now and self.random,
and sort a set before you loop over it: its order differs between processes.
"""
import collections
import importlib.machinery
import json
import os
import random
import sys
import threading
import time
import types

_network = sys.stdout
_lock = threading.Lock()  # Under Maelstrom, timers fire on threads of their own.
_NO_ASYNCIO = (
    "asyncio cannot run in Synod: start a task with self.spawn(call), await self.sleep(ms) or call self.set_timer "
    "for a delay, and await self.future() in place of an event, a lock or a queue"
)


class Future:
    """A result that one handler awaits and another gives, such as a reply. Node.future() makes one."""

    def __init__(self, node, timer):
        self._node, self._timer, self._waiting, self._results = node, timer, [], []

    def done(self):
        return bool(self._results)

    def set_result(self, result=None):
        """Only the first result counts, so a repeated reply or a late timeout does no harm."""
        if not self._results:
            self._results.append(result)
            self._node._resumable.extend(self._waiting)
            if self._node._sleepers.pop(self._timer, None):
                self._node.cancel_timer(self._timer)

    def __await__(self):
        if not self._results:
            yield self
        return self._results[0]


class Node:
    """Messages of type "read" go to on_read(body, sender), and the timer "retry" goes to timer_retry().

    A handler may be async. It may await sleep(), a future() and other async functions, but nothing of asyncio.
    """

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
        self._resumable = collections.deque()  # The async handlers that can continue, in order.
        self._sleepers, self._sleeps = {}, 0

    def start(self, stored):
        """Called at every start, with the records that were saved before it."""

    def quorum_sizes(self):
        """For a Paxos whose quorums are not majorities: return how many promises and how many votes it needs."""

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

    def future(self, timeout=None):
        """Returns a Future to await. After the timeout, in milliseconds, its result is None."""
        self._sleeps += 1
        future = Future(self, f"sleep {self._sleeps}")
        if timeout is not None:
            self._sleepers[future._timer] = future
            self.set_timer(future._timer, timeout)
        return future

    def sleep(self, after):
        """Await this to continue after so many milliseconds. Other handlers run meanwhile."""
        return self.future(after)

    def spawn(self, call):
        """Runs the call of an async function without waiting for it. It begins in this step."""
        if isinstance(call, types.CoroutineType):
            self._resumable.append(call)

    def _continue_handlers(self):
        while self._resumable:
            call = self._resumable.popleft()
            try:
                awaited = call.send(None)
                while not isinstance(awaited, Future):
                    awaited = call.throw(RuntimeError("no running event loop"))
            except StopIteration:
                continue
            except RuntimeError as error:
                if "event loop" in str(error):
                    error.args = (_NO_ASYNCIO,)
                raise
            awaited._waiting.append(call)

    def _fire(self, name):
        with _lock:
            if self._timers.get(name) is threading.current_thread():
                self.receive({"src": "synod", "body": {"type": "timer", "name": name}})

    def receive(self, message):
        body, sender = message["body"], message["src"]
        self.now = message.get("now", self.now) if self._lockstep else time.monotonic() * 1000
        if sender == "synod" and body.get("name") in self._sleepers:
            self._timers.pop(body["name"], None)
            self._sleepers.pop(body["name"]).set_result()
        else:
            self.spawn(self._dispatch(body, sender))
        self._continue_handlers()
        # In lock-step, every input gets exactly one line in return.
        for line in ["[" + ",".join(self._outbox) + "]"] if self._lockstep else self._outbox:
            _network.write(line + "\n")
        _network.flush()
        self._outbox.clear()

    def _dispatch(self, body, sender):
        if sender == "synod" and body["type"] == "timer":
            return getattr(self, "timer_" + body["name"])()
        return getattr(self, "on_" + body["type"])(body, sender)

    def on_init(self, body, sender):
        traits = {name: getattr(self, name) for name in ("workload", "instances", "register")}
        traits = {name: value for name, value in traits.items() if isinstance(value, (str, int))}
        if self.quorum_sizes():
            phase1, phase2 = self.quorum_sizes()
            traits["quorum_sizes"] = {"phase1": phase1, "phase2": phase2}
        # Every init makes a new instance, so Synod may reset this process instead of starting another.
        self.reply(sender, body, {"type": "init_ok", "reset": True, **traits} if self._lockstep else {"type": "init_ok"})
        self.spawn(self.start(body.get("lockstep", {}).get("stored", {})))


def _refuse_asyncio(*_, **__):
    """Ends the process at once. A handler could catch an exception, and its task would be lost without a word."""
    import traceback

    print("Traceback (most recent call last):", file=sys.stderr)
    traceback.print_stack(sys._getframe(1))
    print("RuntimeError: " + _NO_ASYNCIO, file=sys.stderr, flush=True)
    os._exit(1)


class _AsyncioGuard:
    """Nobody runs an event loop here, so each use of asyncio is refused. A library may still import it."""

    def install(self):
        asyncio = sys.modules.get("asyncio")
        if asyncio is None:  # Importing it here would slow every start.
            return sys.meta_path.insert(0, self)
        for name in ("BaseEventLoop", "Event", "Lock", "Condition", "Semaphore", "Queue"):
            getattr(asyncio, name).__init__ = _refuse_asyncio
        for name in ("call_soon", "call_soon_threadsafe", "call_at", "create_task", "create_future"):
            setattr(asyncio.BaseEventLoop, name, _refuse_asyncio)
        asyncio.run = asyncio.sleep = _refuse_asyncio
        asyncio._set_running_loop(type("NoLoop", (), {"__getattr__": _refuse_asyncio})())

    def find_spec(self, name, *_):
        spec = importlib.machinery.PathFinder.find_spec(name) if name == "asyncio" else None
        if spec:
            execute = spec.loader.exec_module
            spec.loader.exec_module = lambda module: (execute(module), self.install())
        return spec


def run(node_class):
    _AsyncioGuard().install()
    sys.stdout = sys.stderr  # print() goes to the log, which Synod shows by node.
    for line in sys.stdin.buffer:
        message = json.loads(line)
        with _lock:
            if message["body"]["type"] == "init":
                node = node_class(message["body"])
            node.receive(message)
