"""Whoever waits for a socket hears that another thread has shut it down. The answers are the same if the thread comes late."""

import errno
import select
import signal
import socket
import threading
import time

signal.alarm(60)
ENDS = select.POLLIN | select.POLLHUP | select.POLLRDHUP


def outcome(call, *arguments):
    try:
        return call(*arguments)
    except OSError as failure:
        return errno.errorcode[failure.errno]


def polled(watched):
    poll = select.poll()
    poll.register(watched, ENDS)
    return hex(poll.poll()[0][1] & ENDS)


def ends(name, waited, how, *calls):
    heard = {}
    threads = [
        threading.Thread(target=lambda at=at, call=call: heard.update({at: outcome(call)}))
        for at, call in enumerate(calls)
    ]
    for each in threads:
        each.start()
    time.sleep(0.05)
    answer = outcome(waited.shutdown, how)
    for each in threads:
        each.join()
    print(name, answer, sorted(heard.items()))


def listening():
    return socket.create_server(("127.0.0.1", 0))


def connection():
    with listening() as listener:
        return socket.create_connection(listener.getsockname()), listener.accept()[0]


def flood(to):
    while True:
        to.sendall(bytes(1 << 16))


tcp = listening()
print(outcome(tcp.shutdown, socket.SHUT_WR), outcome(tcp.shutdown, 7))
ends("listener", tcp, socket.SHUT_RDWR, tcp.accept, lambda: polled(tcp))
print(tcp.getsockopt(socket.SOL_SOCKET, socket.SO_ACCEPTCONN))

for how in socket.SHUT_RD, socket.SHUT_RDWR:
    for name, (one, other) in ("tcp", connection()), ("local", socket.socketpair()):
        ends(name, one, how, lambda: one.recv(9), lambda: polled(one))

for name, (one, other) in ("tcp", connection()), ("local", socket.socketpair()):
    other.sendall(b"kept")
    one.recv(1, socket.MSG_PEEK)
    one.shutdown(socket.SHUT_RD)
    print(name, one.recv(9), one.recv(9))
    ends(name + " writer", one, socket.SHUT_WR, lambda: flood(one))
print(outcome(other.send, b"unwanted"))

udp = socket.socket(type=socket.SOCK_DGRAM)
udp.bind(("127.0.0.1", 0))
ends("udp", udp, socket.SHUT_RDWR, lambda: udp.recv(9), lambda: polled(udp))
print(outcome(udp.recv, 9, socket.MSG_DONTWAIT), outcome(udp.sendto, b"x", udp.getsockname()))

local = socket.socket(socket.AF_UNIX)
local.bind("listener")
local.listen()
ends("local listener", local, socket.SHUT_RDWR, local.accept, lambda: polled(local))
print(outcome(socket.socket(socket.AF_UNIX).connect, "listener"))

packets = socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM)
packets.bind("packets")
ends("local packets", packets, socket.SHUT_RD, lambda: packets.recv(9), lambda: polled(packets))
