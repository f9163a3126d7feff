"""Finds its own sockets in the kernel's tables by their inodes, as `ss -p` and `lsof` do."""

import os
import socket


def row(own, table):
    inode = os.readlink(f"/proc/{os.getpid()}/fd/{own.fileno()}")[len("socket:[") : -1]
    assert int(inode) == os.fstat(own.fileno()).st_ino == os.stat(f"/proc/self/fd/{own.fileno()}").st_ino
    for words in map(str.split, open("/proc/net/" + table)):
        if words[9] == inode:
            (local, port), remote = words[1].split(":"), words[2].split(":")[0]
            return local, int(port, 16) == own.getsockname()[1], remote, words[3], words[4].split(":")[1]
    return None


for family, address, six in (socket.AF_INET, "127.0.0.1", ""), (socket.AF_INET6, "::1", "6"):
    print(*open("/proc/net/tcp" + six).readline().split())
    server = socket.create_server((address, 0), family=family)
    print(row(server, "tcp" + six))
    client = socket.create_connection(server.getsockname()[:2])
    accepted = server.accept()[0]
    client.send(b"unread")
    accepted.recv(6, socket.MSG_PEEK)
    print(row(client, "tcp" + six), row(accepted, "tcp" + six))
    packets = socket.socket(family, socket.SOCK_DGRAM)
    print(row(packets, "udp" + six), row(socket.socket(family), "tcp" + six))
    packets.bind((address, 0))
    print(row(packets, "udp" + six), row(packets, "tcp" + six))
