"""Relays IP packets between the TUN devices wan1 to wan4, with the delay and bandwidth of a WAN.

It is written in Python because Node.js cannot create a TUN device, and many kernels lack netem.
Each line of input is a JSON array [from, to, settings], which updates one direction of a link.
The reply is a line with the number of bytes that this direction has carried.
"""
import asyncio
import fcntl
import json
import os
import selectors
import struct
import sys
from collections import deque

TUNSETIFF = 0x400454CA
IFF_TUN = 0x0001
IFF_NO_PI = 0x1000
SITES = (1, 2, 3, 4)
# Like a router with a full buffer, a link drops a packet that would have to queue for longer.
QUEUE_SECONDS_MAX = 0.1


class Direction:
    def __init__(self, device: int) -> None:
        self.device = device
        self.settings = {"roundTripMs": 0, "bitsPerSecond": None, "isCut": False}
        self.in_flight: deque[bytes] = deque()
        self.busy_until = 0.0
        self.bytes_carried = 0

    def send(self, packet: bytes) -> None:
        now = loop.time()
        if self.settings["isCut"] or self.busy_until > now + QUEUE_SECONDS_MAX:
            return
        rate = self.settings["bitsPerSecond"]
        self.busy_until = max(now, self.busy_until) + (8 * len(packet) / rate if rate else 0)
        self.bytes_carried += len(packet)
        self.in_flight.append(packet)
        loop.call_at(self.busy_until + self.settings["roundTripMs"] / 2000, self.deliver)

    def deliver(self) -> None:
        os.write(self.device, self.in_flight.popleft())


def open_device(site: int) -> int:
    device = os.open("/dev/net/tun", os.O_RDWR)
    fcntl.ioctl(device, TUNSETIFF, struct.pack("16sH22x", b"wan%d" % site, IFF_TUN | IFF_NO_PI))
    return device


def route(site: int) -> None:
    packet = os.read(devices[site], 65536)
    is_ipv4 = packet[0] >> 4 == 4
    # The last byte of the destination address is the number of its site.
    destination = packet[19]
    if is_ipv4 and destination in SITES:
        directions[site, destination].send(packet)


def configure() -> None:
    line = sys.stdin.readline()
    if not line:
        sys.exit()
    source, destination, settings = json.loads(line)
    direction = directions[source, destination]
    direction.settings.update(settings)
    print(direction.bytes_carried, flush=True)


# The default selector, epoll, would round every delay up to a whole millisecond.
loop = asyncio.SelectorEventLoop(selectors.SelectSelector())
devices = {site: open_device(site) for site in SITES}
directions = {(source, to): Direction(devices[to]) for source in SITES for to in SITES}
for site in SITES:
    loop.add_reader(devices[site], route, site)
loop.add_reader(sys.stdin, configure)
print("ready", flush=True)
loop.run_forever()
