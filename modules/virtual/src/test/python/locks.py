"""Locks that know their owner, as C and C++ programs use them."""

import ctypes
import threading

libc = ctypes.CDLL(None)
kind = ctypes.create_string_buffer(64)
lock = ctypes.create_string_buffer(64)
libc.pthread_mutexattr_init(kind)
print(libc.pthread_mutexattr_setprotocol(kind, 1), libc.pthread_mutex_init(lock, kind))
total = 0


def add():
    global total
    for _ in range(100):
        libc.pthread_mutex_lock(lock)
        before = total
        libc.usleep(10)  # Others run, and want the lock.
        total = before + 1
        libc.pthread_mutex_unlock(lock)


threads = [threading.Thread(target=add) for _ in range(3)]
for each in threads:
    each.start()
for each in threads:
    each.join()
print(total)
