"""Runs one trial on a new, real cluster, and prints its result as JSON. real.ts passes the plan as the only argument.

This part is Python because Node can neither enter a namespace nor set up a TUN device.
"""
import contextlib
import http.client
import json
import os
import pathlib
import random
import signal
import socket
import statistics
import struct
import subprocess
import sys
import threading
from time import monotonic, sleep

from network import CLONE_NEWNS, Network, address, libc, unshare
from systems import SYSTEMS

# All clients share one host, which has the number of Synod's first client.
CLIENTS = 16
DATA = pathlib.Path('/dev/shm')
SLOW_SYNC = DATA / 'slow-sync'
PR_SET_PDEATHSIG = 1
SIGNALS = {'kill': signal.SIGKILL, 'stop': signal.SIGTERM, 'freeze': signal.SIGSTOP}


def start_thread(work, *values):
    threading.Thread(target=work, args=values, daemon=True).start()


def wait_for(what, condition, seconds=90):
    deadline = monotonic() + seconds
    while not condition():
        if monotonic() > deadline:
            raise TimeoutError(f'no {what} within {seconds} s')
        sleep(0.02)


def prepare_server():
    """A server dies with this process, and yields the processor to the relay."""
    libc.prctl(PR_SET_PDEATHSIG, signal.SIGKILL)
    os.nice(5)


class Trial:
    def __init__(self, plan):
        self.plan, self.system = plan, SYSTEMS[plan['system']]
        self.region_of = {host: i for i, region in enumerate(plan['regions']) for host in region['nodes']}
        self.network = Network(self.delay)
        self.processes, self.leaders, self.answers = {}, [], []
        self.servers = range(1, plan['servers'] + 1)
        self.has_slow_disks = any(action == 'disk' for action, *_ in plan['steps'])

    def delay(self, source, target):
        here, there = self.region_of.get(source), self.region_of.get(target)
        distance_us = 0 if here == there else self.plan['regions'][here]['roundTrips'][there] / 2
        return self.plan['delayMs'] / 1e3 + distance_us / 1e6

    def start(self):
        if self.has_slow_disks:
            subprocess.run(['cc', '-pthread', pathlib.Path(__file__).with_name('slow-sync.c'), '-o', SLOW_SYNC], check=True)
        for host in [*self.servers, CLIENTS]:
            self.network.enter_new_host(host)
        start_thread(interrupt_when_orphaned)
        start_thread(self.network.relay)
        for host in reversed(self.servers):
            self.start_server(host)
        wait_for('leader', lambda: self.leaders)
        for _ in range(self.plan['clients']):
            start_thread(self.run_client)
        wait_for('answer', lambda: len(self.answers) >= self.plan['clients'])
        # The random part keeps the fault out of step with the servers' ticks.
        sleep(3 + 2 * random.random())
        if any(process.poll() is not None for process in self.processes.values()):
            raise OSError('a server ended by itself')

    def start_server(self, host):
        folder = DATA / str(host)
        folder.mkdir(0o700, exist_ok=True)
        if host in self.processes:
            self.processes[host].wait()
        wrapper = [SLOW_SYNC, DATA / f'sync-{host}'] if self.has_slow_disks else []
        self.network.enter(host)
        self.processes[host] = subprocess.Popen(
            [*wrapper, *self.system.command(host, self.servers, folder, self.plan['timers'])],
            env={'PATH': os.environ['PATH']}, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, preexec_fn=prepare_server)
        self.network.enter(CLIENTS)
        start_thread(self.read_log, host)

    def stop(self):
        for process in self.processes.values():
            process.kill()
            process.wait()

    def read_log(self, host):
        for line in self.processes[host].stdout:
            if self.system.leader_line in line:
                self.leaders.append((monotonic(), host))

    def run_client(self):
        sleep(random.random() / 2)
        while True:
            leader = address(self.leaders[-1][1]), self.system.port
            with contextlib.suppress(OSError, struct.error, http.client.HTTPException):
                with socket.create_connection(leader, self.plan['clientTimeoutS']) as link:
                    link.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
                    began = monotonic()
                    for _ in self.system.operate(link, lambda: random.random() < self.plan['reads']):
                        self.answers.append((monotonic(), monotonic() - began))
                        sleep(self.plan['pauseMs'] / 1e3)
                        began = monotonic()
            sleep(0.05)

    def isolate(self, island):
        hosts = [*self.servers, CLIENTS]
        self.network.cuts = {(a, b) for a in hosts for b in hosts if (a in island) != (b in island)}

    def strike(self, action, host, sync_ms=0):
        if action in SIGNALS:
            self.processes[host].send_signal(SIGNALS[action])
        elif action == 'start':
            self.start_server(host)
        elif action == 'disk':
            (DATA / f'sync-{host}').write_text(str(sync_ms))
        elif action == 'isolate':
            self.isolate({host})
        elif action == 'region':
            island = set(self.plan['regions'][self.region_of[host]]['nodes'])
            # Cutting the links first keeps the deaths silent, as in a power cut.
            self.isolate(island)
            for server in island - {CLIENTS}:
                self.processes[server].kill()
        else:
            outgoing, incoming = {(host, peer) for peer in self.servers}, {(peer, host) for peer in self.servers}
            self.network.cuts |= {'mute': outgoing, 'deafen': incoming, 'cut': outgoing | incoming}[action]

    def play(self):
        """Plays the steps, and returns when the last one began."""
        leader, last = self.leaders[-1][1], monotonic()
        followers = [host for host in self.servers if host != leader]
        targets = {'leader': [leader], 'follower': followers[:1], 'other': followers[1:2], 'all': self.servers}
        for action, *values in self.plan['steps']:
            last = monotonic()
            if action == 'wait':
                sleep(*values)
            elif action == 'heal':
                self.network.cuts = set()
            else:
                for host in targets[values[0]]:
                    self.strike(action, host, *values[1:])
        return last

    def measure(self):
        measure, began = self.plan['measure'], monotonic()
        self.network.lateness.clear()
        self.network.loss = self.plan['loss']
        last = self.play()
        if measure in ('failover', 'recovery'):
            wait_for('new leader', lambda: self.leaders[-1][0] > last, self.plan['seconds'])
            return next(at for at, _ in self.leaders if at > last) - last
        sleep(self.plan['seconds'])
        answers = sorted(answer for answer in self.answers if answer[0] > began)
        if measure == 'leaders':
            return sum(at > began for at, _ in self.leaders)
        if measure == 'latency':
            return 1e3 * statistics.median(took for at, took in answers if at - took > began)
        if measure == 'outage':
            moments = [began, *(at for at, _ in answers), monotonic()]
            return max(after - before for before, after in zip(moments, moments[1:]))
        return len(answers)


