"""Options of sockets: their first values, what is refused, and what they tell of a connection."""

import errno
import select
import signal
import struct
from socket import *

signal.alarm(60)


def outcome(call, *arguments):
    try:
        return call(*arguments)
    except OSError as failure:
        return errno.errorcode[failure.errno]


def failed(watched):
    poll = select.poll()
    poll.register(watched, 0)
    return bool(poll.poll()[0][1] & select.POLLERR)


def error(of):
    return errno.errorcode.get(of.getsockopt(SOL_SOCKET, SO_ERROR))


def info(of):
    return of.getsockopt(IPPROTO_TCP, TCP_INFO, 104)


tcp, udp, local = socket(), socket(type=SOCK_DGRAM), socket(AF_UNIX)
print([tcp.getsockopt(SOL_SOCKET, each, 32) for each in (SO_LINGER, SO_RCVTIMEO, SO_RCVLOWAT)])
print(tcp.getsockopt(SOL_SOCKET, SO_TYPE, 2), udp.getsockopt(IPPROTO_IP, IP_MULTICAST_LOOP))
udp.setsockopt(IPPROTO_IP, IP_MULTICAST_TTL, b"\5")
print(udp.getsockopt(IPPROTO_IP, IP_MULTICAST_TTL))
for each, level, option, value in (
    (tcp, SOL_SOCKET, SO_TYPE, 1),
    (tcp, SOL_SOCKET, SO_KEEPALIVE, b"\1"),
    (tcp, SOL_SOCKET, SO_LINGER, 1),
    (tcp, IPPROTO_TCP, TCP_KEEPIDLE, 0),
    (tcp, IPPROTO_IPV6, IPV6_V6ONLY, 1),
    (udp, IPPROTO_TCP, TCP_NODELAY, 1),
    (local, IPPROTO_TCP, TCP_NODELAY, 1),
):
    print(outcome(each.setsockopt, level, option, value))

only = socket(AF_INET6)
only.setsockopt(IPPROTO_IPV6, IPV6_V6ONLY, 1)
print(outcome(only.bind, ("::ffff:127.0.0.1", 0)))
only.bind(("::", 0))
print(outcome(only.setsockopt, IPPROTO_IPV6, IPV6_V6ONLY, 0), outcome(only.bind, ("::", 0)))

listener = create_server(("127.0.0.1", 0), backlog=7)
print(outcome(only.connect, ("::ffff:127.0.0.1", listener.getsockname()[1])))
listener.setsockopt(IPPROTO_TCP, TCP_NODELAY, 1)
client = create_connection(listener.getsockname())
select.select([listener], [], [])
print(info(tcp)[0], info(listener)[0], struct.unpack_from("ii", info(listener), 24))
server = listener.accept()[0]
print(server.getsockopt(IPPROTO_TCP, TCP_NODELAY), info(server)[0], len(info(server)))
print(outcome(server.listen))
client.sendall(b"x")
client.shutdown(SHUT_WR)
print(outcome(server.recv, 9, MSG_ERRQUEUE), server.recv(9, MSG_WAITALL), info(server)[0])

client = create_connection(listener.getsockname())
server = listener.accept()[0]
client.setsockopt(SOL_SOCKET, SO_LINGER, struct.pack("ii", 1, 0))
client.close()
print(failed(server), error(server), error(server), info(server)[0])

# Nobody else gets these ports, and nobody takes what comes there.
tcp.bind(("127.0.0.1", 0))
for attempt in (lambda: eager.send(b"x")), (lambda: eager.recv(1)):
    eager = socket()
    eager.setblocking(False)
    eager.connect_ex(tcp.getsockname())
    print(failed(eager), outcome(attempt))
udp.bind(("127.0.0.1", 0))
udp.connect(udp.getsockname())
asker = socket(type=SOCK_DGRAM)
asker.connect(udp.getsockname())
asker.send(b"x")
print(failed(asker), error(asker), error(asker))
asker.send(b"x")
print(outcome(asker.recv, 9, MSG_PEEK))
