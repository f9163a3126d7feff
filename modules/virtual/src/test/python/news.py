"""News of changed files."""

import ctypes
import os
import select
import struct
import threading
import time

libc = ctypes.CDLL(None)
news = libc.inotify_init1(os.O_NONBLOCK)
os.mkdir("folder")
print(libc.inotify_add_watch(news, b"folder", 0x3C0 | 0x2 | 0x8))  # moves, new and deleted files, writes
poll = select.epoll()
poll.register(news, select.EPOLLIN)


def read():
    data = os.read(news, 4096)
    at = 0
    while at < len(data):
        watch, kind, rename, size = struct.unpack_from("iIII", data, at)
        print(watch, hex(kind), rename != 0, data[at + 16 : at + 16 + size].rstrip(b"\0"))
        at += 16 + size


print(poll.poll(0.1))
with open("folder/one", "w") as file:
    file.write("x")
print(len(poll.poll()))
read()
os.rename("folder/one", "folder/two")
read()


def remove():
    time.sleep(0.3)
    os.remove("folder/two")


threading.Thread(target=remove).start()
print(len(poll.poll()))
read()