def interrupt_when_orphaned():
    """Standard input closes when the bench ends, whether by Ctrl+C or by a kill."""
    os.read(0, 1)
    signal.pthread_kill(threading.main_thread().ident, signal.SIGTERM)


def raise_priority():
    """Optional: the reported lateness shows whether the machine was too busy."""
    with contextlib.suppress(OSError):
        os.setpriority(os.PRIO_PROCESS, 0, -15)
        # With autogroup scheduling, a nice value counts only within its session.
        os.setsid()
        pathlib.Path('/proc/self/autogroup').write_text('-10')


def mount_private_data():
    """Keeps the servers' data in memory, where it disappears with the last process."""
    unshare(CLONE_NEWNS)
    subprocess.run(['mount', '--make-rprivate', '/'], check=True)
    subprocess.run(['mount', '-t', 'tmpfs', 'lab', DATA], check=True)


def main():
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))
    raise_priority()
    trial = Trial(json.loads(sys.argv[1]))
    try:
        mount_private_data()
        trial.start()
        value = trial.measure()
        late_ms = 1e3 * statistics.fmean(trial.network.lateness[:])
        print(json.dumps({'value': round(value, 3), 'lateMs': round(late_ms, 2), 'load': round(os.getloadavg()[0], 1)}))
    except (OSError, subprocess.CalledProcessError) as error:
        sys.exit(str(error))
    finally:
        trial.stop()


main()
