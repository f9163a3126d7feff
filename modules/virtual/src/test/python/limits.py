"""Descriptors that are closed, full or too many."""

import ctypes
import errno
import fcntl
import os
import resource
import select
import socket
import struct

libc = ctypes.CDLL(None, use_errno=True)


def outcome(call):
    try:
        return call()
    except OSError as failure:
        return errno.errorcode[failure.errno]


poll = select.epoll()
print("closed", outcome(lambda: select.select([30], [], [], 0)), outcome(lambda: poll.register(30)))

reading, writing = os.pipe()
print("directions", [fcntl.fcntl(end, fcntl.F_GETFL) & os.O_ACCMODE for end in (reading, writing)])
print("nothing", os.read(reading, 0))

# A number is watched anew, while what it meant before is still open elsewhere.
number = os.dup(reading)
poll.register(number)
os.dup2(writing, number)
print("anew", outcome(lambda: poll.register(number)))

# A pipe is ready only when a whole page has room.
os.set_blocking(writing, False)
while outcome(lambda: os.write(writing, bytes(4096))) != "EAGAIN":
    pass
for size in (1, 4095):
    os.read(reading, size)
    print("room", len(select.select([], [writing], [], 0)[1]))

# Several messages in one call.
one, other = socket.socketpair()
texts = [ctypes.create_string_buffer(text, len(text)) for text in (b"first ", b"and second")]
pieces = [(ctypes.c_long * 2)(ctypes.addressof(text), len(text)) for text in texts]
messages = b"".join(struct.pack("8l", 0, 0, ctypes.addressof(piece), 1, 0, 0, 0, 0) for piece in pieces)
print("messages", libc.sendmmsg(one.fileno(), ctypes.create_string_buffer(messages), 2, 0), other.recv(99))

open("file", "w").close()
os.symlink("file", "link")
os.utime("file", (1, 1))
os.utime("link", (2, 2), follow_symlinks=False)
print("times", os.stat("file").st_mtime, os.lstat("link").st_mtime)

# A connection waits until there is a descriptor for it.
server = socket.create_server(("127.0.0.1", 0))
client = socket.create_connection(server.getsockname())
client.send(b"kept")
resource.setrlimit(resource.RLIMIT_NOFILE, (32, 32))
while outcome(lambda: os.dup(reading)) != "EMFILE":
    pass
print("too many", outcome(server.accept), outcome(os.pipe))
os.close(31)
print("one left", outcome(os.pipe), server.accept()[0].recv(9))
