"""Two new network namespaces, joined by a line that delays IP packets.

Each namespace has only its loopback and one end of the line, so nothing in it can reach another network. The line is a
pair of TUN devices, between which a thread carries the packets. That needs no kernel module such as netem, and a packet
on the line is out of its sender's reach, as on a real network.
"""

import fcntl
import os
import select
import socket
import struct
import subprocess
import threading
import time
from collections import deque
from contextlib import ExitStack

BROKER_PORT = 9092
# From linux/if_tun.h.
TUNSETIFF = 0x400454CA
IFF_TUN = 0x0001
IFF_NO_PI = 0x1000


def ip(*words: str) -> None:
    subprocess.run(["ip", *words], check=True)


class Side:
    """A namespace with one end of the line."""

    def __init__(self, cleanup: ExitStack, letter: str, address: str, peer: str) -> None:
        self.name = f"highwater-{os.getpid()}-{letter}"
        self.address = address
        ip("netns", "add", self.name)
        cleanup.callback(ip, "netns", "delete", self.name)
        device = f"hw{os.getpid()}{letter}"
        self.tun = os.open("/dev/net/tun", os.O_RDWR)
        cleanup.callback(os.close, self.tun)
        fcntl.ioctl(self.tun, TUNSETIFF, struct.pack("16sH22x", device.encode(), IFF_TUN | IFF_NO_PI))
        ip("link", "set", device, "netns", self.name)
        ip("-n", self.name, "address", "add", address, "peer", peer, "dev", device)
        for link in ["lo", device]:
            ip("-n", self.name, "link", "set", link, "up")

    def command(self, words: list[str]) -> list[str]:
        return ["ip", "netns", "exec", self.name, *words]


def is_request_to_broker(packet: bytes) -> bool:
    """Whether this is an IPv4 packet with TCP data for a broker's port."""
    if packet[0] >> 4 != 4 or packet[9] != socket.IPPROTO_TCP:
        return False
    segment = packet[(packet[0] & 0x0F) * 4 :]
    has_data = len(segment) > (segment[12] >> 4) * 4
    return has_data and int.from_bytes(segment[2:4], "big") == BROKER_PORT


class Line:
    """Carries packets between the leader's side and the follower's, until `cleanup` is closed."""

    def __init__(self, cleanup: ExitStack) -> None:
        # RFC 5737 reserves these addresses for examples.
        self.leader = Side(cleanup, "a", "192.0.2.1", peer="192.0.2.2")
        self.follower = Side(cleanup, "b", "192.0.2.2", peer="192.0.2.1")
        # One way, in seconds.
        self.delay = 0.0
        # While this is set, no new packet leaves the leader's side. Those on the line still arrive.
        self.is_leader_silent = False
        self._fetch_arrived = threading.Event()
        self._closed = threading.Event()
        carrier = threading.Thread(target=self._carry)
        carrier.start()
        cleanup.callback(carrier.join)
        cleanup.callback(self._closed.set)

    def await_fetch(self) -> None:
        """Returns when the next fetch reaches the leader. Nothing else on the follower's side sends it requests."""
        self._fetch_arrived.clear()
        self._fetch_arrived.wait()

    def _carry(self) -> None:
        other_end = {self.leader.tun: self.follower.tun, self.follower.tun: self.leader.tun}
        on_line: deque[tuple[float, int, bytes]] = deque()
        while not self._closed.is_set():
            timeout = max(0.0, on_line[0][0] - time.monotonic()) if on_line else 0.1
            for tun in select.select(list(other_end), [], [], timeout)[0]:
                packet = os.read(tun, 65536)
                if not (tun == self.leader.tun and self.is_leader_silent):
                    on_line.append((time.monotonic() + self.delay, other_end[tun], packet))
            while on_line and on_line[0][0] <= time.monotonic():
                _, tun, packet = on_line.popleft()
                os.write(tun, packet)
                if tun == self.leader.tun and is_request_to_broker(packet):
                    self._fetch_arrived.set()
