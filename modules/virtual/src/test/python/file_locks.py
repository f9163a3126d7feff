"""Whoever waits for the lock of a file gets it as soon as it can be had."""

import errno
import fcntl
import os
import time


def opened():
    return os.open("file", os.O_RDWR | os.O_CREAT)


def child(work):
    number = os.fork()
    if number == 0:
        os._exit(work() or 0)
    time.sleep(0.02)
    return number


def code(number):
    return os.waitstatus_to_exitcode(os.waitpid(number, 0)[1])


for lock in (fcntl.flock, fcntl.lockf):
    file = opened()
    lock(file, fcntl.LOCK_EX)
    reader = child(lambda: lock(opened(), fcntl.LOCK_SH))
    lock(file, fcntl.LOCK_SH)
    print("shared again", code(reader), flush=True)
    os.close(file)

null = os.open("/dev/null", os.O_RDONLY)
file = opened()
fcntl.lockf(file, fcntl.LOCK_EX)
writer = child(lambda: fcntl.lockf(file, fcntl.LOCK_EX))
os.dup2(null, file)
print("descriptor replaced", code(writer), flush=True)

file = opened()
waits, ready = os.pipe()


def reads_for_a_while():
    fcntl.lockf(file, fcntl.LOCK_SH)
    os.write(ready, b"x")
    time.sleep(0.05)


fcntl.lockf(file, fcntl.LOCK_SH)
reader = child(reads_for_a_while)
os.read(waits, 1)
fcntl.lockf(file, fcntl.LOCK_EX)
print("exclusive after shared", code(reader), flush=True)


def wants_all():
    """Of two readers that do so, one is told that it would wait for ever."""
    try:
        fcntl.lockf(file, fcntl.LOCK_EX)
        return 0
    except OSError as e:
        return e.errno == errno.EDEADLK
    finally:
        fcntl.lockf(file, fcntl.LOCK_UN)


def reads_and_wants_all():
    fcntl.lockf(file, fcntl.LOCK_SH)
    os.write(ready, b"x")
    return wants_all()


fcntl.lockf(file, fcntl.LOCK_SH)
reader = child(reads_and_wants_all)
os.read(waits, 1)
print("deadlocks", wants_all() + code(reader))
