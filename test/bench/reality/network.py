"""Network namespaces whose only links are TUN devices, and the relay that delays and drops IP packets between them.

The namespaces have no names, so the kernel removes them with their last process, however that ends.
"""
import ctypes
import fcntl
import heapq
import os
import random
import select
import struct
import subprocess
from time import monotonic

CLONE_NEWNS, CLONE_NEWNET = 0x20000, 0x40000000
TUNSETIFF, IFF_TUN, IFF_NO_PI = 0x400454CA, 0x1, 0x1000

libc = ctypes.CDLL(None, use_errno=True)


def unshare(kind):
    if libc.unshare(kind) != 0:
        raise OSError(f'cannot make a namespace: {os.strerror(ctypes.get_errno())}')


def address(host):
    return f'10.77.0.{host}'


class Network:
    def __init__(self, delay):
        """`delay(source, target)` is the one-way time in seconds."""
        self.delay = delay
        self.devices, self.namespaces = {}, {}
        # The (source, target) pairs whose packets are dropped.
        self.cuts = set()
        self.loss = 0
        # The delay that the relay added to each packet by accident, in seconds.
        self.lateness = []

    def enter_new_host(self, host):
        """Moves this thread into a new namespace. Threads and processes that it then starts run there."""
        unshare(CLONE_NEWNET)
        self.namespaces[host] = open('/proc/thread-self/ns/net')
        self.devices[host] = open('/dev/net/tun', 'r+b', 0)
        fcntl.ioctl(self.devices[host], TUNSETIFF, struct.pack('16sH22x', b'lab', IFF_TUN | IFF_NO_PI))
        commands = f'link set lo up\naddr add {address(host)}/24 dev lab\nlink set lab up\n'
        subprocess.run(['ip', '-batch', '-'], input=commands, text=True, check=True)

    def enter(self, host):
        if libc.setns(self.namespaces[host].fileno(), CLONE_NEWNET) != 0:
            raise OSError(f'cannot enter a namespace: {os.strerror(ctypes.get_errno())}')

    def relay(self):
        queue = []
        while True:
            wait = max(0, queue[0][0] - monotonic()) if queue else None
            for device in select.select(self.devices.values(), [], [], wait)[0]:
                packet = device.read(2048)
                version, source, target = packet[0] >> 4, packet[15], packet[19]
                if version == 4 and target in self.devices and self.passes(source, target):
                    heapq.heappush(queue, (monotonic() + self.delay(source, target), target, packet))
            while queue and queue[0][0] <= monotonic():
                due, target, packet = heapq.heappop(queue)
                self.lateness.append(monotonic() - due)
                self.devices[target].write(packet)

    def passes(self, source, target):
        return (source, target) not in self.cuts and random.random() >= self.loss
