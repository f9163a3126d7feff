"""Back pressure, and ports in TIME_WAIT."""
import errno, fcntl, itertools, select, termios
from socket import *


def new_socket(options):
    made = socket()
    for option, value in options.items():
        made.setsockopt(SOL_SOCKET, option, value)
    return made


def connection(client_options, server_options):
    with new_socket(server_options) as listening:
        listening.bind(("127.0.0.1", 0))
        listening.listen()
        client = new_socket(client_options)
        client.connect(listening.getsockname())
        return client, listening.accept()[0]


for receiver_options, most in ({SO_RCVBUF: 4096}, 100_000), ({}, 500_000):
    sender, receiver = connection({SO_SNDBUF: 8192}, receiver_options)
    sent = 0
    while select.select([], [sender], [], 0.1)[1]:
        sent += sender.send(bytes(4096), MSG_DONTWAIT)
    print("stops early:", sent < most, "has a queue:", any(fcntl.ioctl(sender, termios.TIOCOUTQ, bytes(4))))
    print("all arrives:", len(receiver.recv(sent, MSG_WAITALL)) == sent, "goes on:", len(select.select([], [sender], [])[1]))

for old_reuses, new_reuses in itertools.product((0, 1), repeat=2):
    client, server = connection({}, {SO_REUSEADDR: old_reuses})
    address = server.getsockname()
    server.close()
    client.recv(1)
    client.close()
    try:
        print(old_reuses, new_reuses, new_socket({SO_REUSEADDR: new_reuses}).bind(address))
    except OSError as failure:
        print(old_reuses, new_reuses, errno.errorcode[failure.errno])
