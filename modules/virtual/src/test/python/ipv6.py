"""Sockets of IPv6, which carry IPv4 too unless they are told not to."""

import socket

ONE = "::1"


def listen(family, host, port=0, only=None):
    made = socket.socket(family)
    if only is not None:
        made.setsockopt(socket.IPPROTO_IPV6, socket.IPV6_V6ONLY, only)
    made.bind((host, port))
    made.listen()
    return made


def meet(listener, host):
    client = socket.create_connection((host, listener.getsockname()[1]))
    server, peer = listener.accept()
    client.sendall(b"hello")
    print(listener.getsockname()[0], host, peer[0], len(peer), server.recv(9))
    client.close()
    server.close()


loopback = listen(socket.AF_INET6, ONE)
meet(loopback, ONE)
held = socket.socket()  # Nobody else gets the port, and nobody listens there.
held.bind(("127.0.0.1", loopback.getsockname()[1]))
try:
    meet(loopback, "127.0.0.1")
except OSError as refused:
    print(refused)

both = listen(socket.AF_INET6, "::")
meet(both, "127.0.0.1")
meet(both, ONE)
meet(both, "::ffff:127.0.0.1")
try:
    listen(socket.AF_INET, "0.0.0.0", both.getsockname()[1])
except OSError as taken:
    print(taken)

alone = listen(socket.AF_INET6, "::", only=1)
beside = listen(socket.AF_INET, "0.0.0.0", alone.getsockname()[1])
meet(alone, ONE)
meet(beside, "127.0.0.1")

packets = socket.socket(socket.AF_INET6, socket.SOCK_DGRAM)
packets.bind(("::", 0))
for family, host in (socket.AF_INET, "127.0.0.1"), (socket.AF_INET6, ONE):
    sender = socket.socket(family, socket.SOCK_DGRAM)
    sender.sendto(b"packet", (host, packets.getsockname()[1]))
    data, source = packets.recvfrom(100)
    packets.sendto(b"answer", source)
    print(data, source[0], sender.recv(100))
