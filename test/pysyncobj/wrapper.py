"""A key-value store on PySyncObj, as a lock-step program. It needs synod.py beside it.

The library keeps its own journal files. Whatever it writes there is saved before the step's messages leave.
With --store-term, the wrapper also saves the term and the vote, which version 0.3.11 does not.
"""
import base64
import json
import pathlib
import pickle
import shutil
import sys
import tempfile
import zlib

from pysyncobj import FAIL_REASON, SyncObj, SyncObjConf, replicated, syncobj
from pysyncobj.node import Node as LibraryNode
from pysyncobj.transport import Transport
from synod import Node, run

STORES_TERM = "--store-term" in sys.argv
TICK_MS = 50
ROLES = ["follower", "candidate", "leader"]
FOLDER = pathlib.Path(tempfile.mkdtemp(dir=".")).resolve()


class Store(SyncObj):
    def __init__(self, *args, **options):
        super().__init__(*args, **options)
        self.data = {}

    @replicated
    def execute(self, text):
        """Reads go through the log too, because the library's local reads may be stale."""
        request = json.loads(text)
        kind, key = request["type"], request["key"]
        if kind != "write" and key not in self.data:
            return {"type": "error", "code": 20}
        if kind == "read":
            return {"type": "read_ok", "value": self.data[key]}
        if kind == "cas" and self.data[key] != request["from"]:
            return {"type": "error", "code": 22}
        self.data[key] = request["to" if kind == "cas" else "value"]
        return {"type": kind + "_ok"}


class Peer(LibraryNode):
    def __hash__(self):
        # The library loops over sets of peers, and the hash of a string differs between processes.
        return int(self.id[1:])


class Outbox(Transport):
    def __init__(self):
        super().__init__(None, None, [])
        self.messages = []

    def send(self, node, message):
        self.messages.append((node.id, message))
        return True


class Server(Node):
    def start(self, stored):
        syncobj.monotonicTime = lambda: self.now / 1000
        syncobj.random = self.random
        shutil.rmtree(FOLDER, ignore_errors=True)
        FOLDER.mkdir(parents=True)
        for name, text in stored.get("files", {}).items():
            (FOLDER / name).write_bytes(zlib.decompress(base64.b64decode(text)))
        # Snapshots are off, because the library stamps them with the real time.
        conf = SyncObjConf(
            autoTick=False, journalFile=str(FOLDER / "journal"), logCompactionMinEntries=10**9, logCompactionMinTime=10**9
        )
        self.outbox = Outbox()
        self.store = Store(self.id, self.peers, conf, nodeClass=Peer, transport=self.outbox)
        if "term" in stored:
            self.store._SyncObj__raftCurrentTerm, self.store._SyncObj__votedForNodeId = stored["term"]
        for peer in self.peers:
            self.outbox._onNodeConnected(Peer(peer))
        self.saved, self.reported, self.replies = stored, [], []
        self.report({"protocol": "raft"})
        self.timer_tick()

    def timer_tick(self):
        self.set_timer("tick", TICK_MS)
        self.step()

    def from_client(self, request, client):
        def done(result, error):
            # After any failure, the request may still take effect.
            reply = result if error == FAIL_REASON.SUCCESS else {"type": "error", "code": 13}
            self.replies.append((client, request, reply))

        self.store.execute(json.dumps(request), callback=done)
        self.step()

    def from_peer(self, body, sender):
        self.outbox._onMessageReceived(Peer(sender), with_commands(body, base64.b64decode))
        self.step()

    on_read = on_write = on_cas = from_client
    on_request_vote = on_response_vote = on_append_entries = on_next_node_idx = from_peer
    on_apply_command = on_apply_command_response = from_peer

    def step(self):
        self.store.doTick()
        self.save_changes()
        self.report_changes()
        for dest, message in self.outbox.messages:
            self.send(dest, with_commands(message, to_text))
        for reply in self.replies:
            self.reply(*reply)
        self.outbox.messages, self.replies = [], []

    def save_changes(self):
        records = {"files": {path.name: to_text(zlib.compress(path.read_bytes())) for path in sorted(FOLDER.iterdir())}}
        if STORES_TERM:
            records["term"] = [self.store.raftCurrentTerm, self.store._SyncObj__votedForNodeId]
        if records != self.saved:
            self.save(records)
            self.saved = records

    def report_changes(self):
        status, log = self.store.getStatus(), self.store._SyncObj__raftLog[:]
        kept = len(self.reported) if log[: len(self.reported)] == self.reported else 0
        self.reported = log
        self.report({
            "role": ROLES[status["state"]],
            "term": status["raft_term"],
            "from": kept + 1,
            "log": [{"term": term, "value": shown(command)} for command, _, term in log[kept:]],
            "commit": status["commit_idx"],
        })


def to_text(data):
    return base64.b64encode(data).decode()


def with_commands(message, convert):
    """Converts the commands in a message, which are its only binary fields."""
    if "command" in message:
        return {**message, "command": convert(message["command"])}
    if "entries" in message:
        return {**message, "entries": [(convert(command), *place) for command, *place in message["entries"]]}
    return message


def shown(command):
    """A command is a byte for its kind, and then the pickled method and arguments, if any."""
    return json.loads(pickle.loads(command[1:])[1][0]) if command[1:] else "no-op"


run(Server)
