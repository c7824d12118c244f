"""Shows without Synod that PySyncObj 0.3.11 forgets its term and vote, so that one term gets two leaders.

Three unmodified servers talk over loopback, each with a journal and a dump file.
"""
import socket
import sys
import tempfile
import time

from pysyncobj import SyncObj, SyncObjConf

CANDIDATE_TIMEOUT_S = 4
VOTER_TIMEOUT_S = 1000
PATIENCE_S = 60


def free_addresses(names):
    sockets = {name: socket.create_server(("127.0.0.1", 0)) for name in names}
    found = {name: "%s:%d" % one.getsockname() for name, one in sockets.items()}
    for one in sockets.values():
        one.close()
    return found


def start(name, timeout):
    conf = SyncObjConf(
        autoTick=False,
        journalFile=f"{folder}/{name}.journal",
        fullDumpFile=f"{folder}/{name}.dump",
        raftMinTimeout=timeout,
        raftMaxTimeout=timeout + 0.1,
        connectionTimeout=2 * VOTER_TIMEOUT_S,
        connectionRetryTime=0.1,
    )
    return SyncObj(addresses[name], [addresses[other] for other in addresses if other != name], conf)


def elect(name, voter):
    """Runs a candidate until it leads, and stops it before the voter has read its first entry."""
    candidate = start(name, CANDIDATE_TIMEOUT_S)
    deadline = time.monotonic() + PATIENCE_S
    while not candidate._isLeader():
        if time.monotonic() > deadline:
            sys.exit(f"{name} was not elected")
        voter.doTick(0.01)
        candidate.doTick(0.01)
    print(f"{name} leads term {candidate.raftCurrentTerm}")
    candidate.destroy()


addresses = free_addresses(["a", "b", "voter"])
with tempfile.TemporaryDirectory() as folder:
    voter = start("voter", VOTER_TIMEOUT_S)
    elect("a", voter)
    before = voter.raftCurrentTerm
    voter.destroy()
    voter = start("voter", VOTER_TIMEOUT_S)
    voter.doTick()
    print(f"the voter stopped in term {before}, and restarted in term {voter.raftCurrentTerm}")
    elect("b", voter)
    voter.destroy()
