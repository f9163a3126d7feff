"""What a program learns beside the bytes: their sender, their size, and where they arrived."""

import signal
import socket
import struct
import threading

signal.alarm(60)
IP_PKTINFO = 8

listener = socket.create_server(("127.0.0.1", 0))
client = socket.create_connection(listener.getsockname())
server = listener.accept()[0]
client.sendall(b"ab")
print(server.recvfrom(1), server.recvmsg(1))


def local(kind, name=None):
    made = socket.socket(socket.AF_UNIX, kind)
    if name is not None:
        made.bind(name)
    return made


for kind in socket.SOCK_STREAM, socket.SOCK_SEQPACKET:
    listener = local(kind, f"listener-{kind:d}")
    listener.listen()
    client = local(kind)
    client.connect(listener.getsockname())
    server = listener.accept()[0]
    client.send(b"question")
    server.send(b"answer")
    print(server.recvfrom(20), client.recvmsg(20))

receiver = local(socket.SOCK_DGRAM, "receiver")
named, nameless = local(socket.SOCK_DGRAM, "named"), local(socket.SOCK_DGRAM)
for sender in named, nameless:
    sender.sendto(b"packet", "receiver")
    print(receiver.recvfrom(2, socket.MSG_PEEK), receiver.recvmsg(3))
named.sendto(b"", "receiver")
receiver.sendto(b"answer", receiver.recvfrom(9)[1])
print(named.recvfrom(9))

# A sender waits while the receiver has no room.
many = threading.Thread(target=lambda: [named.sendto(bytes(50_000), "receiver") for _ in range(30)])
many.start()
print(sum(len(receiver.recv(60_000)) for _ in range(30)))
many.join()


def packets(family, host, *options):
    made = socket.socket(family, socket.SOCK_DGRAM)
    for level, option in options:
        made.setsockopt(level, option, 1)
    made.bind((host, 0))
    return made


# A server at all addresses answers from the one that was asked.
for family, anywhere, option in (
    (socket.AF_INET, "0.0.0.0", (socket.IPPROTO_IP, IP_PKTINFO)),
    (socket.AF_INET6, "::", (socket.IPPROTO_IPV6, socket.IPV6_RECVPKTINFO)),
):
    server = packets(family, anywhere, option)
    client = packets(socket.AF_INET, "127.0.0.1")
    client.connect(("127.0.0.7", server.getsockname()[1]))
    client.send(b"question")
    print(server.recv_into(bytearray(2), 2, socket.MSG_PEEK | socket.MSG_TRUNC))
    print(server.recvmsg(20, 20, socket.MSG_PEEK)[1:3])
    data, notes, flags, source = server.recvmsg(20, 100)
    server.sendmsg([b"answer"], notes, 0, source)
    print(data, notes, flags, source[0], client.recvfrom(20)[1][0])

server = packets(
    socket.AF_INET6,
    "::1",
    (socket.SOL_SOCKET, 29),  # SO_TIMESTAMP
    (socket.IPPROTO_IPV6, socket.IPV6_RECVPKTINFO),
    (socket.IPPROTO_IPV6, socket.IPV6_RECVTCLASS),
)
server.sendto(b"own", server.getsockname())
stamp, *others = server.recvmsg(9, 200)[1]
seconds, micros = struct.unpack("qq", stamp[2])
print(stamp[:2], seconds > 1_700_000_000, micros < 1_000_000, others)
