"""Who can have an address or a name of a socket, and who gets one without asking."""

import errno
import itertools
import re
import signal
import socket

signal.alarm(60)


def outcome(call, *arguments):
    try:
        return call(*arguments)
    except OSError as failure:
        return errno.errorcode[failure.errno]


def tcp(option):
    made = socket.socket()
    if option:
        made.setsockopt(socket.SOL_SOCKET, option, 1)
    return made


for options in itertools.product((0, socket.SO_REUSEADDR, socket.SO_REUSEPORT), repeat=2):
    with tcp(options[0]) as first, tcp(options[1]) as second:
        first.bind(("127.0.0.1", 0))
        refusal = outcome(second.bind, first.getsockname())
        print(options, refusal or (outcome(first.listen), outcome(second.listen)))

with tcp(0) as first, tcp(0) as second, tcp(0) as client:
    first.bind(("127.0.0.1", 0))
    address = first.getsockname()
    print(outcome(client.connect, address), outcome(second.bind, ("0.0.0.0", address[1])))


def local(kind=socket.SOCK_STREAM):
    return socket.socket(socket.AF_UNIX, kind)


one, other = local(socket.SOCK_DGRAM), local(socket.SOCK_DGRAM)
one.bind("")
other.bind("")
name = one.getsockname()
print(bool(re.fullmatch(b"\0[0-9a-f]{5}", name)), name != other.getsockname())
print(outcome(one.bind, ""), outcome(one.bind, "second"), one.getsockname() == name)
one.sendto(b"question", other.getsockname())
other.sendto(b"answer", other.recvfrom(9)[1])
print(one.recv(9))

packets = local(socket.SOCK_DGRAM)
packets.bind("packets")
print(outcome(local().listen), outcome(packets.listen), outcome(local().connect, "packets"))
print(outcome(local().recv, 9), outcome(local(socket.SOCK_SEQPACKET).recv, 9))
