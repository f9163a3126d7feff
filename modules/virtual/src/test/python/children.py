"""Ways to wait for child processes."""

import ctypes
import os
import signal
import time

SUBREAPER, AT_PARENTS_END = 36, 1
libc = ctypes.CDLL(None)


def child(code, work=lambda: time.sleep(0.02), own_group=False):
    number = os.fork()
    if number == 0:
        work()
        os._exit(code)
    if own_group:
        os.setpgid(number, 0)
    return number


def code(wanted):
    try:
        return os.waitstatus_to_exitcode(os.waitpid(wanted, 0)[1])
    except ChildProcessError:
        return "none"


# A child of another group has ended, and is not meant.
other = child(1, own_group=True)
os.waitid(os.P_PID, other, os.WEXITED | os.WNOWAIT)
child(2)
print("own group", code(0), code(0))
print("that group", code(-child(3, own_group=True)))
print("by waitid", os.waitid(os.P_PGID, child(4, own_group=True), os.WEXITED).si_status)
waits, goes_on = os.pipe()
number = child(5, lambda: os.read(waits, 1))
print("no such group", code(-number), code(-other))
os.write(goes_on, b"x")
print("any", code(-1), code(-1))

# Nobody has to wait for these, and whoever does waits for all.
signal.signal(signal.SIGCHLD, signal.SIG_IGN)
child(6)
child(7, lambda: time.sleep(0.04))
print("ignored", code(-1))
signal.signal(signal.SIGCHLD, signal.SIG_DFL)

# Orphans come to a process that asks for them.
libc.prctl(SUBREAPER, 1, 0, 0, 0)
print("orphans", code(child(8, lambda: child(9))), code(-1))


def ends_with_its_parent():
    libc.prctl(AT_PARENTS_END, signal.SIGKILL, 0, 0, 0)
    os.write(goes_on, b"x")
    signal.pause()


def starts_it():
    child(0, ends_with_its_parent)
    os.read(waits, 1)
    time.sleep(0.02)


print("with its parent", code(child(10, starts_it)), code(-1))
