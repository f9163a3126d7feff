"""One call hears why a connection broke. For later ones it has merely ended."""

import errno
import select
import signal
import socket
import struct
import threading

signal.alarm(60)


def outcome(call, *arguments):
    try:
        return call(*arguments)
    except OSError as failure:
        return errno.errorcode[failure.errno]


def awaits(watched, events):
    poll = select.poll()
    poll.register(watched, events)
    return poll.poll()[0][1]


def connection():
    with socket.create_server(("127.0.0.1", 0)) as listener:
        return socket.create_connection(listener.getsockname()), listener.accept()[0]


def abort(end):
    end.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))
    end.close()


def aborted():
    one, other = connection()
    abort(other)
    return one


def left_unread(pair):
    one, other = pair
    other.send(b"kept")
    one.send(b"unread")
    awaits(one, select.POLLIN)
    awaits(other, select.POLLIN)
    other.close()
    return one


def written_after_its_end():
    one, other = connection()
    other.close()
    awaits(one, select.POLLRDHUP)
    one.send(b"late")
    return one


def never_accepted():
    with socket.socket(socket.AF_UNIX) as listener:
        listener.bind("")
        listener.listen()
        one = socket.socket(socket.AF_UNIX)
        one.connect(listener.getsockname())
    return one


CALLS = dict(
    r=lambda end: end.recv(9),
    w=lambda end: end.send(b"x"),
    e=lambda end: end.getsockopt(socket.SOL_SOCKET, socket.SO_ERROR),
    p=lambda end: hex(awaits(end, select.POLLIN)),
    s=lambda end: end.shutdown(socket.SHUT_WR),
)
WAYS = dict(
    aborted=aborted,
    unread=lambda: left_unread(connection()),
    late=written_after_its_end,
    local=lambda: left_unread(socket.socketpair()),
    waiting=never_accepted,
)
for name, way in WAYS.items():
    for calls in "pwpwrr", "rrprw", "eerws":
        with way() as end:
            awaits(end, select.POLLERR)
            print(name, calls, [outcome(CALLS[each], end) for each in calls])

# A call that has done a part of its work leaves the error to the next one.
one, other = connection()
other.send(b"part")
awaits(one, select.POLLIN)
abort(other)
print(one.recv(9, socket.MSG_WAITALL), outcome(one.recv, 9))

one, other = connection()
threading.Thread(target=lambda: (other.recv(1), abort(other))).start()
print(0 < one.send(bytes(64 << 20)) < 64 << 20, outcome(one.send, b"x"), outcome(one.send, b"x"))

# Without an error, it does all of its work.
for one, other in connection(), socket.socketpair():
    threading.Thread(target=lambda end=other: (end.send(bytes(5 << 20)), end.close())).start()
    print(len(one.recv(5 << 20, socket.MSG_WAITALL)))
