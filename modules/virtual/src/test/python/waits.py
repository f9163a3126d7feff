"""What signals do to calls that wait."""

import ctypes
import errno
import os
import select
import signal
import socket
import struct

libc = ctypes.CDLL(None, use_errno=True)
Pair = ctypes.c_long * 2
Mask = ctypes.c_ulong * 16
FUTEX = 202
handled = []
signal.signal(signal.SIGALRM, lambda *_: handled.append(1))


def outcome(result):
    return errno.errorcode[ctypes.get_errno()] if result < 0 else result


def alarms(every):
    signal.setitimer(signal.ITIMER_REAL, every, every)


# A program blocks a signal, and lets it in only while it waits.
poll = select.epoll()
events = ctypes.create_string_buffer(12)
with_mask = {
    "pselect": lambda millis, mask: libc.pselect(0, None, None, None, Pair(*divmod(millis * 10**6, 10**9)), mask),
    "ppoll": lambda millis, mask: libc.ppoll(None, 0, Pair(*divmod(millis * 10**6, 10**9)), mask),
    "epoll_pwait": lambda millis, mask: libc.epoll_pwait(poll.fileno(), events, 1, millis, mask),
}
for name, wait in with_mask.items():
    handled.clear()
    signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGALRM])
    os.kill(os.getpid(), signal.SIGALRM)
    print(name, "before", outcome(wait(30_000, Mask())), len(handled))
    signal.setitimer(signal.ITIMER_REAL, 0.01)
    print(name, "meanwhile", outcome(wait(30_000, Mask())), len(handled))
    print(name, "still blocked", signal.pthread_sigmask(signal.SIG_UNBLOCK, [signal.SIGALRM]))
    alarms(0.005)
    print(name, "kept out", outcome(wait(30, Mask(1 << signal.SIGALRM - 1))))
    alarms(0)

# Whoever goes on with the time that is left comes to an end.
alarms(0.005)
left = Pair(0, 50_000_000)
print("nanosleep", any(libc.nanosleep(left, left) == 0 for _ in range(1000)))
left = Pair(0, 50_000)
print("select", any(libc.select(0, None, None, None, left) == 0 for _ in range(1000)), list(left))
print("for ever", outcome(libc.nanosleep(Pair(2**63 - 1, 999_999_999), None)))

# A disk is waited for in spite of signals.
alarms(0.0003)
file = os.open("file", os.O_CREAT | os.O_WRONLY | os.O_DSYNC)
print("disk", {(outcome(libc.write(file, b"x", 1)), outcome(libc.fsync(file))) for _ in range(10)})

# A call with a time limit is not begun again, even if the handler asks for that.
alarms(0.005)
signal.siginterrupt(signal.SIGALRM, False)
print("futex", outcome(libc.syscall(FUTEX, ctypes.byref(ctypes.c_int()), 0, 0, Pair(30, 0))))
print("another signal", outcome(libc.sigtimedwait(Mask(1 << signal.SIGUSR1 - 1), None, Pair(30, 0))))
one, other = socket.socketpair()
one.setsockopt(socket.SOL_SOCKET, socket.SO_RCVTIMEO, struct.pack("ll", 30, 0))
print("socket", outcome(libc.recv(one.fileno(), events, 1, 0)))
alarms(0)

# Descriptors that stay ready take turns.
pipes = [os.pipe() for _ in range(3)]
for reading, writing in pipes:
    os.write(writing, b"x")
    poll.register(reading, select.EPOLLIN)
print("turns", len({poll.poll(0, 1)[0][0] for _ in pipes}))
