"""Polls a socket that is always writable for a minute, and counts its rounds."""
import select, socket, time

ours, theirs = socket.socketpair()
poll, rounds, began = select.epoll(), 0, time.monotonic()
while time.monotonic() < began + 60:
    poll.register(ours, select.EPOLLOUT)
    poll.poll(1)
    poll.unregister(ours)
    rounds += 1
print("few rounds" if rounds < 5000 else rounds)
