"""Descriptors that travel over local sockets."""

import os
import socket

one, other = socket.socketpair()
file = open("file", "w+")
file.write("contents")
file.flush()
reader, writer = os.pipe()
os.write(writer, b"in the pipe")
listener = socket.create_server(("127.0.0.1", 0))

socket.send_fds(one, [b"three"], [file.fileno(), reader, listener.fileno()])
one.send(b"none")
message, given, flags, _ = socket.recv_fds(other, 100, 5)
print(message, len(given), os.pread(given[0], 100, 0), os.read(given[1], 100))
print(other.recv(2, socket.MSG_PEEK), other.recv(100))
client = socket.create_connection(listener.getsockname())
server, _ = socket.socket(fileno=given[2]).accept()
client.send(b"accepted by the copy")
print(server.recv(100))

parent, child = socket.socketpair(socket.AF_UNIX, socket.SOCK_DGRAM)
if os.fork() == 0:
    _, given, _, _ = socket.recv_fds(child, 10, 1)
    os.write(given[0], b", and of the child")
    os._exit(0)
socket.send_fds(parent, [b"x"], [file.fileno()])
os.wait()
file.seek(0)
print(file.read())

socket.send_fds(one, [b"more than there is room for"], [0, 1, 2])
message, given, flags, _ = other.recvmsg(100, socket.CMSG_LEN(4))
print(message, len(given), bool(flags & socket.MSG_CTRUNC))
