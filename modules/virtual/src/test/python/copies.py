"""Copies that do not pass through the memory of the program."""

import os
import socket
import threading

with open("from", "wb") as file:
    file.write(b"0123456789" * 30_000)
source = os.open("from", os.O_RDONLY)
target = os.open("to", os.O_RDWR | os.O_CREAT)
print(os.copy_file_range(source, target, 1 << 30, 5, 2), os.fstat(target).st_size)
print(os.lseek(source, 0, os.SEEK_CUR), os.lseek(target, 0, os.SEEK_CUR))
print(os.sendfile(target, source, 10, 4), os.lseek(target, 0, os.SEEK_CUR))

reader, writer = os.pipe()
print(os.splice(source, writer, 20, offset_src=3), os.read(reader, 100))
print(os.sendfile(writer, source, 0, 5), os.read(reader, 100))
os.write(writer, b"from the pipe")
print(os.splice(reader, target, 100, offset_dst=0), os.pread(target, 16, 0))

listener = socket.create_server(("127.0.0.1", 0))
client = socket.create_connection(listener.getsockname())
server, _ = listener.accept()
os.write(writer, b"to a socket")
print(os.splice(reader, client.fileno(), 100), server.recv(100))
server.send(b"from a socket")
print(os.splice(client.fileno(), writer, 100), os.read(reader, 100))

sizes = []


def read_all():
    while data := server.recv(1 << 16):
        sizes.append(len(data))


thread = threading.Thread(target=read_all)
thread.start()
with open("from", "rb") as file:
    print(client.sendfile(file))
client.shutdown(socket.SHUT_WR)
thread.join()
print(sum(sizes))

memory = os.memfd_create("memory")
os.write(memory, b"a file without a name")
print(os.pread(memory, 100, 0), os.statvfs(".").f_bavail > 0)
